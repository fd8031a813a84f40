import { setTimeout as delay } from "node:timers/promises";

/** First and maximum delay of an exponential backoff. */
export interface BackoffLimits {
  readonly firstMs: number;
  readonly maxMs: number;
}

/** Largest fraction by which a delay is shortened, so that those who failed together do not retry together. */
const JITTER = 0.25;

/** Exponential backoff with jitter: the delay doubles with each failure, up to a maximum. */
export class Backoff {
  readonly #limits: BackoffLimits;
  #failures = 0;

  constructor(limits: BackoffLimits) {
    this.#limits = limits;
  }

  /** Counts a failure, and returns the delay before the next attempt in ms. */
  next(): number {
    const { firstMs, maxMs } = this.#limits;
    return Math.ceil(Math.min(firstMs * 2 ** this.#failures++, maxMs) * (1 - JITTER * Math.random()));
  }

  /** Counts a failure, and waits until the next attempt is due. Rejects if the signal is aborted. */
  wait(options?: { readonly signal?: AbortSignal; readonly ref?: boolean }): Promise<void> {
    return delay(this.next(), undefined, options);
  }

  /** Starts again from the first delay, after a success. */
  reset(): void {
    this.#failures = 0;
  }
}
