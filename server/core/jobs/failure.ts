import { ERROR_CODES } from "../../../generated/gateway/error-codes.ts";
import { GatewayError } from "../request/gateway-error.ts";
import { safeMessage } from "../security/error-message.ts";
import { FinalError, JobError, LaterError } from "./job.ts";

/** Meaning of an error for the job whose attempt failed. */
export type AttemptFailure =
  /** Further attempts are useless. */
  | { kind: "final"; message: string }
  /** The job waits until a time. The attempt does not count. */
  | { kind: "later"; message: string; at: number }
  /** The job is tried again. */
  | { kind: "retry"; message: string; leastDelayMs: number; isUnexpected: boolean };

/** Statuses of errors that depend on what the job asks for, and not on the moment. */
const FINAL_STATUSES = new Set([400, 401, 403, 404, 410, 413, 415, 422]);

/** Classifies the error of an attempt. The messages are safe for clients. */
export function classifyFailure(error: unknown): AttemptFailure {
  if (error instanceof FinalError) return { kind: "final", message: safeMessage(error.message) };
  if (error instanceof LaterError) return { kind: "later", message: safeMessage(error.message), at: error.at };
  if (error instanceof JobError) return { kind: "retry", message: safeMessage(error.message), leastDelayMs: 0, isUnexpected: false };
  if (!(error instanceof GatewayError)) {
    return { kind: "retry", message: "Internal error. See the log of the gateway for the cause.", leastDelayMs: 0, isUnexpected: true };
  }
  const message = safeMessage(error.message);
  if (FINAL_STATUSES.has(ERROR_CODES[error.code].status)) return { kind: "final", message };
  return { kind: "retry", message, leastDelayMs: error.data.retryAfterMs ?? 0, isUnexpected: false };
}
