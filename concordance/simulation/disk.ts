import type { Restored } from "../raft/create-raft.ts";
import type { Entry, HardState, SnapshotMeta } from "../raft/entry.ts";
import type { Persist } from "../raft/output.ts";
import type { Random } from "./random.ts";
import type { DiskConditions } from "./scenario.ts";
import type { Timeline } from "./timeline.ts";

export interface StoredSnapshot {
  readonly meta: SnapshotMeta;
  readonly data: string;
}

export type DiskCopy = Pick<Disk, "hardState" | "snapshot" | "base" | "entries">;

/** Write request to a disk. */
export type Write =
  | Persist
  | { readonly kind: "compact"; readonly index: number; readonly term: number }
  /** A snapshot of the node's own state. */
  | { readonly kind: "snapshot"; readonly snapshot: StoredSnapshot }
  | { readonly kind: "chunk"; readonly meta: SnapshotMeta; readonly offset: number; readonly data: string; readonly done: boolean };

/**
 * A simulated disk. Writes take time and are done in order. Writes that wait together complete together. A crash keeps a random
 * part of the unreported writes, and possibly the first part of the next one.
 */
export class Disk {
  hardState: HardState = { term: 0, vote: null };
  snapshot: StoredSnapshot;
  base: { index: number; term: number } = { index: 0, term: 0 };
  entries: Entry[] = [];
  /** Older own snapshots that are being sent. */
  older: StoredSnapshot[] = [];
  /** Snapshot that is being received. */
  incoming: { meta: SnapshotMeta; data: string } | null = null;
  /** Time until which all writes are slow. */
  slowUntil = 0;
  /** Time until which no write completes. */
  stalledUntil = 0;

  readonly #timeline: Timeline;
  readonly #random: Random;
  readonly #habits: DiskConditions;
  /** Whether this disk was replaced by an older copy. */
  isOutdated = false;
  #waiting: Write[] = [];
  #underWay: Write[] = [];
  /** Called when the next write fails. Null if it is reported as done, which is a deliberate bug. Undefined while there is room. */
  #full: (() => void) | null | undefined;
  /** Increases with every crash, so that earlier writes are not reported. */
  #life = 0;

  constructor(timeline: Timeline, random: Random, habits: DiskConditions, initial: StoredSnapshot) {
    this.#timeline = timeline;
    this.#random = random;
    this.#habits = habits;
    this.snapshot = initial;
  }

  /** Returns the term of a stored entry. */
  termAt(index: number): number | undefined {
    return index === this.base.index ? this.base.term : this.entries[index - this.base.index - 1]?.term;
  }

  holds(index: number, term: number): boolean {
    return index <= this.snapshot.meta.index || this.termAt(index) === term;
  }

  write(write: Write, done: (writes: readonly Write[]) => void): void {
    this.#waiting.push(write);
    if (this.#underWay.length === 0) this.#begin(done);
  }

  /** Makes the next write fail. There is room again after a crash. */
  fill(failed: (() => void) | null): void {
    this.#full = failed;
  }

  /** Ends all faults of the disk. */
  heal(): void {
    this.slowUntil = 0;
    this.stalledUntil = 0;
    this.#full = undefined;
  }

  crash(): void {
    this.#life += 1;
    this.#full = undefined;
    const unreported = [...this.#underWay, ...this.#waiting];
    this.#underWay = [];
    this.#waiting = [];
    const whole = this.#random.below(unreported.length + 1);
    for (const write of unreported.slice(0, whole)) this.#carryOut(write);
    const torn = unreported[whole];
    if (torn !== undefined) this.#tear(torn);
    this.incoming = null;
  }

  /** Returns a copy of the durable content, as of a folder that is copied while the process runs. */
  copy(): DiskCopy {
    const { hardState, snapshot, base, entries } = this;
    return { hardState, snapshot, base: { ...base }, entries: [...entries] };
  }

  /** Replaces the content by an older copy. The process must not run. */
  replaceBy({ hardState, snapshot, base, entries }: DiskCopy): void {
    this.hardState = hardState;
    this.snapshot = snapshot;
    this.base = { ...base };
    this.entries = [...entries];
    this.older.length = 0;
    this.isOutdated = true;
  }

  /** Deletes older snapshots except for those at these indexes. */
  keep(indexes: ReadonlySet<number>): void {
    this.older = this.older.filter(({ meta }) => indexes.has(meta.index));
  }

  restored(): Restored {
    return { hardState: this.hardState, snapshot: this.snapshot.meta, base: { ...this.base }, entries: [...this.entries] };
  }

  #begin(done: (writes: readonly Write[]) => void): void {
    this.#underWay = this.#waiting;
    this.#waiting = [];
    const life = this.#life;
    this.#timeline.after(Math.max(this.#duration(), this.stalledUntil - this.#timeline.now), () => {
      if (life !== this.#life) return;
      if (this.#full) {
        this.#full();
        return;
      }
      const writes = this.#underWay;
      if (this.#full === undefined) for (const write of writes) this.#carryOut(write);
      this.#underWay = [];
      if (this.#waiting.length > 0) this.#begin(done);
      done(writes);
    });
  }

  #duration(): number {
    const { writeMs, slow, slowMs } = this.#habits;
    const isSlow = this.#timeline.now < this.slowUntil || this.#random.chance(slow);
    return isSlow ? this.#random.between(writeMs, slowMs) : this.#random.between(writeMs / 4, writeMs);
  }

  #carryOut(write: Write): void {
    switch (write.kind) {
      case "persist":
        if (write.hardState !== null) this.hardState = write.hardState;
        if (write.snapshot !== null) this.#adopt(write.snapshot);
        this.#change(write.truncateFrom, write.entries);
        break;
      case "compact":
        if (write.index <= this.base.index) break;
        this.entries = this.entries.slice(write.index - this.base.index);
        this.base = { index: write.index, term: write.term };
        break;
      case "snapshot":
        if (write.snapshot.meta.index <= this.snapshot.meta.index) break;
        this.older.push(this.snapshot);
        this.snapshot = write.snapshot;
        break;
      case "chunk":
        if (write.offset === 0) this.incoming = { meta: write.meta, data: "" };
        if (this.incoming?.meta.index === write.meta.index && this.incoming.data.length === write.offset) this.incoming.data += write.data;
        break;
    }
  }

  /** Applies the first part of a write, or nothing. A snapshot is applied completely or not at all. */
  #tear(write: Write): void {
    if (write.kind !== "persist" || write.snapshot !== null || this.#random.chance(0.4)) return;
    if (write.hardState !== null) this.hardState = write.hardState;
    if (this.#random.chance(0.5)) return;
    this.#change(write.truncateFrom, write.entries.slice(0, this.#random.below(write.entries.length + 1)));
  }

  #adopt(meta: SnapshotMeta): void {
    if (this.incoming?.meta.index !== meta.index) throw new Error(`The snapshot at ${meta.index} was installed without being received.`);
    this.snapshot = { meta, data: this.incoming.data };
    this.incoming = null;
    this.base = { index: meta.index, term: meta.term };
    this.entries = [];
  }

  #change(truncateFrom: number | null, entries: readonly Entry[]): void {
    if (truncateFrom !== null) this.entries.length = Math.max(0, Math.min(this.entries.length, truncateFrom - this.base.index - 1));
    for (const entry of entries) {
      if (entry.index !== this.base.index + this.entries.length + 1)
        throw new Error(`The disk received entry ${entry.index} out of order.`);
      this.entries.push(entry);
    }
  }
}
