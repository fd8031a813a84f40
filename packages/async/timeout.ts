/** A timer that fires this much too late indicates that the process or the machine was suspended. In ms. */
export const SUSPENSION_MS = 1000;

/** A timeout is counted in at most this many steps, each of at least `MIN_STEP_MS`. */
const MAX_STEPS = 10;
const MIN_STEP_MS = 500;

/**
 * Starts a timeout that tolerates a suspension of this process, which counts as one step at most: a step that ends too late is repeated.
 * Input that has already arrived is read before `onTimeout` is called.
 *
 * @param clock returns the time in ms
 * @returns cancels the timeout
 */
export function startTimeout(ms: number, onTimeout: () => void, clock: () => number = () => performance.now()): () => void {
  const maxStepMs = Math.max(Math.ceil(ms / MAX_STEPS), MIN_STEP_MS);
  let timer: NodeJS.Timeout;
  let reading: NodeJS.Immediate | undefined;
  const wait = (leftMs: number) => {
    const stepMs = Math.min(leftMs, maxStepMs);
    const due = clock() + stepMs;
    timer = setTimeout(() => {
      if (clock() - due > SUSPENSION_MS) wait(leftMs);
      else if (leftMs > stepMs) wait(leftMs - stepMs);
      else reading = setImmediate(onTimeout);
    }, stepMs);
  };
  wait(Math.max(ms, 0));
  return () => {
    clearTimeout(timer);
    clearImmediate(reading);
  };
}

/** Waits for work, and rejects with the result of `error` after a timeout. The work is not cancelled. */
export async function withTimeout<T>(work: Promise<T>, ms: number, error: () => Error): Promise<T> {
  const { promise: timeout, reject } = Promise.withResolvers<never>();
  const cancel = startTimeout(ms, () => reject(error()));
  try {
    return await Promise.race([work, timeout]);
  } finally {
    cancel();
  }
}

/** Waits for work, and resolves with undefined after a timeout. The work is not cancelled. */
export async function waitAtMost<T>(work: Promise<T>, ms: number): Promise<T | undefined> {
  const { promise: timeout, resolve } = Promise.withResolvers<undefined>();
  const cancel = startTimeout(ms, () => resolve(undefined));
  try {
    return await Promise.race([work, timeout]);
  } finally {
    cancel();
  }
}

/** Waits for work that cannot be cancelled, and rejects as soon as a signal is aborted: by default with its reason. */
export async function untilAborted<T>(work: Promise<T>, signal: AbortSignal, error: () => unknown = () => signal.reason): Promise<T> {
  const { promise: aborted, reject } = Promise.withResolvers<never>();
  const abort = () => reject(error());
  if (signal.aborted) abort();
  signal.addEventListener("abort", abort);
  try {
    return await Promise.race([work, aborted]);
  } finally {
    signal.removeEventListener("abort", abort);
  }
}
