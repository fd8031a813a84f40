import type { SqlValue, Statement } from "../storage/requests.ts";
import type { Storage } from "../storage/storage.ts";
import type { Job, JobDefinition } from "./job.ts";
import { MAX_ATTEMPTS } from "./retries.ts";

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

/** A row of the table `jobs`, with what decides whether a person may run it again. */
export interface JobRow {
  number: number;
  id: string;
  type: string;
  state: "queued" | "running" | "done" | "failed" | "dead" | "cancelled";
  priority: number;
  planned_at: number;
  run_at: number | null;
  lane: string | null;
  input: string;
  user_id: string | null;
  attempt: number;
  revivals: number;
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

/** A job that was taken to be run. */
export type TakenJob = Pick<
  JobRow,
  "id" | "type" | "input" | "attempt" | "revivals" | "lane" | "user_id" | "planned_at" | "priority" | "number"
>;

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
    run_at = CASE WHEN EXISTS (SELECT 1 FROM jobs AS other WHERE other.lane = jobs.lane AND other.ended_at IS NULL)
      THEN NULL ELSE CAST(? AS BIGINT) END
  WHERE number = (SELECT number FROM jobs WHERE revive_at <= ? ORDER BY revive_at, number LIMIT 1)`;

/** `IS TRUE` keeps PostgreSQL from reading all due jobs once for each type. */
const TAKE = `
  UPDATE jobs SET state = 'running', owner = ?, attempt = attempt + 1, run_at = NULL, started_at = ?, progress = 0, message = NULL
  WHERE number IN (
    SELECT number FROM jobs WHERE priority IN (0, 1, 2) AND run_at <= ? AND (type IN (SELECT value FROM json_each(?))) IS TRUE
    ORDER BY priority, run_at, number LIMIT ?)
  RETURNING id, type, input, attempt, revivals, lane, user_id, planned_at, priority, number`;

/** Reads the types of the jobs that wait for a time. */
export const PLANNED_TYPES = "SELECT DISTINCT type FROM jobs WHERE priority IN (0, 1, 2) AND run_at IS NOT NULL";

const NEXT = `
  SELECT min(at) AS at FROM (
    SELECT (SELECT min(run_at) FROM jobs WHERE priority = column1 AND run_at > ?) AS at FROM (VALUES (0), (1), (2)) AS priorities
    UNION ALL SELECT min(revive_at) FROM jobs WHERE revive_at IS NOT NULL) AS times`;

/** Counts due jobs up to a number that exceeds the room of any gateway. */
const PEEK = `
  SELECT (SELECT count(*) FROM (SELECT 1 FROM jobs WHERE priority IN (0, 1, 2) AND run_at <= ? LIMIT 1000) AS due_jobs) AS due,
    (${NEXT}) AS at`;

/** Process that has taken a job: the column `owner` without the number of the query. */
const RUNNER = "substr(owner, 1, instr(owner || '.', '.') - 1)";

/** Reads which of some jobs a process is running. */
export const RUNNING = `SELECT id FROM jobs WHERE id IN (SELECT value FROM json_each(?)) AND ${RUNNER} = ?`;

/** Reads the processes that have taken jobs and not ended them. */
export const RUNNERS = `SELECT DISTINCT ${RUNNER} AS runner FROM jobs WHERE ended_at IS NULL AND owner IS NOT NULL`;

/** Finds the jobs that wait for a time. One that waits for its lane follows one of these, or a running one. */
export const PLANNED = "SELECT 1 FROM jobs WHERE run_at IS NOT NULL UNION ALL SELECT 1 FROM jobs WHERE revive_at IS NOT NULL";

/** Time after which an exit of the process is not blamed on a job, in ms. */
const SUSPICIOUS_MS = 60_000;
const free = (operator: "=" | "<>") => `
  UPDATE jobs SET state = 'queued', owner = NULL, attempt = attempt - CAST(started_at < ? AS INTEGER),
    run_at = ? + CASE WHEN started_at < ? OR attempt < 4 THEN 0 ELSE min(5000 << CAST(min(attempt - 4, 10) AS INTEGER), 3600000) END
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

/** Returns the statement that takes due jobs of some types, by priority, and returns their rows. */
export function takeJobs(owner: string, now: number, types: readonly string[], limit: number): Statement {
  return { sql: TAKE, params: [owner, now, now, JSON.stringify(types), limit] };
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

const OTHER_IN_LANE =
  "EXISTS (SELECT 1 FROM jobs AS other WHERE other.lane = jobs.lane AND other.ended_at IS NULL AND other.number <> jobs.number)";
const OTHER_WITH_KEY = `EXISTS (
  SELECT 1 FROM jobs AS other
  WHERE other.type = jobs.type AND other.dedupe_key = jobs.dedupe_key AND other.ended_at IS NULL AND other.number <> jobs.number)`;

const READ_JOB = `SELECT *, ${OTHER_IN_LANE} AS is_blocked, ${OTHER_WITH_KEY} AS is_replaced FROM jobs WHERE id = ?`;

/** The job is as it was read. */
const UNCHANGED = "WHERE id = ? AND state = ? AND attempt = ?";

const CANCEL = `UPDATE jobs SET state = 'cancelled', ended_at = ?, run_at = NULL, revive_at = NULL, owner = NULL ${UNCHANGED}`;

const RUN_WAITING = `UPDATE jobs SET attempt = 0, planned_at = ?,
  run_at = CASE WHEN run_at IS NULL THEN NULL ELSE CAST(? AS BIGINT) END ${UNCHANGED}`;

const RUN_ENDED = `
  UPDATE jobs SET state = 'queued', attempt = 0, revivals = 0, revive_at = NULL, ended_at = NULL, progress = 0, message = NULL,
    planned_at = ?, run_at = CASE WHEN ${OTHER_IN_LANE} THEN NULL ELSE CAST(? AS BIGINT) END ${UNCHANGED}`;

/** Condition that allows the index of jobs that were given up. */
const GIVEN_UP = "state IN ('dead', 'cancelled')";

const DEAD = `WHERE ${GIVEN_UP} AND state = 'dead' AND type = ? AND (? IS NULL OR user_id = ?)`;
const RUN_DEAD = `UPDATE jobs SET revive_at = ?, revivals = 0, attempt = 0 ${DEAD}`;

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

/** Returns the statement that removes some of the jobs that ended before a time. */
export function removeJobsEndedBefore(time: number, limit: number): Statement {
  return {
    sql: "DELETE FROM jobs WHERE number IN (SELECT number FROM jobs WHERE ended_at < ? ORDER BY ended_at LIMIT ?)",
    params: [time, limit],
  };
}

type Reader = Pick<Storage, "query">;

export async function readJob(storage: Reader, tenantId: string, id: string): Promise<JobRow | undefined> {
  return (await storage.query<JobRow>({ kind: "registry", tenantId }, READ_JOB, [id]))[0];
}

/** Conditions for a page of jobs. */
export interface JobQuery {
  /** `number` of the last job of the previous page. */
  readonly before: number;
  readonly state: string | undefined;
  readonly type: string | undefined;
  /** Null for the jobs of all users. */
  readonly userId: string | null;
  readonly limit: number;
}

/** Lists jobs, newest first. The rows lack `is_blocked` and `is_replaced`. */
export function listJobs(storage: Reader, tenantId: string, { before, state, type, userId, limit }: JobQuery): Promise<JobRow[]> {
  const conditions: [condition: string, ...SqlValue[]][] = [["number < ?", before]];
  if (state !== undefined) conditions.push([state === "dead" || state === "cancelled" ? `${GIVEN_UP} AND state = ?` : "state = ?", state]);
  if (type !== undefined) conditions.push(["type = ?", type]);
  if (userId !== null) conditions.push(["user_id = ?", userId]);
  const sql = `SELECT * FROM jobs WHERE ${conditions.map(([condition]) => condition).join(" AND ")} ORDER BY number DESC LIMIT ?`;
  return storage.query({ kind: "registry", tenantId }, sql, [...conditions.flatMap(([, ...params]) => params), limit]);
}

/** Counts the jobs that `runDead` changes. */
export async function countDead(storage: Reader, tenantId: string, type: string, userId: string | null): Promise<number> {
  const sql = `SELECT count(*) AS count FROM jobs ${DEAD}`;
  return (await storage.query<{ count: number }>({ kind: "registry", tenantId }, sql, [type, userId, userId]))[0]?.count ?? 0;
}
