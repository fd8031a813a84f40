import type { Statement } from "../storage/requests.ts";
import { ADD, CANCEL, PLANNED_AT, RUN_NOW } from "./add-job.ts";
import { REQUESTS } from "./job-requests.ts";

/** Meaning of a committed change for the jobs of a tenant. */
export interface JobNews {
  /** Time at which a job may be due, in Unix milliseconds. */
  readonly at: number;
  /** Whether a running job may have been cancelled. */
  readonly mayCancel: boolean;
}

/** Returns the meaning of committed statements; null if they do not concern jobs. */
export function newsOf(statements: readonly Statement[]): JobNews | null {
  let at: number | null = null;
  let mayCancel = false;
  for (const { sql, params } of statements) {
    if (sql === ADD) at = Math.min(at ?? Number.POSITIVE_INFINITY, params[PLANNED_AT] as number);
    else if (sql === RUN_NOW) at = 0;
    else if (sql === CANCEL || REQUESTS.has(sql)) {
      mayCancel = true;
      // The next job of the lane is due.
      at = 0;
    }
  }
  return at === null ? null : { at, mayCancel };
}
