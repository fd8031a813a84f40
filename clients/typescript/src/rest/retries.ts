import type { ErrorCode } from "../generated/types.ts";
import { ConnectionLostError, GatewayError, UnexpectedAnswerError } from "../shared/errors.ts";
import { isTemporaryStatus, TOO_MANY } from "../shared/foreign-response.ts";
import { MAX_TIMER_MS } from "../shared/time-limit.ts";
import { readError } from "./http-response.ts";
import { RestError } from "./rest-errors.ts";

/** Delay before retrying a request whose first attempt the gateway is still handling, in ms. */
const BUSY_RETRY_MS = 500;

/**
 * Whether a request may be repeated: it has no side effects (`read`), the gateway executes it once by its key (`keyed`), or it may
 * not (`never`).
 */
export type RetryPolicy = "read" | "keyed" | "never";

/** Statuses of the gateway's temporary failures. */
const TRANSIENT_STATUSES: readonly number[] = [502, 503, 504];
/** Codes of requests that a gateway has not processed, and that another one may. */
const NOT_PROCESSED_CODES: readonly string[] = ["SHUTTING_DOWN", "OWNER_UNAVAILABLE"] satisfies ErrorCode[];

/**
 * Whether to retry a failed request. Pure.
 *
 * @param isAgain whether this was a retry, so that the first attempt may still be in progress
 */
export function mayRetry(error: unknown, retryPolicy: RetryPolicy, isAgain: boolean): boolean {
  if (error instanceof ConnectionLostError) return retryPolicy !== "never";
  if (error instanceof UnexpectedAnswerError) return retryPolicy === "never" ? error.status === TOO_MANY : isTemporaryStatus(error.status);
  // An error with a turn is its outcome, which a repetition gets again.
  if (!(error instanceof RestError) || error.turn !== undefined) return false;
  // The request was rejected before it was processed.
  if (error.status === TOO_MANY) return true;
  if (retryPolicy === "read") return TRANSIENT_STATUSES.includes(error.status);
  // An error response releases the key, so a repetition executes the request again. That is unsafe after an error of the
  // configuration store, which may have applied the change.
  return retryPolicy === "keyed" && (isUnprocessed(error) || (isAgain && isBeingHandled(error)));
}

/** Whether a gateway has left a request to the next one. */
export function isUnprocessed(error: unknown): boolean {
  return error instanceof RestError && NOT_PROCESSED_CODES.includes(error.code);
}

/** Whether the first attempt is still in progress. Its response is available later. */
export function isBeingHandled(error: Error): boolean {
  return error instanceof RestError && error.code === ("CONFLICT" satisfies ErrorCode);
}

/** Returns the delay requested by the gateway or a proxy, in ms. */
export function askedDelay(error: unknown): number {
  return error instanceof GatewayError || error instanceof UnexpectedAnswerError ? (error.retryAfterMs ?? 0) : 0;
}

/** The time limits of a request. */
interface AttemptLimits {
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
    const isFirst = begun === 0;
    attemptIn(probeAfterMs * 2 ** begun++);
    try {
      const response = await send(AbortSignal.any([signal, own.signal]));
      const conflict = begun > 1 && response.status === 409 ? await readError(response.clone()) : null;
      const isBusy = conflict !== null && isBeingHandled(conflict) && (!isFirst || askedDelay(conflict) > 0);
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
