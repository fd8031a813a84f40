import type { Entry, HardState, NodeId, SnapshotMeta } from "./entry.ts";
import type { Message } from "./messages.ts";
import type { Persist } from "./output.ts";

/** State that must be durable before a message is sent: the term and vote only, or the log as well. */
export type Prerequisite = "term" | "log";

/**
 * Pending disk writes and the messages that wait for them. During a step, changes are staged. At its end they become one write,
 * and the shell reports when that is durable.
 */
export class Writes {
  /** The current log is durable up to this index. */
  durableIndex: number;
  #lastId = 0;
  #doneId = 0;
  /** The last write for each kind of state. */
  #lastIds: Record<Prerequisite, number> = { term: 0, log: 0 };
  /** Writes in progress, and the durable index after each. */
  #underWay: { readonly id: number; upTo: number }[] = [];
  #held: { readonly after: number; readonly message: Message }[] = [];
  #hardState = false;
  #snapshot: SnapshotMeta | null = null;
  #truncateFrom: number | null = null;
  #entries: Entry[] = [];

  constructor(durableIndex: number) {
    this.durableIndex = durableIndex;
  }

  /** Whether the current term and vote are on the disk. */
  get isHardStateDurable(): boolean {
    return this.#awaited("term") <= this.#doneId;
  }

  stageHardState(): void {
    this.#hardState = true;
  }

  stageEntry(entry: Entry): void {
    this.#entries.push(entry);
  }

  /** Stages a truncation. Writes in progress can no longer make entries from `index` on durable, because this one deletes them. */
  stageTruncation(index: number): void {
    this.#entries = this.#entries.filter((entry) => entry.index < index);
    this.#truncateFrom = this.#truncateFrom === null ? index : Math.min(this.#truncateFrom, index);
    this.durableIndex = Math.min(this.durableIndex, index - 1);
    for (const write of this.#underWay) write.upTo = Math.min(write.upTo, index - 1);
  }

  /** Stages the replacement of the log by a snapshot. */
  stageSnapshot(snapshot: SnapshotMeta): void {
    this.#entries = [];
    this.#truncateFrom = null;
    this.#snapshot = snapshot;
    this.durableIndex = 0;
    for (const write of this.#underWay) write.upTo = 0;
  }

  /** ID of the write that a message with these needs has to wait for. */
  #awaited(needs: Prerequisite): number {
    const staged = needs === "term" ? this.#hardState : this.#isStaged();
    return staged ? this.#lastId + 1 : this.#lastIds[needs];
  }

  #isStaged(): boolean {
    return this.#hardState || this.#snapshot !== null || this.#truncateFrom !== null || this.#entries.length > 0;
  }

  /** Holds a message until the state that it depends on is durable. Returns false if that is the case already. */
  hold(message: Message, needs: Prerequisite): boolean {
    const after = this.#awaited(needs);
    if (after <= this.#doneId) return false;
    this.#held.push({ after, message });
    return true;
  }

  /** Returns the changes staged in this step as one write, or null if there are none. */
  take(term: number, vote: NodeId | null, lastIndex: number): Persist | null {
    if (!this.#isStaged()) return null;
    this.#lastId += 1;
    const hardState: HardState | null = this.#hardState ? { term, vote } : null;
    if (hardState !== null) this.#lastIds.term = this.#lastId;
    this.#lastIds.log = this.#lastId;
    this.#underWay.push({ id: this.#lastId, upTo: lastIndex });
    const write: Persist = {
      kind: "persist",
      id: this.#lastId,
      hardState,
      snapshot: this.#snapshot,
      truncateFrom: this.#truncateFrom,
      entries: this.#entries,
    };
    this.#hardState = false;
    this.#snapshot = null;
    this.#truncateFrom = null;
    this.#entries = [];
    return write;
  }

  /** Marks all writes up to this one as durable and returns the messages that waited for them. */
  done(id: number): Message[] {
    this.#doneId = Math.max(this.#doneId, id);
    for (;;) {
      const write = this.#underWay[0];
      if (write === undefined || write.id > id) break;
      this.durableIndex = Math.max(this.durableIndex, write.upTo);
      this.#underWay.shift();
    }
    if (this.#held.length === 0) return [];
    const released: Message[] = [];
    this.#held = this.#held.filter((held) => {
      if (held.after > id) return true;
      released.push(held.message);
      return false;
    });
    return released;
  }
}
