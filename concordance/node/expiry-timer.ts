/** Maximum delay of a timer, in ms. A machine may be suspended in the meantime, during which timers stop. */
const MAX_TIMER_MS = 1_000;

/** Fires when the next entry expires. */
export class ExpiryTimer {
  readonly #now: () => number;
  readonly #onDue: () => void;
  #timer: NodeJS.Timeout | undefined;
  #at: number | null = null;

  /** @param now time of the store in Unix milliseconds */
  constructor(now: () => number, onDue: () => void) {
    this.#now = now;
    this.#onDue = onDue;
  }

  /** @param at Unix milliseconds, or null to stop the timer */
  set(at: number | null): void {
    if (at === this.#at) return;
    clearTimeout(this.#timer);
    this.#at = at;
    if (at !== null) this.#timer = setTimeout(() => this.#fire(), Math.min(Math.max(at - this.#now(), 0), MAX_TIMER_MS));
  }

  #fire(): void {
    const at = this.#at;
    this.#at = null;
    if (at === null) return;
    if (at > this.#now()) this.set(at);
    else this.#onDue();
  }
}
