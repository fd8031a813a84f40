import type { Change, Entry } from "#concordance-client";

/** Last known version of a key. */
type SeenVersion = Pick<Entry, "key" | "version">;

/** Versions of a namespace's entries as last sent to its subscribers. Compared with the store after missed changes. */
export class KnownVersions {
  readonly #versions = new Map<string, number>();
  /** Deletions seen before the initial entries were read, by key; null afterwards. Values are versions of tombstones. */
  #gone: Map<string, number> | null = new Map();

  get(key: string): number | undefined {
    return this.#versions.get(key);
  }

  keys(): IterableIterator<string> {
    return this.#versions.keys();
  }

  take({ key, op, version }: Change): void {
    if (version < (this.#versions.get(key) ?? 0)) return;
    if (op === "set") {
      this.#versions.set(key, version);
      this.#gone?.delete(key);
    } else {
      this.#versions.delete(key);
      this.#gone?.set(key, version);
    }
  }

  /** Adds initial entries. Newer changes that arrived meanwhile take precedence. */
  seed(entries: readonly SeenVersion[]): void {
    for (const { key, version } of entries) {
      const seen = this.#gone?.get(key) ?? this.#versions.get(key) ?? 0;
      if (version > seen) this.#versions.set(key, version);
    }
  }

  /** Marks the initial entries as complete. */
  seeded(): void {
    this.#gone = null;
  }

  /** Sets the version that was just sent to the subscribers. */
  sent(key: string, version: number): void {
    this.#versions.set(key, version);
  }

  /** Records that a deletion was just sent to the subscribers. */
  sentDeletion(key: string): void {
    this.#versions.delete(key);
  }
}
