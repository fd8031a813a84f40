import { v7 as uuidv7 } from "uuid";
import type { Statement } from "../storage/requests.ts";
import type { JobType } from "./job.ts";

/** Priorities of jobs. Of those that are due, the more urgent ones run first. */
export const PRIORITIES = ["high", "normal", "low"] as const;

export type JobPriority = (typeof PRIORITIES)[number];

/** A job to be added. */
export interface JobDraft<Input> {
  readonly type: JobType<Input>;
  /** A JSON value. Put no secrets in it. */
  readonly input: Input;
  /** A new UUID by default. */
  readonly id?: string;
  /** Earliest start in Unix milliseconds; now by default. */
  readonly runAt?: number;
  readonly priority?: JobPriority;
  /** Nothing is added while another job of the type with this key has not ended. */
  readonly dedupeKey?: string;
  /** Jobs of a lane run one after the other, in the order in which they were added. */
  readonly lane?: string;
  /** User on whose behalf the job runs, and who is notified if it fails permanently. */
  readonly userId?: string;
}

const ADD = `
  INSERT INTO jobs (id, type, priority, planned_at, run_at, lane, dedupe_key, input, user_id, created_at)
  VALUES (?, ?, ?, ?, CASE WHEN EXISTS (SELECT 1 FROM jobs WHERE lane = ? AND ended_at IS NULL) THEN NULL ELSE CAST(? AS BIGINT) END, ?, ?, ?, ?, ?)
  ON CONFLICT DO NOTHING`;

const CANCEL = `
  UPDATE jobs SET state = 'cancelled', ended_at = ?, run_at = NULL, owner = NULL
  WHERE type = ? AND dedupe_key = ? AND ended_at IS NULL`;

const RUN_NOW = `
  UPDATE jobs SET planned_at = max(?, coalesce(started_at + 1, 0)), run_at = CASE WHEN run_at IS NULL THEN NULL ELSE CAST(? AS BIGINT) END
  WHERE type = ? AND dedupe_key BETWEEN ? AND ? AND ended_at IS NULL`;

/**
 * Returns the statements that add a job. Put them into the transaction of the change that the job follows from, in the registry of its
 * tenant. The job starts by itself.
 */
export function addJob<Input>(draft: JobDraft<Input>): Statement[] {
  const { type, input, id = uuidv7(), priority = "normal", dedupeKey = null, lane = null, userId = null } = draft;
  const now = Date.now();
  const runAt = Math.round(draft.runAt ?? now);
  const params = [id, type, PRIORITIES.indexOf(priority), runAt, lane, runAt, lane, dedupeKey, JSON.stringify(input), userId, now];
  return [{ sql: ADD, params, notification: { type: "job.added", runAt } }];
}

/** Returns the statement that cancels the open job of a type with a key, if there is one. If it is running, it is aborted. */
export function cancelJob({ type, dedupeKey }: { type: string; dedupeKey: string }): Statement {
  return { sql: CANCEL, params: [Date.now(), type, dedupeKey], notification: { type: "job.cancelled" } };
}

/** Returns the statement that removes the open job of a type with a key, unless it is running. */
export function removeWaitingJob({ type, dedupeKey }: { type: string; dedupeKey: string }): Statement {
  return { sql: "DELETE FROM jobs WHERE type = ? AND dedupe_key = ? AND ended_at IS NULL AND owner IS NULL", params: [type, dedupeKey] };
}

/**
 * Returns the statement that lets the waiting job of a type with a key run now. If it is running, and then throws `LaterError`, it runs
 * again at once. In a lane, it still comes after the earlier jobs.
 */
export function runJobNow({ type, dedupeKey }: { type: string; dedupeKey: string }): Statement {
  return runNow(type, dedupeKey, dedupeKey);
}

/** Like `runJobNow`, for all jobs of a type whose keys begin with a text. */
export function runJobsNow({ type, keyPrefix }: { type: string; keyPrefix: string }): Statement {
  return runNow(type, keyPrefix, `${keyPrefix}\u{10ffff}`);
}

function runNow(type: string, firstKey: string, lastKey: string): Statement {
  const now = Date.now();
  return { sql: RUN_NOW, params: [now, now, type, firstKey, lastKey], notification: { type: "job.due" } };
}
