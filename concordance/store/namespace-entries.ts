import type { RecordId, RecordStore } from "./record-store.ts";
import { type SortedTree, sortedTreeOf } from "./sorted-tree.ts";

/** Selects a range of keys. */
export interface KeyRange {
  /** Only keys with this prefix. */
  readonly prefix?: string;
  /** Only keys after this one. */
  readonly after?: string;
}

/**
 * Number of keys from which a namespace keeps them sorted. Smaller namespaces are sorted when listed, which takes microseconds. A
 * store has many small namespaces, and a sorted tree would cost more memory than their entries.
 */
const SORTED_FROM = 64;

/** The last change of each key of one namespace. */
export class NamespaceEntries {
  readonly name: string;
  readonly #records: RecordStore;
  /** Entries and tombstones. Only tombstones once the entries are sorted. */
  readonly #unsorted = new Map<string, RecordId>();
  /** Existing entries, sorted by key. Null while there are few keys. */
  #sorted: SortedTree<string, RecordId> | null = null;

  constructor(name: string, records: RecordStore) {
    this.name = name;
    this.#records = records;
  }

  /** Whether it has more than tombstones. */
  get hasEntries(): boolean {
    if (this.#sorted !== null) return this.#sorted.size > 0;
    for (const change of this.#unsorted.values()) if (this.#records.isEntry(change)) return true;
    return false;
  }

  /** Returns the entry or tombstone of a key. */
  last(key: string): RecordId | undefined {
    return this.#sorted?.get(key) ?? this.#unsorted.get(key);
  }

  *latestChanges(): Generator<RecordId> {
    yield* this.#unsorted.values();
    if (this.#sorted !== null) yield* this.#sorted.values();
  }

  /** Stores the new last change of a key and returns the previous one. */
  put(key: string, change: RecordId): RecordId | undefined {
    if (this.#sorted === null) {
      const previous = this.load(key, change);
      this.loaded();
      return previous;
    }
    const previous = this.last(key);
    const wasEntry = previous !== undefined && this.#records.isEntry(previous);
    if (this.#records.isEntry(change)) {
      this.#sorted.set(key, change);
      if (!wasEntry) this.#unsorted.delete(key);
    } else {
      this.#unsorted.set(key, change);
      if (wasEntry) this.#sorted.delete(key);
    }
    return previous;
  }

  /** Like `put`, for bulk loading. `loaded` then sorts all keys at once, which takes a third of the time. */
  load(key: string, change: RecordId): RecordId | undefined {
    const previous = this.#unsorted.get(key);
    this.#unsorted.set(key, change);
    return previous;
  }

  loaded(): void {
    if (this.#unsorted.size < SORTED_FROM) return;
    const keys = this.#unsortedKeys().sort();
    const entries = keys.map((key) => this.#unsorted.get(key) as RecordId);
    this.#sorted = sortedTreeOf(keys, entries, byCodeUnits);
    const tombstones = [...this.#unsorted].filter(([, change]) => !this.#records.isEntry(change));
    // Clearing the map frees its memory.
    this.#unsorted.clear();
    for (const [key, change] of tombstones) this.#unsorted.set(key, change);
  }

  /** Returns the entries of a range, ordered by the UTF-16 code units of their keys. */
  *entries({ prefix = "", after }: KeyRange): Generator<RecordId> {
    for (const [key, change] of this.#entriesFrom(after !== undefined && after > prefix ? after : prefix)) {
      if (key === after) continue;
      if (!key.startsWith(prefix)) return;
      yield change;
    }
  }

  #entriesFrom(first: string): Iterable<[string, RecordId]> {
    if (this.#sorted !== null) return this.#sorted.entries(first);
    const keys = this.#unsortedKeys().filter((key) => key >= first);
    return keys.sort().map((key) => [key, this.#unsorted.get(key) as RecordId]);
  }

  /** Keys of existing entries that are not sorted. */
  #unsortedKeys(): string[] {
    const keys: string[] = [];
    for (const [key, change] of this.#unsorted) if (this.#records.isEntry(change)) keys.push(key);
    return keys;
  }
}

/** Compares like `sort()` without an argument, which is faster. */
export function byCodeUnits(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
