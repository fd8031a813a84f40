import { setTimeout as delay } from "node:timers/promises";
import { ExponentialBackoff, halfJitterGenerator, type IBackoffFactory } from "cockatiel";

/** First and maximum delay of an exponential backoff. */
export interface BackoffLimits {
  readonly firstMs: number;
  readonly maxMs: number;
}

/** The state of a retry loop. The delay doubles with each failure, up to a maximum, and jitter shortens it by up to a half. */
export class Backoff {
  readonly #first: IBackoffFactory<unknown>;
  #next: IBackoffFactory<unknown>;

  constructor({ firstMs, maxMs }: BackoffLimits) {
    this.#first = new ExponentialBackoff({ initialDelay: firstMs, maxDelay: maxMs, generator: halfJitterGenerator });
    this.#next = this.#first;
  }

  /** Counts a failure, and returns the delay before the next attempt in ms. */
  next(): number {
    const step = this.#next.next(undefined);
    this.#next = step;
    return step.duration;
  }

  /** Counts a failure, and waits until the next attempt is due. Rejects if the signal is aborted. */
  wait(options?: { readonly signal?: AbortSignal; readonly ref?: boolean }): Promise<void> {
    return delay(this.next(), undefined, options);
  }

  /** Starts again from the first delay, after a success. */
  reset(): void {
    this.#next = this.#first;
  }
}
