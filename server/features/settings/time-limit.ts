/** Length of the steps in which time is counted, in ms. */
const STEP_MS = 500;

/**
 * Calls a function when a time limit is over. A pause of this process counts as one step at most, because the answer of the store may
 * have arrived meanwhile.
 *
 * @returns a function that cancels it
 */
export function startTimeLimit(limitMs: number, onOver: () => void): () => void {
  let timer: NodeJS.Timeout;
  const wait = (leftMs: number) => {
    timer = leftMs > STEP_MS ? setTimeout(wait, STEP_MS, leftMs - STEP_MS) : setTimeout(onOver, leftMs);
  };
  wait(limitMs);
  return () => clearTimeout(timer);
}
