/** Number of attempts after which a job is dead. With the waits between them, they take 18 to 22 hours. */
export const MAX_ATTEMPTS = 10;

/** Waits before a dead job is tried again without anybody asking for it, in ms. After the last one, its owner is notified. */
export const REVIVE_AFTER_MS: readonly number[] = [60_000, 10 * 60_000, 60 * 60_000];

const FIRST_DELAY_MS = 5000;
const DELAY_FACTOR = 3.2;
/** Share of a wait that chance may take away, so that jobs that failed together are not repeated together. */
const JITTER = 0.2;

/**
 * Returns the wait before the next attempt of a job, in ms.
 *
 * @param attempt number of the attempt that failed
 * @param random from 0 to 1
 */
export function retryDelay(attempt: number, random = Math.random()): number {
  return Math.round(FIRST_DELAY_MS * DELAY_FACTOR ** (attempt - 1) * (1 - JITTER * random));
}
