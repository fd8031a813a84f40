import { LIMITS } from "../generated/limits.ts";

/**
 * Safety margin added to the gateway's rate-limit window, in ms, because messages do not arrive at the pace at which they are sent.
 */
const MARGIN_MS = 1000;

/** Keeps a connection below the gateway's rate limit, so that no message is rejected. */
export class Pacer {
  readonly #max: number;
  /** Times of the last messages, the oldest first. */
  readonly #times: number[] = [];

  /** @param max maximum number of messages within the gateway's window */
  constructor(max: number = LIMITS.messagesPerWindow) {
    this.#max = max;
  }

  /**
   * Requests permission to send a message.
   *
   * @param now ms of a monotonic clock
   * @returns 0 if the message may be sent now, in which case it is counted; otherwise the time to wait, in ms
   */
  admit(now: number): number {
    const [oldest] = this.#times;
    if (oldest !== undefined && this.#times.length >= this.#max) {
      const wait = oldest + LIMITS.messageWindow + MARGIN_MS - now;
      if (wait > 0) return wait;
      this.#times.shift();
    }
    this.#times.push(now);
    return 0;
  }
}
