import { LIMITS } from "../../../generated/gateway/limits.ts";
import { RateWindow } from "../../../packages/async/rate-window.ts";

/** Result of counting a message: admitted, rejected until later, or rejected because the connection floods the gateway. */
export type RateLimitResult = { kind: "admitted" } | { kind: "limited" | "flooding"; retryAfterMs: number };

const ADMITTED: RateLimitResult = { kind: "admitted" };

/**
 * Sliding-window rate limit of one connection: a maximum number of messages in any `messageWindow`. A connection that is limited
 * in `limitedWindowsBeforeClose` consecutive windows is flooding.
 */
export class MessageRate {
  readonly #window: RateWindow;
  /** Number of the last window in which a message was rejected, counted from the epoch of the clock. */
  #limitedWindow = -1;
  #limitedInARow = 0;

  /** @param count maximum number of messages in any `messageWindow` */
  constructor(count: number = LIMITS.messagesPerWindow) {
    this.#window = new RateWindow({ count, windowMs: LIMITS.messageWindow });
  }

  /** @param now monotonic time in ms */
  admit(now: number): RateLimitResult {
    const retryAfterMs = this.#window.count(now);
    return retryAfterMs === 0 ? ADMITTED : this.#limit(now, retryAfterMs);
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
