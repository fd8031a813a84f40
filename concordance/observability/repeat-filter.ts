/** Time for which a repeated message is suppressed, in ms. */
const INTERVAL_MS = 60_000;
const MAX_KEPT = 100;

/** Finds messages that repeat, so that a peer that retries all the time does not fill the log. */
export class RepeatFilter {
  readonly #loggedAt = new Map<string, number>();

  /** Returns true if the message was not logged in the last minute. */
  isDue(message: string, now = performance.now()): boolean {
    const last = this.#loggedAt.get(message);
    if (last !== undefined && now - last < INTERVAL_MS) return false;
    if (this.#loggedAt.size >= MAX_KEPT) this.#loggedAt.clear();
    this.#loggedAt.set(message, now);
    return true;
  }
}
