import { SUSPENSION_MS } from "../../../../packages/async/timeout.ts";
import { MAX_TIMER_MS } from "../../../core/util/durations.ts";

/** Grace period after a standstill of the gateway, in ms: a new token may have arrived but not been read yet. */
const READING_MS = 2000;

/** Timer for a point in time. Supports delays that exceed the maximum of `setTimeout`. */
export class Expiry {
  readonly #now: () => number;
  #timer: NodeJS.Timeout | undefined;
  #time: number | null = null;

  /** @param now returns Unix milliseconds */
  constructor(now: () => number) {
    this.#now = now;
  }

  /** Scheduled time in Unix milliseconds; null if nothing is scheduled. */
  get time(): number | null {
    return this.#time;
  }

  /** Schedules a function in place of the previous one. @param time Unix milliseconds; null cancels it */
  at(time: number | null, run: () => void): void {
    this.stop();
    this.#time = time;
    if (time === null) return;
    const remaining = Math.max(time - this.#now(), 0);
    const delay = Math.min(remaining, MAX_TIMER_MS);
    const due = this.#now() + delay;
    this.#timer = setTimeout(() => {
      if (remaining > MAX_TIMER_MS) this.at(time, run);
      else if (this.#now() - due > SUSPENSION_MS) this.#timer = setTimeout(run, READING_MS);
      else run();
    }, delay);
  }

  /** Cancels the timer. */
  stop(): void {
    clearTimeout(this.#timer);
    this.#time = null;
  }
}
