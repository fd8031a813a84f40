import type { Logger } from "../observability/logger.ts";
import type { Storage } from "../storage/storage.ts";
import { removeJobsEndedBefore } from "./job-store.ts";

export interface JobRetentionOptions {
  readonly storage: Pick<Storage, "transact">;
  /** Logs a failure that is not reported to a client. */
  readonly logger: Logger;
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
}

/** Time for which ended jobs are kept, in ms. */
export const JOB_RETENTION_MS = 30 * 24 * 60 * 60 * 1000;
/** Number of jobs that one transaction removes, so that other changes need not wait. */
const STEP = 1000;

/** Removes the jobs of tenants that ended long ago. Logs failures. */
export async function removeEndedJobs({ storage, logger, now }: JobRetentionOptions, tenantIds: readonly string[]): Promise<void> {
  const until = now() - JOB_RETENTION_MS;
  for (const tenantId of tenantIds) {
    try {
      for (let removed = STEP; removed === STEP;) {
        [removed = 0] = await storage.transact({ kind: "registry", tenantId }, [removeJobsEndedBefore(until, STEP)]);
      }
    } catch (error) {
      logger.warn({ tenantId, error }, "removing ended jobs failed");
    }
  }
}
