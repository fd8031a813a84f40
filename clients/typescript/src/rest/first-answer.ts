import { MAX_TIMER_MS } from "../shared/time-limit.ts";
import { readError } from "./http-response.ts";
import { isBeingHandled } from "./retries.ts";

/** Delay before retrying a request whose first attempt the gateway is still handling, in ms. */
const BUSY_RETRY_MS = 500;

/** The time limits of a request. */
export interface AttemptLimits {
  /** Aborts all attempts. */
  readonly signal: AbortSignal;
  /** Time in which response headers must arrive before another attempt starts, in ms. It doubles with each attempt. */
  readonly probeAfterMs: number;
}

/**
 * Sends a repeatable request. If no response headers arrive in time, the connection may be dead or the gateway slow. Another
 * attempt then starts on another connection, while the first one continues. The first response wins.
 *
 * @param send starts an attempt
 * @returns the response, and whether more than one attempt was needed
 * @throws the error of the last attempt if all fail
 */
export function firstAnswer(
  send: (signal: AbortSignal) => Promise<Response>,
  { signal, probeAfterMs }: AttemptLimits,
): Promise<{ readonly response: Response; readonly isLate: boolean }> {
  const { promise, resolve, reject } = Promise.withResolvers<{ response: Response; isLate: boolean }>();
  const attempts = new Set<AbortController>();
  let begun = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isOver = false;

  const settle = (winner: AbortController | null) => {
    isOver = true;
    clearTimeout(timer);
    for (const attempt of attempts) if (attempt !== winner) attempt.abort();
  };
  const attemptIn = (ms: number) => {
    clearTimeout(timer);
    if (ms !== Number.POSITIVE_INFINITY) timer = setTimeout(() => void attempt(), Math.min(ms, MAX_TIMER_MS));
  };
  const attempt = async () => {
    const own = new AbortController();
    attempts.add(own);
    attemptIn(probeAfterMs * 2 ** begun++);
    try {
      const response = await send(AbortSignal.any([signal, own.signal]));
      const isBusy = begun > 1 && response.status === 409 && isBeingHandled(await readError(response.clone()));
      if (isOver) return;
      if (isBusy) {
        attempts.delete(own);
        attemptIn(BUSY_RETRY_MS);
      } else {
        settle(own);
        resolve({ response, isLate: begun > 1 });
      }
    } catch (error) {
      attempts.delete(own);
      if (isOver || (attempts.size > 0 && !signal.aborted)) return;
      settle(null);
      reject(error);
    }
  };
  void attempt();
  return promise;
}
