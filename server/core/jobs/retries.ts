import { ERROR_CODES } from "../../../generated/gateway/error-codes.ts";
import { GatewayError } from "../request/gateway-error.ts";
import { safeMessage } from "../security/error-message.ts";
import { FinalError, JobError, LaterError } from "./job.ts";

/** Number of attempts after which a job is dead. With the waits between them, they take 18 to 22 hours. */
export const MAX_ATTEMPTS = 10;

/** Waits before a dead job is tried again without anybody asking for it, in ms. After the last one, its owner is notified. */
export const REVIVE_AFTER_MS: readonly number[] = [60_000, 10 * 60_000, 60 * 60_000];

const FIRST_DELAY_MS = 5000;
const DELAY_FACTOR = 3.2;
/** Jitter: maximum share by which a wait is shortened, so that jobs that failed together are not repeated together. */
const JITTER = 0.2;

/** Statuses of errors that depend on what the job asks for, and not on the moment. */
const FINAL_STATUSES = new Set([400, 401, 403, 404, 410, 413, 415, 422]);

/**
 * Returns the wait before the next attempt of a job, in ms.
 *
 * @param attempt number of the attempt that failed
 * @param random from 0 to 1
 */
export function retryDelay(attempt: number, random = Math.random()): number {
  return Math.round(FIRST_DELAY_MS * DELAY_FACTOR ** (attempt - 1) * (1 - JITTER * random));
}

/** Meaning of an error for the job whose attempt failed. */
export type AttemptFailure =
  /** Further attempts are useless. */
  | { kind: "final"; message: string }
  /** The job waits until a time. The attempt does not count. */
  | { kind: "later"; message: string; at: number }
  /** The job is tried again. */
  | { kind: "retry"; message: string; leastDelayMs: number; isUnexpected: boolean };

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
