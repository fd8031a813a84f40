import { ERROR_CODES } from "../../../generated/gateway/error-codes.ts";
import { type JobContext, LaterError } from "../../core/jobs/job.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { lacksFiles } from "../../sessions/errors.ts";
import { GitError } from "../../sessions/git/git.ts";
import type { JobParts } from "./job-parts.ts";

/** Fewer than other jobs get, because a person waits for the result. */
const MAX_JOB_ATTEMPTS = 3;
const RESTART_MS = 1000;
const WAIT_MS = 5000;

/** Returns the failure to show in a comparison, review or landing. @throws the error instead, if the job should run again */
export function lastingFailure(
  error: unknown,
  { job, tenantId, signal }: JobContext,
  { logger, now }: Pick<JobParts, "logger" | "now">,
): string {
  signal.throwIfAborted();
  const known = error instanceof GitError ? new GatewayError("CONFLICT", error.message) : error instanceof GatewayError ? error : null;
  if (known?.code === "SHUTTING_DOWN") throw new LaterError(now() + RESTART_MS);
  if (lacksFiles(known)) throw new LaterError(now() + WAIT_MS, known?.message);
  if (ERROR_CODES[known?.code ?? "INTERNAL"].status >= 500 && job.attempt < MAX_JOB_ATTEMPTS) throw error;
  if (known !== null) return safeMessage(known.message);
  logger.warn({ tenantId, jobType: job.type, error }, "job failed");
  return "Internal error. See the log of the gateway for the cause.";
}
