import type { RateLimit } from "./limits.ts";
import { RoomError } from "./room-error.ts";

/** Counts the requests of somebody. Admits a maximum number within any period of a length. */
export class RateWindow {
  readonly #limit: RateLimit;
  /** Times of the last admitted requests: a ring buffer that grows up to the limit. */
  #times: number[] = [];
  #oldest = 0;

  constructor(limit: RateLimit) {
    this.#limit = limit;
  }

  /** Whether all requests are so old that they no longer count. */
  get isIdle(): boolean {
    const newest = this.#times.at(this.#oldest - 1) ?? 0;
    return performance.now() - newest >= this.#limit.windowMs;
  }

  /**
   * Counts a request.
   *
   * @param what plural of what is counted, for the message
   * @throws RoomError RATE_LIMITED
   */
  admit(what: string): void {
    const { count, windowMs } = this.#limit;
    const wait = this.count();
    if (wait > 0) throw new RoomError("RATE_LIMITED", `Only ${count} ${what} are allowed in ${windowMs / 1000} seconds.`, wait);
  }

  /** Counts a request and returns 0, or returns the time until one is admitted, in ms. */
  count(): number {
    const { count, windowMs } = this.#limit;
    const now = performance.now();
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
    const since = performance.now() - this.#limit.windowMs;
    return this.#limit.count - this.#times.filter((time) => time > since).length;
  }
}
