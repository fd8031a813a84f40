import { addJob, runJobNow } from "../../core/jobs/add-job.ts";
import type { JobType } from "../../core/jobs/job.ts";
import type { Statement } from "../../core/storage/requests.ts";

/** A session that may get a pull request without the gateway. */
export interface Searched {
  readonly sessionId: string;
  /** Branch that it has pushed; absent for the pull request that it began from. */
  readonly branch?: string;
}

export const SEARCH_JOB: JobType<Searched> = "pull_request.search";
/** Time until the first search, in ms. */
const DELAY_MS = 10_000;

/** Returns the statements that start to search for the pull request of a session, or start over. */
export function searchPullRequest(input: Searched, now: number): Statement[] {
  const key = { type: SEARCH_JOB, dedupeKey: `${input.sessionId}/${input.branch ?? ""}` };
  return [runJobNow(key), ...addJob({ ...key, input, priority: "low", runAt: now + DELAY_MS })];
}
