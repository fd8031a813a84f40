export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;
/** Maximum delay of a timer. One with a longer delay fires at once. */
export const MAX_TIMER_MS = 2 ** 31 - 1;
