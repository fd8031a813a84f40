import type { AutomationStep } from "../../../../generated/gateway/types.ts";
import { type Columns, fromRows, group } from "../../../core/storage/columns.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import type { StoredStep } from "./stored-step.ts";

declare module "../../../core/storage/change-notifications.ts" {
  interface ChangeNotifications {
    "automation_step.decided": { runId: string };
  }
}

/** Outcome of the work of an agent. */
export interface StepEnd {
  readonly status: "succeeded" | "failed" | "cancelled";
  readonly answer: string | null;
  readonly cost: string | null;
  readonly error: StoredStep["error"];
}

const COLUMNS: Columns<StoredStep> = {
  place: "place",
  name: "name",
  status: "status",
  sessionId: "session_id",
  turnId: "turn_id",
  answer: "answer",
  question: "question",
  comment: "comment",
  decidedBy: "decided_by",
  decideUntil: "decide_until",
  startedAt: "started_at",
  endedAt: "ended_at",
  cost: "cost",
  error: group({ code: "error_code", message: "error_message" }),
};

/** Reads the steps of runs. */
export class StepStore {
  readonly #storage: Pick<Storage, "query">;

  constructor(storage: Pick<Storage, "query">) {
    this.#storage = storage;
  }

  /** Lists the steps of a run in their order. Empty for runs without steps, and before the run has started. */
  async list(tenantId: string, runId: string): Promise<StoredStep[]> {
    const sql = "SELECT * FROM automation_steps WHERE run_id = ? ORDER BY place";
    return fromRows(COLUMNS, await this.#storage.query({ kind: "registry", tenantId }, sql, [runId]));
  }
}

/** Returns the statements that add the steps of a run, unless it has them. */
export function addSteps(runId: string, steps: readonly AutomationStep[]): Statement[] {
  const sql = "INSERT OR IGNORE INTO automation_steps (run_id, place, name) VALUES (?, ?, ?)";
  return steps.map(({ name }, place) => ({ sql, params: [runId, place, name] }));
}

/** Returns the statement that records that an agent begins to work. */
export function startStep(runId: string, place: number, now: number): Statement {
  const sql = "UPDATE automation_steps SET status = 'running', started_at = ? WHERE run_id = ? AND place = ? AND status = 'pending'";
  return { sql, params: [now, runId, place] };
}

/** Returns the statement that records the session of an agent. */
export function assignSession(runId: string, place: number, sessionId: string): Statement {
  const sql = "UPDATE automation_steps SET session_id = ?, turn_id = NULL WHERE run_id = ? AND place = ?";
  return { sql, params: [sessionId, runId, place] };
}

/** Returns the `assignment` of the turn of an agent. */
export function assignTurn(runId: string, place: number): Statement {
  return { sql: "UPDATE automation_steps SET session_id = ?, turn_id = ? WHERE run_id = ? AND place = ?", params: [runId, place] };
}

/** Returns the statement that records what an agent has done. */
export function endStep(runId: string, place: number, { status, answer, cost, error }: StepEnd, now: number): Statement {
  const sql = `UPDATE automation_steps SET status = ?, answer = ?, cost = ?, error_code = ?, error_message = ?, ended_at = ?
    WHERE run_id = ? AND place = ? AND status = 'running'`;
  return { sql, params: [status, answer, cost, error?.code ?? null, error?.message ?? null, now, runId, place] };
}

/** Returns the statement that lets a step wait for a decision. */
export function askStep(runId: string, place: number, question: string, until: number, now: number): Statement {
  const sql = `UPDATE automation_steps SET status = 'waiting', question = ?, decide_until = ?, started_at = ?
    WHERE run_id = ? AND place = ? AND status = 'pending'`;
  return { sql, params: [question, until, now, runId, place] };
}

/** Decision about a step. Nobody has made it if the time is over. */
export interface Decision {
  readonly approved: boolean;
  readonly comment: string | null;
  readonly userId: string | null;
}

const DECIDE = `UPDATE automation_steps SET status = ?, comment = ?, decided_by = ?, ended_at = ?
  WHERE run_id = ? AND place = ? AND status = 'waiting'`;

/** Returns the statement that records a decision. It changes no row if the step does not wait for one. */
export function decideStep(runId: string, place: number, { approved, comment, userId }: Decision, now: number): Statement {
  const params = [approved ? "succeeded" : "rejected", comment, userId, now, runId, place];
  return { sql: DECIDE, params, notification: { type: "automation_step.decided", runId } };
}

/** Returns the statement that skips a step. */
export function skipStep(runId: string, place: number): Statement {
  return {
    sql: "UPDATE automation_steps SET status = 'skipped' WHERE run_id = ? AND place = ? AND status = 'pending'",
    params: [runId, place],
  };
}

/** Returns the statement that ends the steps of a run that has ended. */
export function endSteps(runId: string, now: number): Statement {
  const sql = `UPDATE automation_steps SET
      status = CASE status WHEN 'pending' THEN 'skipped' WHEN 'running' THEN 'cancelled' WHEN 'waiting' THEN 'cancelled' ELSE status END,
      ended_at = CASE WHEN status IN ('running', 'waiting') THEN ? ELSE ended_at END
    WHERE run_id = ?`;
  return { sql, params: [now, runId] };
}

/** Returns the statement that removes the answers of a run that nothing will repeat. They stay in the sessions of the agents. */
export function forgetAnswers(runId: string): Statement {
  return { sql: "UPDATE automation_steps SET answer = NULL WHERE run_id = ?", params: [runId] };
}

/** Returns the statement that gives a run the result of a step of an earlier run, without its cost and time, if the step has succeeded. */
export function copyStep(from: { runId: string; name: string }, runId: string, place: number): Statement {
  const sql = `INSERT INTO automation_steps (run_id, place, name, status, session_id, answer, question, comment, decided_by)
    SELECT ?, ?, name, status, session_id, answer, question, comment, decided_by
    FROM automation_steps WHERE run_id = ? AND name = ? AND status = 'succeeded'`;
  return { sql, params: [runId, place, from.runId, from.name] };
}

/** Returns the statement that removes the steps of a run, except those in some places. */
export function keepSteps(runId: string, places: readonly number[]): Statement {
  const sql = "DELETE FROM automation_steps WHERE run_id = ? AND place NOT IN (SELECT CAST(value AS BIGINT) FROM json_each(?))";
  return { sql, params: [runId, JSON.stringify(places)] };
}
