import { LIMITS } from "../../../generated/gateway/limits.ts";

/** Result of counting a message: admitted, rejected until later, or rejected because the connection floods the gateway. */
export type RateLimitResult = { kind: "admitted" } | { kind: "limited" | "flooding"; retryAfterMs: number };

const ADMITTED: RateLimitResult = { kind: "admitted" };

/**
 * Sliding-window rate limit of one connection: a maximum number of messages in any `messageWindow`. A connection that is limited
 * in `limitedWindowsBeforeClose` consecutive windows is flooding.
 */
export class RateWindow {
  /** Arrival times of the last admitted messages: a ring buffer that grows up to the limit. */
  readonly #times: number[] = [];
  #oldest = 0;
  /** Number of the last window in which a message was rejected, counted from the epoch of the clock. */
  #limitedWindow = -1;
  #limitedInARow = 0;
  readonly #most: number;

  /** @param most maximum number of messages in any `messageWindow` */
  constructor(most: number = LIMITS.messagesPerWindow) {
    this.#most = most;
  }

  /** @param now monotonic time in ms */
  admit(now: number): RateLimitResult {
    if (this.#times.length < this.#most) {
      this.#times.push(now);
      return ADMITTED;
    }
    const oldest = this.#times[this.#oldest] ?? 0;
    if (now - oldest >= LIMITS.messageWindow) {
      this.#times[this.#oldest] = now;
      this.#oldest = (this.#oldest + 1) % this.#most;
      return ADMITTED;
    }
    return this.#limit(now, Math.ceil(oldest + LIMITS.messageWindow - now));
  }

  #limit(now: number, retryAfterMs: number): RateLimitResult {
    const window = Math.floor(now / LIMITS.messageWindow);
    if (window !== this.#limitedWindow) {
      this.#limitedInARow = window === this.#limitedWindow + 1 ? this.#limitedInARow + 1 : 1;
      this.#limitedWindow = window;
    }
    return { kind: this.#limitedInARow >= LIMITS.limitedWindowsBeforeClose ? "flooding" : "limited", retryAfterMs };
  }
}
