/** Maximum number of requests within any period of `windowMs`. */
export interface RateLimit {
  readonly count: number;
  readonly windowMs: number;
}

/** Sliding-window rate limit of one caller. */
export class RateWindow {
  readonly limit: RateLimit;
  /** Times of the last admitted requests: a ring buffer that grows up to the limit. */
  #times: number[] = [];
  #oldest = 0;

  constructor(limit: RateLimit) {
    this.limit = limit;
  }

  /** Whether all requests are so old that they no longer count. */
  get isIdle(): boolean {
    const newest = this.#times.at(this.#oldest - 1) ?? 0;
    return performance.now() - newest >= this.limit.windowMs;
  }

  /**
   * Counts a request and returns 0, or returns the time until one is admitted, in ms.
   *
   * @param now monotonic time in ms
   */
  count(now: number = performance.now()): number {
    const { count, windowMs } = this.limit;
    if (this.#times.length < count) {
      // `push` would reserve room for 16 more, which most connections never need.
      if (this.#times.length === 0) this.#times = [now];
      else this.#times.push(now);
      return 0;
    }
    const wait = Math.ceil((this.#times[this.#oldest] ?? now) + windowMs - now);
    if (wait > 0) return wait;
    this.#times[this.#oldest] = now;
    this.#oldest = (this.#oldest + 1) % count;
    return 0;
  }

  /** Number of requests that would be admitted now. */
  get remaining(): number {
    const since = performance.now() - this.limit.windowMs;
    return this.limit.count - this.#times.filter((time) => time > since).length;
  }
}
