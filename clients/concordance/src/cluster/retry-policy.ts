import { METHOD_SAFETY, type StreamMethod } from "../generated/calls.ts";
import { ERROR_CODES } from "../generated/error-codes.ts";
import type { ErrorCode, Operation } from "../generated/types.ts";
import type { ConcordanceError } from "./errors.ts";

/** Minimum and maximum delay between attempts, in ms. */
const MIN_RETRY_DELAY_MS = 25;
const MAX_RETRY_DELAY_MS = 500;
/** Growth factor of the delay. It is small because a new leader is usually elected within a few hundred ms. */
const RETRY_DELAY_GROWTH = 1.15;
/** Maximum random reduction of a delay, as a fraction. It prevents clients from retrying all at once. */
const RETRY_JITTER = 0.25;

/**
 * Whether to repeat a call whose outcome is unknown:
 *
 * - `idempotent`: yes, it has no side effects.
 * - `conditional`: yes, only one attempt can take effect. A failed repetition may be caused by the first attempt.
 * - `forced`: yes, the caller accepts that it may take effect twice.
 * - `never`: no. Its outcome stays unknown.
 */
export type RetryPolicy = "idempotent" | "conditional" | "forced" | "never";

/** The parameters that decide whether a call may be repeated. */
interface Conditional {
  readonly cas?: number | undefined;
  readonly operations?: readonly Operation[] | undefined;
}

/** Returns the retry policy of a call. Pure. @param isForced whether the caller accepts that the call may take effect twice */
export function retryPolicyOf(method: StreamMethod, params: Conditional, isForced: boolean): RetryPolicy {
  const safety = METHOD_SAFETY[method];
  if (safety === "read") return "idempotent";
  if (safety === "cas" && (params.operations ?? [params]).some(takesEffectOnce)) return "conditional";
  return isForced ? "forced" : "never";
}

/**
 * Whether a condition can hold for one attempt only. An entry never returns to an earlier version. But with `cas: 0`, "no entry
 * exists" holds again once the entry is deleted or expires, and a repetition would create it again.
 */
function takesEffectOnce(operation: { readonly op?: string; readonly cas?: number | undefined }): boolean {
  return operation.op !== "check" && operation.cas !== undefined && operation.cas > 0;
}

/** Treatment of a failed call. */
export type RetryDecision = "retry" | "fail" | "unknown";

/** The state of a call that decides about a retry. */
export interface Attempted {
  readonly retryPolicy: RetryPolicy;
  /** Whether an earlier attempt may have taken effect. */
  readonly isUncertain: boolean;
}

/** Decides after an error response. Pure. */
export function decideAfterError(code: ErrorCode, call: Attempted): RetryDecision {
  if (ERROR_CODES[code].outcomeUnknown) return decideAfterLoss(call);
  if (isTransient(code)) return "retry";
  return call.isUncertain ? "unknown" : "fail";
}

/** Decides after a response was lost. Pure. */
export function decideAfterLoss({ retryPolicy }: Attempted): RetryDecision {
  return retryPolicy === "never" ? "unknown" : "retry";
}

/** Whether an error means that the call had no effect and may succeed soon, possibly on another node. */
function isTransient(code: ErrorCode): boolean {
  // The node has already waited for the transfer.
  return ERROR_CODES[code].retryable && code !== "TRANSFER_FAILED";
}

/** Whether an error means that the node is unavailable for all calls. A node that needs a leader for a local read is too far behind. */
export function concernsNode({ code }: ConcordanceError, goesToLeader: boolean): boolean {
  return code === "STORAGE_FAILED" || code === "SHUTTING_DOWN" || (code === "NO_LEADER" && !goesToLeader);
}

/** Whether an error means that the node is not the leader, or cannot act as one. */
export function concernsLeading({ code }: ConcordanceError): boolean {
  return code === "NOT_LEADER" || code === "NO_LEADER" || code === "STORAGE_FAILED" || code === "SHUTTING_DOWN";
}

/**
 * Returns the delay before the next attempt, in ms. Pure.
 *
 * @param failures number of failed attempts so far
 * @param random from 0 to 1
 */
export function retryDelay(failures: number, random: number): number {
  return Math.min(MAX_RETRY_DELAY_MS, MIN_RETRY_DELAY_MS * RETRY_DELAY_GROWTH ** failures) * (1 - RETRY_JITTER * random);
}
