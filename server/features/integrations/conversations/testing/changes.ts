/** Lets tests wait for changes of a mock. */
export class Changes {
  readonly #waiting = new Set<() => void>();

  /** Call it after each change. */
  happened(): void {
    for (const check of this.#waiting) check();
  }

  /** Resolves with the first value that is neither undefined, null nor false, now or after a change. */
  until<T>(read: () => T | undefined | null | false): Promise<T> {
    return new Promise((resolve) => {
      const check = () => {
        const value = read();
        if (value === undefined || value === null || value === false) return;
        this.#waiting.delete(check);
        resolve(value);
      };
      this.#waiting.add(check);
      check();
    });
  }
}
