import type { Statement } from "../storage/requests.ts";

/** A row of the table `jobs`, with what decides whether a person may run it again. */
export interface JobRow {
  number: number;
  id: string;
  type: string;
  state: "queued" | "running" | "done" | "failed" | "dead" | "cancelled";
  priority: number;
  planned_at: number;
  run_at: number | null;
  input: string;
  user_id: string | null;
  attempt: number;
  progress: number;
  message: string | null;
  error: string | null;
  created_at: number;
  started_at: number | null;
  ended_at: number | null;
  revive_at: number | null;
  /** 1 if another job of its lane is open. */
  is_blocked: number;
  /** 1 if another job with its key is open. */
  is_replaced: number;
}

const OTHER_IN_LANE =
  "EXISTS (SELECT 1 FROM jobs AS other WHERE other.lane = jobs.lane AND other.ended_at IS NULL AND other.number <> jobs.number)";
const OTHER_WITH_KEY = `EXISTS (
  SELECT 1 FROM jobs AS other
  WHERE other.type = jobs.type AND other.dedupe_key = jobs.dedupe_key AND other.ended_at IS NULL AND other.number <> jobs.number)`;

export const READ_JOB = `SELECT *, ${OTHER_IN_LANE} AS is_blocked, ${OTHER_WITH_KEY} AS is_replaced FROM jobs WHERE id = ?`;

/** The job is as it was read. */
const UNCHANGED = "WHERE id = ? AND state = ? AND attempt = ?";

const CANCEL = `UPDATE jobs SET state = 'cancelled', ended_at = ?, run_at = NULL, revive_at = NULL, owner = NULL ${UNCHANGED}`;

const RUN_WAITING = `UPDATE jobs SET attempt = 0, planned_at = ?, run_at = CASE WHEN run_at IS NULL THEN NULL ELSE ? END ${UNCHANGED}`;

const RUN_ENDED = `
  UPDATE jobs SET state = 'queued', attempt = 0, revivals = 0, revive_at = NULL, ended_at = NULL, progress = 0, message = NULL,
    planned_at = ?, run_at = CASE WHEN ${OTHER_IN_LANE} THEN NULL ELSE ? END ${UNCHANGED}`;

/** Condition that allows the index of jobs that were given up. */
export const GIVEN_UP = "state IN ('dead', 'cancelled')";

const RUN_DEAD = `
  UPDATE jobs SET revive_at = ?, revivals = 0, attempt = 0
  WHERE ${GIVEN_UP} AND state = 'dead' AND type = ? AND (? IS NULL OR user_id = ?)`;

/** Returns the statement that cancels a job, if it is as it was read. */
export function cancelRow({ id, state, attempt }: JobRow, now: number): Statement {
  return { sql: CANCEL, params: [now, id, state, attempt], expectChanges: 1, notification: { type: "job.cancelled" } };
}

/** Returns the statement that runs a waiting job now, or an ended one again, if it is as it was read. */
export function runRow({ id, state, attempt, ended_at: endedAt }: JobRow, now: number): Statement {
  const sql = endedAt === null ? RUN_WAITING : RUN_ENDED;
  return { sql, params: [now, now, id, state, attempt], expectChanges: 1, notification: { type: "job.due" } };
}

/**
 * Returns the statement that runs all dead jobs of a type again.
 *
 * @param userId null for the jobs of all users
 */
export function runDead(type: string, userId: string | null, now: number): Statement {
  return { sql: RUN_DEAD, params: [now, type, userId, userId], notification: { type: "job.due" } };
}
