/** Spaces calls that can be left out, such as edits of an answer that grows. */
export class Throttle {
  readonly #intervalMs: number;
  readonly #now: () => number;
  #free = 0;

  /** @param now returns milliseconds that never go back */
  constructor(intervalMs: number, now: () => number = () => performance.now()) {
    this.#intervalMs = intervalMs;
    this.#now = now;
  }

  /** Returns 0 if a call may be made now, which takes the place; otherwise the time to wait, in ms. */
  take(): number {
    const now = this.#now();
    if (now < this.#free) return this.#free - now;
    this.#free = now + this.#intervalMs;
    return 0;
  }
}
