import type { Statement } from "../storage/requests.ts";
import { MAX_ATTEMPTS } from "./backoff.ts";
import type { Job, JobDefinition } from "./job.ts";

declare module "../storage/change-notifications.ts" {
  interface ChangeNotifications {
    /** `runAt` is in Unix milliseconds. */
    "job.added": { runAt: number };
    /** A job that waited or had ended is to run now. */
    "job.due": object;
    "job.cancelled": object;
    /** The job, or the next one of its lane, may be due. */
    "job.attempt_ended": object;
  }
}

/** A job that was taken to be run. */
export interface TakenJob {
  id: string;
  type: string;
  input: string;
  attempt: number;
  revivals: number;
  lane: string | null;
  user_id: string | null;
  planned_at: number;
  priority: number;
  number: number;
}

/** Returns a job as its handler sees it. */
export function jobOf({
  id,
  type,
  attempt,
  user_id: userId,
  planned_at: plannedAt,
}: Pick<TakenJob, "id" | "type" | "attempt" | "user_id" | "planned_at">): Job {
  return { id, type, attempt, userId, plannedAt };
}

/** Returns what follows when a job is given up. Its conditions do not matter, as the job has ended in any case. */
export function givenUp(
  definition: JobDefinition<never> | undefined,
  taken: Parameters<typeof jobOf>[0] & Pick<TakenJob, "input">,
  outcome: "dead" | "cancelled",
): Statement[] {
  const statements = definition?.givenUp?.(JSON.parse(taken.input) as never, jobOf(taken), outcome) ?? [];
  return statements.map(withoutCondition);
}

/** Returns a statement that does not fail if it changes another number of rows than it expects. */
export function withoutCondition({ expectChanges: _, ...statement }: Statement): Statement {
  return statement;
}

/** Leaves dead jobs to those that were added in their place. */
const LEAVE_REPLACED = `
  UPDATE jobs SET revive_at = NULL WHERE revive_at <= ? AND EXISTS (
    SELECT 1 FROM jobs AS other WHERE other.type = jobs.type AND other.dedupe_key = jobs.dedupe_key AND other.ended_at IS NULL)`;

/**
 * Lets the dead job that is due first wait for another attempt, behind an open job of its lane. One at a time, so that two of a lane do not run
 * together.
 */
const REVIVE = `
  UPDATE jobs SET state = 'queued', ended_at = NULL, revive_at = NULL, revivals = revivals + 1, planned_at = ?,
    attempt = min(attempt, ${MAX_ATTEMPTS} + revivals),
    run_at = CASE WHEN EXISTS (SELECT 1 FROM jobs AS other WHERE other.lane = jobs.lane AND other.ended_at IS NULL) THEN NULL ELSE ? END
  WHERE number = (SELECT number FROM jobs WHERE revive_at <= ? ORDER BY revive_at LIMIT 1)`;

const take = (operator: "IN" | "NOT IN") => `
  UPDATE jobs SET state = 'running', owner = ?, attempt = attempt + 1, run_at = NULL, started_at = ?, progress = 0, message = NULL
  WHERE number IN (
    SELECT number FROM jobs WHERE priority IN (0, 1, 2) AND run_at <= ? AND type ${operator} (SELECT value FROM json_each(?))
    ORDER BY priority, run_at LIMIT ?)
  RETURNING id, type, input, attempt, revivals, lane, user_id, planned_at, priority, number`;
const TAKE_OF_TYPES = take("IN");
const TAKE_OF_OTHERS = take("NOT IN");

const NEXT = `
  SELECT min(at) AS at FROM (
    SELECT (SELECT min(run_at) FROM jobs WHERE priority = column1 AND run_at > ?) AS at FROM (VALUES (0), (1), (2))
    UNION ALL SELECT min(revive_at) FROM jobs WHERE revive_at IS NOT NULL)`;

/** Counts due jobs up to a number that exceeds the room of any gateway. */
const PEEK = `
  SELECT (SELECT count(*) FROM (SELECT 1 FROM jobs WHERE priority IN (0, 1, 2) AND run_at <= ? LIMIT 1000)) AS due, (${NEXT}) AS at`;

/** Process that has taken a job: the column `owner` without the number of the query. */
const RUNNER = "substr(owner, 1, instr(owner, '.') - 1)";

/** Reads which of some jobs a process is running. */
export const RUNNING = `SELECT id FROM jobs WHERE id IN (SELECT value FROM json_each(?)) AND ${RUNNER} = ?`;

/** Reads the processes that have taken jobs and not ended them. */
export const RUNNERS = `SELECT DISTINCT ${RUNNER} AS runner FROM jobs WHERE ended_at IS NULL AND owner IS NOT NULL`;

