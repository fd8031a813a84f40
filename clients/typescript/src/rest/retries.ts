import type { ErrorCode } from "../generated/types.ts";
import { ConnectionLostError, GatewayError, UnexpectedAnswerError } from "../shared/errors.ts";
import { isTemporaryStatus, TOO_MANY } from "../shared/foreign-answer.ts";
import { RestError } from "./rest-errors.ts";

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
  if (!(error instanceof RestError)) return false;
  // The request was rejected before it was processed.
  if (error.status === TOO_MANY) return true;
  if (retryPolicy === "read") return TRANSIENT_STATUSES.includes(error.status);
  // An error response releases the key, so a repetition executes the request again. That is unsafe after an error of the
  // configuration store, which may have applied the change.
  return retryPolicy === "keyed" && (NOT_PROCESSED_CODES.includes(error.code) || (isAgain && isBeingHandled(error)));
}

/** Whether the first attempt is still in progress. Its response is available later. */
export function isBeingHandled(error: Error): boolean {
  return error instanceof RestError && error.code === ("CONFLICT" satisfies ErrorCode);
}

/** Returns the delay requested by the gateway or a proxy, in ms. */
export function askedDelay(error: unknown): number {
  return error instanceof GatewayError || error instanceof UnexpectedAnswerError ? (error.retryAfterMs ?? 0) : 0;
}
