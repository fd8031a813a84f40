import type { Change } from "./change.ts";
import { coversNamespace } from "./namespaces.ts";
import type { RecordId, RecordStore } from "./record-store.ts";

/** Size limits of the change log. They must be equal on all nodes of a cluster. */
export interface ChangeLogBounds {
  readonly changes: number;
  /** Total length of all values, in UTF-16 code units. */
  readonly valueLength: number;
}

export interface ChangesQuery {
  /** Return only changes in this namespace and those below it. */
  readonly namespace?: string;
  /** Maximum number of changes, at least 1. The page still includes all of its last revision. */
  readonly limit: number;
  /** Maximum total length of the values. The page still includes all of its last revision. Default: no limit. */
  readonly valueLength?: number;
}

/** Changes in order. The page is complete up to `revision`; `more` indicates whether later changes exist. */
export interface ChangesPage {
  readonly changes: readonly Change[];
  readonly revision: number;
  readonly more: boolean;
}

/** The most recent changes. When a limit is exceeded, the oldest revisions are dropped. */
export class ChangeLog {
  readonly #bounds: ChangeLogBounds;
  readonly #records: RecordStore;
  readonly #dropped: (change: RecordId) => void;
  /** Changes in order. Those before `#first` are dropped already. */
  #changes: RecordId[] = [];
  #first = 0;
  #valueLength = 0;

  /** @param dropped called with each change that the log drops */
  constructor(bounds: ChangeLogBounds, records: RecordStore, dropped: (change: RecordId) => void) {
    this.#bounds = bounds;
    this.#records = records;
    this.#dropped = dropped;
  }

  get length(): number {
    return this.#changes.length - this.#first;
  }

  append(change: RecordId): void {
    this.#changes.push(change);
    this.#valueLength += this.#records.valueLengthOf(change);
  }

  /** Drops the oldest revisions while a limit is exceeded. Returns the last dropped revision, or null if none was dropped. */
  trim(): number | null {
    let last: number | null = null;
    while (this.#isOver()) last = this.#dropRevision();
    if (this.#first > 1024 && this.#first * 2 > this.#changes.length) {
      this.#changes = this.#changes.slice(this.#first);
      this.#first = 0;
    }
    return last;
  }

  *[Symbol.iterator](): Generator<RecordId> {
    for (let index = this.#first; index < this.#changes.length; index += 1) yield this.#at(index);
  }

  /** Returns the changes after a revision. */
  since(
    revision: number,
    { namespace, limit, valueLength = Number.POSITIVE_INFINITY }: ChangesQuery,
  ): {
    changes: Change[];
    stoppedAt: number | null;
  } {
    const changes: Change[] = [];
    let length = 0;
    // Equal namespaces are the same string object, so comparing with the previous one is cheap.
    let lastNamespace: string | null = null;
    let covered = namespace === undefined;
    for (let index = this.#indexAfter(revision); index < this.#changes.length; index += 1) {
      const id = this.#at(index);
      if (namespace !== undefined && this.#records.namespaceOf(id) !== lastNamespace) {
        lastNamespace = this.#records.namespaceOf(id);
        covered = coversNamespace(namespace, lastNamespace);
      }
      if (!covered) continue;
      const before = changes.at(-1);
      const isFull = changes.length >= limit || (before !== undefined && length >= valueLength);
      if (isFull && before?.revision !== this.#records.revisionOf(id)) return { changes, stoppedAt: before?.revision ?? revision };
      changes.push(this.#records.read(id));
      length += this.#records.valueLengthOf(id);
    }
    return { changes, stoppedAt: null };
  }

  #isOver(): boolean {
    return this.length > this.#bounds.changes || this.#valueLength > this.#bounds.valueLength;
  }

  #dropRevision(): number {
    const revision = this.#records.revisionOf(this.#at(this.#first));
    while (this.length > 0 && this.#records.revisionOf(this.#at(this.#first)) === revision) {
      const change = this.#at(this.#first);
      this.#first += 1;
      this.#valueLength -= this.#records.valueLengthOf(change);
      this.#dropped(change);
    }
    return revision;
  }

  /** Returns the index of the first change after a revision. */
  #indexAfter(revision: number): number {
    let [low, high] = [this.#first, this.#changes.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#records.revisionOf(this.#at(middle)) > revision) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  #at(index: number): RecordId {
    return this.#changes[index] as RecordId;
  }
}
