/** Minimum and maximum delay between attempts, in ms. */
const MIN_RETRY_DELAY_MS = 25;
const MAX_RETRY_DELAY_MS = 500;
/** Growth factor of the delay. It is small because a new leader is usually elected within a few hundred ms. */
const RETRY_DELAY_GROWTH = 1.15;
/** Maximum random reduction of a delay, as a fraction. It prevents clients from retrying all at once. */
const RETRY_JITTER = 0.25;

/**
 * Returns the delay before the next attempt, in ms. Pure.
 *
 * @param failures number of failed attempts so far
 * @param random from 0 to 1
 */
export function retryDelay(failures: number, random: number): number {
  return Math.min(MAX_RETRY_DELAY_MS, MIN_RETRY_DELAY_MS * RETRY_DELAY_GROWTH ** failures) * (1 - RETRY_JITTER * random);
}
