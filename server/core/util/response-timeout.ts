/** A timer that fires this much too late indicates that the process or the machine was suspended. In ms. */
export const SUSPENSION_MS = 1000;

/**
 * Starts a timeout for a response from another process. The timeout restarts if the gateway was suspended in the meantime. Input that
 * has already arrived is read before `onTimeout` is called.
 *
 * @param clock returns the time in ms
 * @returns cancels the timeout
 */
export function startResponseTimeout(ms: number, onTimeout: () => void, clock: () => number = () => performance.now()): () => void {
  let timer: NodeJS.Timeout;
  let reading: NodeJS.Immediate | undefined;
  const wait = () => {
    const due = clock() + ms;
    timer = setTimeout(() => {
      if (clock() - due > SUSPENSION_MS) wait();
      else reading = setImmediate(onTimeout);
    }, ms);
  };
  wait();
  return () => {
    clearTimeout(timer);
    clearImmediate(reading);
  };
}
