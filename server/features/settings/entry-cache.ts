import { LRUCache } from "lru-cache";

/** An entry as clients see it. */
export interface KnownEntry {
  readonly value: unknown;
  readonly version: number;
  /** Expiry time in Unix milliseconds; null if the entry does not expire. */
  readonly expiresAt: number | null;
}

/** Cached state of a key. */
export interface CachedKey {
  /** Null if the key has no entry. */
  readonly entry: KnownEntry | null;
  /** Version of the entry or its tombstone; 0 if unknown. */
  readonly version: number;
  /** Revision up to which the state is valid. Changes up to and including it are already reflected. */
  readonly asOf: number;
  /** The owner's connection epoch at which the state was read. States of earlier epochs are looked up again. */
  readonly epoch: number;
}

interface Kept {
  readonly owner: object;
  readonly known: CachedKey;
}

/** Estimated overhead of a cached entry, in bytes. */
const OVERHEAD_BYTES = 200;

/** Bounded LRU cache of entries, shared by all tenants. Each cached state belongs to an owner. */
export class EntryCache {
  readonly #kept: LRUCache<string, Kept>;

  constructor(maxEntries: number, maxBytes: number) {
    this.#kept = new LRUCache({ max: maxEntries, maxSize: maxBytes });
  }

  get size(): number {
    return this.#kept.size;
  }

  /** Estimated size of the cache. */
  get bytes(): number {
    return this.#kept.calculatedSize;
  }

  /** Returns the state of a key and marks it as used. */
  use(id: string): CachedKey | undefined {
    return this.#kept.get(id)?.known;
  }

  /** Returns the state of a key without marking it as used. */
  peek(id: string): CachedKey | undefined {
    return this.#kept.peek(id)?.known;
  }

  /** Caches the state of a key, and evicts the least recently used ones if the cache is full. */
  keep(id: string, known: CachedKey, owner: object): void {
    const text = known.entry === null ? "" : (JSON.stringify(known.entry.value) ?? "");
    const bytes = OVERHEAD_BYTES + (id.length + text.length) * 2;
    this.#kept.set(id, { owner, known }, { size: bytes });
  }

  /** Removes all states of an owner. */
  dropAll(owner: object): void {
    for (const [id, kept] of [...this.#kept]) if (kept.owner === owner) this.#kept.delete(id);
  }
}
