import type { TurnRequest } from "../../../generated/gateway/types.ts";
import { addJob, removeWaitingJob } from "../../core/jobs/add-job.ts";
import type { JobType } from "../../core/jobs/job.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { RequestPolicy } from "../../sessions/api/background/request-policy.ts";
import type { CallStart } from "./turn-result.ts";

/** The fields of a request that matter once its turn is accepted, and its caller. */
export interface CallTerms extends RequestPolicy, Required<Pick<TurnRequest, "maxCorrections" | "timeLimitMs">> {
  /** The output schema as JSON; null if there is none. */
  readonly schema: string | null;
  readonly createsSession: boolean;
  readonly userId: string;
  /** API key of the caller; null for a token. */
  readonly keyId: string | null;
}

/** Input of the job of a call. The prompt and the progress are only in the log of the session. */
export type StoredCall = CallStart & CallTerms;

export const CALL_JOB: JobType<StoredCall> = "turn.call";

/** Delay of the job, in ms. A call that ends earlier is completed by its request, which removes the job. */
const JOB_DELAY_MS = 250;

/** Returns the statements that add the job of a call, unless it is open. Commit them before each turn, so that none runs without it. */
export function addCallJob(call: StoredCall): Statement[] {
  return addJob({ ...jobKey(call), input: call, userId: call.userId, runAt: Date.parse(call.acceptedAt) + JOB_DELAY_MS });
}

/** Returns the statement that removes the job of a call that has ended. A job that is running ends by itself. */
export function removeCallJob(call: StoredCall): Statement {
  return removeWaitingJob(jobKey(call));
}

/** A call that is continued with another credential gets another job, because the first credential may have been revoked. */
function jobKey({ turnId, keyId }: StoredCall): { type: JobType<StoredCall>; dedupeKey: string } {
  return { type: CALL_JOB, dedupeKey: `${turnId}/${keyId ?? ""}` };
}
