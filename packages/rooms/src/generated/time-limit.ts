// Generated from clients/typescript/src/shared/time-limit.ts by `npm run generate`. Do not edit.

/** Longest delay of a timer, in ms: about 25 days. A timer with a longer one fires at once. */
export const MAX_TIMER_MS = 2 ** 31 - 1;

/**
 * Returns the value of an option as the delay of a timer.
 *
 * @throws TypeError if it is not a positive number
 */
export function timeLimit(option: string, ms: number): number {
  if (!(ms > 0)) throw new TypeError(`${option} must be a positive number.`);
  return Math.min(ms, MAX_TIMER_MS);
}

/** Waits for a value. @throws the signal's reason as soon as it aborts */
export function untilAborted<Value>(value: Value | Promise<Value>, signal: AbortSignal): Promise<Value> {
  return new Promise((resolve, reject) => {
    const stop = () => reject(signal.reason);
    if (signal.aborted) stop();
    signal.addEventListener("abort", stop, { once: true });
    void Promise.resolve(value)
      .then(resolve, reject)
      .finally(() => signal.removeEventListener("abort", stop));
  });
}

/** Waits. @throws the signal's reason */
export function pause(ms: number, signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const stop = () => {
      clearTimeout(timer);
      reject(signal?.reason);
    };
    const timer = setTimeout(
      () => {
        signal?.removeEventListener("abort", stop);
        resolve();
      },
      Math.min(ms, MAX_TIMER_MS),
    );
    signal?.addEventListener("abort", stop, { once: true });
  });
}