/** Time after which the end of the process is no fault of a job, in ms. */
const SUSPICIOUS_MS = 60_000;
const free = (operator: "=" | "<>") => `
  UPDATE jobs SET state = 'queued', owner = NULL, attempt = attempt - (started_at < ?),
    run_at = ? + CASE WHEN started_at < ? OR attempt < 4 THEN 0 ELSE min(5000 << (attempt - 4), 3600000) END
  WHERE owner IS NOT NULL AND ${RUNNER} ${operator} ?`;
const FREE_OF_RUNNER = free("=");
const FREE_OF_OTHERS = free("<>");

const OWNED = "WHERE id = ? AND owner = ?";
const REPORT = `UPDATE jobs SET progress = ?, message = ? ${OWNED}`;

/** Returns the statements that let a dead job run again, if one is due. */
export function reviveJob(now: number): Statement[] {
  return [
    { sql: LEAVE_REPLACED, params: [now] },
    { sql: REVIVE, params: [now, now, now] },
  ];
}

/** Returns the query for the time at which the next job is due after a time, in the column `at`. */
export function nextJob(now: number): Statement {
  return { sql: NEXT, params: [now] };
}

/** Like `nextJob`, with the number of jobs that are due in the column `due`. */
export function peekJobs(now: number): Statement {
  return { sql: PEEK, params: [now, now] };
}

/** Returns the statement that takes due jobs, by priority, and returns their rows. `types` lists the types to take or to leave. */
export function takeJobs(
  owner: string,
  now: number,
  types: { only: readonly string[] } | { not: readonly string[] },
  limit: number,
): Statement {
  const isOnly = "only" in types;
  const names = JSON.stringify(isOnly ? types.only : types.not);
  return { sql: isOnly ? TAKE_OF_TYPES : TAKE_OF_OTHERS, params: [owner, now, now, names, limit] };
}

/**
 * Returns the statement that lets jobs run again whose process has ended. `runner` identifies the own process.
 *
 * A job that ended its process soon after it began may do so again. Such attempts count, and from the fourth on the job waits longer and longer,
 * so that the gateway can do its other work.
 */
export function takeOver(runner: string, now: number): Statement {
  return { sql: FREE_OF_OTHERS, params: [now - SUSPICIOUS_MS, now, now - SUSPICIOUS_MS, runner] };
}

/** Like `takeOver`, for the jobs of one process that has ended. */
export function freeJobs(runner: string, now: number): Statement {
  return { ...takeOver(runner, now), sql: FREE_OF_RUNNER, notification: { type: "job.attempt_ended" } };
}

function endAttempt(sql: string, params: Statement["params"]): Statement {
  return { sql, params, expectChanges: 1, notification: { type: "job.attempt_ended" } };
}

/** Returns the statement that ends a job. It fails if the job was cancelled. */
export function endJob(id: string, owner: string, now: number): Statement {
  const sql = `UPDATE jobs SET state = 'done', owner = NULL, progress = 1, error = NULL, ended_at = ? ${OWNED}`;
  return endAttempt(sql, [now, id, owner]);
}

/** Like `endJob`, but removes the job. */
export function removeDoneJob(id: string, owner: string): Statement {
  return endAttempt(`DELETE FROM jobs ${OWNED}`, [id, owner]);
}

/** Returns the statement that lets a job wait for its next attempt. */
export function retryJob(id: string, owner: string, error: string, at: number): Statement {
  return endAttempt(`UPDATE jobs SET state = 'failed', owner = NULL, error = ?, run_at = ? ${OWNED}`, [error, at, id, owner]);
}

/** Returns the statement that lets a job wait until a time, as if the attempt had not begun. If `runJobNow` was called meanwhile, it does not wait. */
export function postponeJob(id: string, owner: string, message: string, at: number): Statement {
  const sql = `UPDATE jobs SET state = 'queued', owner = NULL, message = ?, attempt = attempt - 1,
    run_at = CASE WHEN planned_at > started_at THEN planned_at ELSE ? END ${OWNED}`;
  return endAttempt(sql, [message, at, id, owner]);
}

/** Returns the statement that gives up a job, until a time at which it is tried again, if there is one. */
export function buryJob(id: string, owner: string, error: string, now: number, reviveAt: number | null): Statement {
  return endAttempt(`UPDATE jobs SET state = 'dead', owner = NULL, error = ?, ended_at = ?, revive_at = ? ${OWNED}`, [
    error,
    now,
    reviveAt,
    id,
    owner,
  ]);
}

/** Returns the statement that stores the progress of a job. */
export function reportProgress(id: string, owner: string, progress: number, message: string | null): Statement {
  return { sql: REPORT, params: [progress, message, id, owner] };
}
