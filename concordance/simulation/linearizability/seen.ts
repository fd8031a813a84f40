const WORD_BITS = 16;

/** The set of placed operations. Its key is short if few operations are concurrent. */
export class PlacedOperations {
  readonly #words: Uint16Array;

  constructor(size: number) {
    this.#words = new Uint16Array(Math.ceil(size / WORD_BITS));
  }

  flip(index: number): void {
    const word = Math.floor(index / WORD_BITS);
    this.#words[word] = (this.#words[word] ?? 0) ^ (1 << (index % WORD_BITS));
  }

  /**
   * @param firstMissing all operations before it are in the set
   * @param highest no operation after it is in the set
   */
  key(firstMissing: number, highest: number): string {
    const first = Math.floor(firstMissing / WORD_BITS);
    const last = Math.floor(highest / WORD_BITS);
    let key = `${first}:`;
    for (let word = first; word <= last; word++) key += String.fromCharCode(this.#words[word] ?? 0);
    return key;
  }
}

/**
 * Explored states of the search: the placed operations, the resulting state, and the operations with unknown outcome that were
 * used.
 *
 * Reaching a state again with a superset of used operations offers nothing new, because everything possible from there was
 * already possible before. So only the smallest sets are kept for each state.
 */
export class Seen {
  readonly #spent = new Map<string, bigint[]>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** Adds a state. Returns false if it was explored before. */
  add(placed: string, state: string, spent: bigint): boolean {
    // The length prefix makes the combined key unambiguous.
    const key = `${placed.length} ${placed}${state}`;
    const sets = this.#spent.get(key);
    if (!sets) {
      this.#spent.set(key, [spent]);
      this.#size++;
      return true;
    }
    if (sets.some((set) => (set & ~spent) === 0n)) return false;
    const kept = sets.filter((set) => (spent & ~set) !== 0n);
    kept.push(spent);
    this.#size += kept.length - sets.length;
    this.#spent.set(key, kept);
    return true;
  }
}
