import { v7 as uuidv7 } from "uuid";
import type { ErrorCode, RunCause, RunStatus } from "../../../generated/gateway/types.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import { addJob, cancelJob } from "../../core/jobs/add-job.ts";
import type { JobType } from "../../core/jobs/job.ts";
import { type Columns, flag, fromRow, group, json, type Row } from "../../core/storage/columns.ts";
import { type Actor, BY_GATEWAY, journalEntry } from "../../core/storage/journal-entry.ts";
import type { SqlValue, Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { parseInSlices, SMALL_JSON } from "../../core/util/sliced-json.ts";
import { shortened } from "../../core/util/text.ts";
import { hasNothingToReport } from "./answer.ts";
import type { Definition, StoredAutomation, StoredRun } from "./automation.ts";
import { endSteps, forgetAnswers } from "./steps/step-store.ts";

/** Input of the jobs that do the work of runs. */
export interface RunInput {
  readonly runId: string;
  readonly automationId: string;
}

/** Type of the jobs that do the work of runs. Their key is the ID of the run. */
export const RUN_JOB: JobType<RunInput> = "automation.run";

/** Maximum number of runs of an automation that have not ended. */
export const OPEN_RUNS = 100;
/** Number of runs of an automation that are kept. */
const KEPT_RUNS = 1000;

/** A run to be added. */
export interface NewRun {
  readonly id?: string;
  readonly cause: RunCause;
  /** Unix milliseconds. */
  readonly plannedAt: number;
  /** Data for the prompt. */
  readonly input?: Readonly<Record<string, unknown>>;
  /** Equal for all attempts to add the same run; see the table `automation_runs`. */
  readonly delivery?: string | null;
  /** See `StoredRun`. */
  readonly ancestors?: readonly string[];
  /** Whether the run waits for earlier ones even if the automation skips runs that overlap. */
  readonly waits?: boolean;
  readonly isMissed?: boolean;
  /** Whether the run starts although the automation is paused. */
  readonly ignoresPause?: boolean;
  /** The run that this one repeats. See `StoredRun` for the other fields. */
  readonly repeats?: { readonly id: string; readonly retries: number; readonly notBefore: number | null };
}

/** Outcome of a run. */
export type RunEnd = {
  /** In credits; null if it is not known. */
  readonly cost: string | null;
  /** Answer of the agent; null if there is none. */
  readonly answer: string | null;
} & (
  | { readonly status: "succeeded" | "cancelled" }
  | { readonly status: "failed"; readonly error: { readonly code: ErrorCode; readonly message: string } }
);

/** Length up to which the answer of an agent is kept with the run. Its session has all of it. */
const MAX_ANSWER_LENGTH = 500;

const COLUMNS: Columns<StoredRun> = {
  number: "number",
  id: "id",
  automationId: "automation_id",
  status: "status",
  cause: "cause",
  plannedAt: "planned_at",
  definition: json("definition"),
  input: json("input"),
  ancestors: json("ancestors"),
  countedCost: "counted_cost",
  delivery: "delivery",
  retryOf: "retry_of",
  retriedBy: "retried_by",
  retries: "retries",
  keepsInput: flag("keeps_input"),
  notBefore: "not_before",
  heldBy: "held_by",
  ignoresPause: flag("ignores_pause"),
  sessionId: "session_id",
  turnId: "turn_id",
  startedAt: "started_at",
  endedAt: "ended_at",
  cost: "cost",
  error: group({ code: "error_code", message: "error_message" }),
  answer: "answer",
  github: json("github"),
  nothingToReport: flag("nothing_to_report"),
};

/** A definition without its prompts and questions, which are long, and which only a repetition needs after the end of a run. */
const SHORT_DEFINITION = `json_replace(json_remove(definition, '$.prompt'), '$.steps', json((
  SELECT '[' || coalesce(string_agg(json_remove(json_remove(value, '$.prompt'), '$.question'), ','), '') || ']'
  FROM json_each(definition ->> 'steps'))))`;

/** A skipped request does not keep its input, which can be large, and of which strangers can send any number. */
const KEEPS_INPUT = "(status = 'skipped' AND cause <> 'webhook')";

/** A run that ignores a pause does not wait for those that the pause holds. */
const ADD = `
  INSERT INTO automation_runs (id, automation_id, status, cause, planned_at, definition, input, delivery, ancestors, depth, ended_at,
    keeps_input, ignores_pause, retry_of, retries, not_before, held_by)
  SELECT id, automation_id, status, cause, planned_at, CASE status WHEN 'queued' THEN definition ELSE ${SHORT_DEFINITION} END,
    CASE WHEN status = 'queued' OR ${KEEPS_INPUT} THEN input ELSE '{}' END, delivery, ancestors, json_array_length(ancestors),
    CASE status WHEN 'queued' THEN NULL ELSE now END, CAST(${KEEPS_INPUT} AS INTEGER), ?, ?, ?, ?, ?
  FROM (
    SELECT ? AS id, automations.id AS automation_id, ? AS cause, CAST(? AS BIGINT) AS planned_at, ? AS definition, ? AS input,
      ? AS delivery, ? AS ancestors, CAST(? AS BIGINT) AS now,
      CASE
        WHEN ? THEN 'missed'
        WHEN (SELECT count(*) FROM automation_runs
          WHERE automation_id = automations.id AND ended_at IS NULL AND NOT (? AND held_by IS NOT DISTINCT FROM 'pause')) >= ? THEN 'skipped'
        ELSE 'queued'
      END AS status
    FROM automations WHERE automations.id = ?) AS run
  WHERE TRUE ON CONFLICT DO NOTHING`;
const PRUNE = `
  DELETE FROM automation_runs WHERE automation_id = ? AND ended_at IS NOT NULL
    AND number <= (SELECT number FROM automation_runs WHERE automation_id = ? ORDER BY number DESC LIMIT 1 OFFSET ${KEPT_RUNS})`;

/** Returns the number of open runs at which a new one is skipped. */
export function maxOpenRuns({ overlap }: Definition, waits = false): number {
  return overlap === "skip" && !waits ? 1 : OPEN_RUNS;
}

/** Returns the number of open runs that `addRun` counts against `mostOpenRuns`. */
export function runsAhead(open: readonly StoredRun[], ignoresPause: boolean): number {
  return open.filter(({ heldBy }) => !ignoresPause || heldBy !== "pause").length;
}

/**
 * Returns the statements that add a run with its job. They add none if the same planned time or delivery has one already. A run that overlaps
 * with another one is skipped if the automation says so.
 */
export function addRun(automation: StoredAutomation, run: NewRun, now: number, by = BY_GATEWAY): Statement[] {
  const { id: automationId, definition } = automation;
  const { id = uuidv7(), cause, plannedAt, input = {}, delivery = null, ancestors = [], waits = false, isMissed = false, repeats } = run;
  const { id: retryOf = null, retries = 0, notBefore = null } = repeats ?? {};
  const ignoresPause = run.ignoresPause ? 1 : 0;
  // An automatic repetition takes the place of its run, whatever else waits.
  const max = retries > 0 ? Number.MAX_SAFE_INTEGER : maxOpenRuns(definition, waits);
  const params = [
    ...[ignoresPause, retryOf, retries, notBefore, notBefore === null ? null : "overload"],
    ...[id, cause, plannedAt, JSON.stringify(definition), JSON.stringify(input), delivery, JSON.stringify(ancestors), now],
    ...[isMissed ? 1 : 0, ignoresPause, max, automationId],
  ];
  return [
    { sql: ADD, params },
    journalEntry(by, { type: "automation_run.created", subject: `automations/${automationId}`, data: { runId: id, cause } }),
    { sql: PRUNE, params: [automationId, automationId] },
    ...(isMissed ? [] : addRunJob(automation, id)),
  ];
}

/** Returns a run as `addRun` stores it, as far as the answer to a request needs it. */
export function asAdded({ id: automationId, definition }: StoredAutomation, run: NewRun & { id: string }, isSkipped = false): StoredRun {
  const { id, cause, plannedAt, input = {}, delivery = null, ancestors = [], ignoresPause = false, repeats } = run;
  return {
    ...{ number: 0, id, automationId, status: isSkipped ? "skipped" : "queued", cause, plannedAt, definition, input, delivery, ancestors },
    ...{ retryOf: repeats?.id ?? null, retriedBy: null, retries: 0, keepsInput: isSkipped, notBefore: null, heldBy: null, ignoresPause },
    ...{ sessionId: null, turnId: null, startedAt: null, endedAt: isSkipped ? plannedAt : null },
    ...{ cost: null, countedCost: 0, error: null, answer: null, github: null, nothingToReport: false },
  };
}

/** Returns the statements that add the job of a run, unless it has one. */
export function addRunJob({ id: automationId, definition, createdBy }: StoredAutomation, runId: string): Statement[] {
  const lane = definition.overlap === "allow" ? {} : { lane: `automations/${automationId}` };
  return addJob({ type: RUN_JOB, input: { runId, automationId }, dedupeKey: runId, userId: createdBy, ...lane });
}

/** Returns the statement that passes the input and the delivery of a run on to the one that repeats it. It fails if another one does. */
export function handOverRun(id: string, retriedBy: string): Statement {
  const sql = `UPDATE automation_runs SET retried_by = ?, delivery = NULL, keeps_input = 0, input = '{}', definition = ${SHORT_DEFINITION}
    WHERE id = ? AND retried_by IS NULL`;
  return { sql, params: [retriedBy, id], expectChanges: 1 };
}

/** Returns a statement that fails its transaction unless the run has the status (`count` 1), or does not have it (0). */
export function expectRuns(count: 0 | 1, id: string, status: RunStatus): Statement {
  return { sql: "UPDATE automation_runs SET status = status WHERE id = ? AND status = ?", params: [id, status], expectChanges: count };
}

/** Returns the statements that record the start of a queued run. They fail if it is not queued any more, or if a pause holds it. */
export function startRun({ id, automationId }: StoredRun, now: number): Statement[] {
  const sql = `UPDATE automation_runs SET status = 'running', started_at = ?, held_by = NULL WHERE id = ? AND status = 'queued'
    AND (ignores_pause = 1 OR (SELECT state FROM automations WHERE id = automation_id) = 'active')`;
  return [
    { sql, params: [now, id], expectChanges: 1 },
    journalEntry(BY_GATEWAY, { type: "automation_run.started", subject: `automations/${automationId}`, data: { runId: id } }),
  ];
}

/** Returns the statement that replaces the definition of a run. */
export function setRunDefinition(id: string, definition: Definition): Statement {
  return { sql: "UPDATE automation_runs SET definition = ? WHERE id = ?", params: [JSON.stringify(definition), id] };
}

/** Returns the statement that records the session of a run without steps. */
export function setRunSession(id: string, sessionId: string): Statement {
  return { sql: "UPDATE automation_runs SET session_id = ? WHERE id = ?", params: [sessionId, id] };
}

/** Returns the `assignment` of the turn of a run without steps. */
export function assignRunTurn(id: string): Statement {
  return { sql: "UPDATE automation_runs SET session_id = ?, turn_id = ? WHERE id = ?", params: [id] };
}

/** Returns the statements that let a run wait for the decision of a person. */
export function suspendRun({ id, automationId }: StoredRun): Statement[] {
  return [
    { sql: "UPDATE automation_runs SET status = 'waiting' WHERE id = ? AND status = 'running'", params: [id] },
    journalEntry(BY_GATEWAY, { type: "automation_run.waiting", subject: `automations/${automationId}`, data: { runId: id } }),
  ];
}

/** Returns the statement that lets a run continue once nothing in it waits for a decision. */
export function resumeRun(id: string): Statement {
  const sql = `UPDATE automation_runs SET status = 'running' WHERE id = ? AND status = 'waiting'
    AND NOT EXISTS (SELECT 1 FROM automation_steps WHERE run_id = automation_runs.id AND status = 'waiting')`;
  return { sql, params: [id] };
}

/**
 * Returns the statements that record the end of a run and of its steps. The first one changes no row if the run has ended already. A run
 * that has not succeeded keeps what its repetition needs.
 */
export function endRun(
  { id, automationId }: Pick<StoredRun, "id" | "automationId">,
  end: RunEnd,
  now: number,
  by: Actor = BY_GATEWAY,
): Statement[] {
  const { status, cost, answer } = end;
  const sql = `UPDATE automation_runs SET status = ?, ended_at = ?, cost = ?, error_code = ?, error_message = ?, answer = ?, nothing_to_report = ?,
    held_by = NULL, keeps_input = ? WHERE id = ? AND ended_at IS NULL`;
  const forget = {
    sql: `UPDATE automation_runs SET definition = ${SHORT_DEFINITION}, input = '{}' WHERE id = ? AND keeps_input = 0`,
    params: [id],
  };
  const subject = `automations/${automationId}`;
  const error = status === "failed" ? end.error : null;
  const kept = answer === null || answer.trim() === "" ? null : shortened(answer.trim(), MAX_ANSWER_LENGTH);
  const isQuiet = answer !== null && hasNothingToReport(answer) ? 1 : 0;
  const entry =
    error === null
      ? ({ type: `automation_run.${status as "succeeded" | "cancelled"}`, subject, data: { runId: id } } as const)
      : ({ type: "automation_run.failed", subject, data: { runId: id, code: error.code } } as const);
  return [
    { sql, params: [status, now, cost, error?.code ?? null, error?.message ?? null, kept, isQuiet, status === "succeeded" ? 0 : 1, id] },
    journalEntry(by, entry),
    endSteps(id, now),
    ...(status === "succeeded" ? [forget, forgetAnswers(id)] : []),
  ];
}

/** Returns the statements that cancel a run. Its job stops the turn. */
export function cancelRun(run: StoredRun, now: number, by: Actor): Statement[] {
  return [...endRun(run, { status: "cancelled", cost: null, answer: null }, now, by), cancelJob({ type: RUN_JOB, dedupeKey: run.id })];
}

/** Turns of runs that have ended without success: those of single runs, and those of the steps of workflows. */
const ENDED_TURNS = `
  SELECT turn_id AS "turnId" FROM automation_runs WHERE status IN ('cancelled', 'failed') AND turn_id IN (SELECT value FROM json_each(?))
  UNION ALL
  SELECT automation_steps.turn_id FROM automation_steps JOIN automation_runs ON automation_runs.id = run_id
  WHERE automation_runs.status IN ('cancelled', 'failed') AND automation_steps.turn_id IN (SELECT value FROM json_each(?))`;

const OPEN_TURNS = `
  SELECT turns.session_id AS "sessionId", turns.turn_id AS "turnId", created_by AS "userId"
  FROM (
    SELECT id, session_id, turn_id FROM automation_runs WHERE id = ?
    UNION ALL SELECT run_id, session_id, turn_id FROM automation_steps WHERE run_id = ? AND status = 'cancelled') AS turns
  JOIN automation_runs USING (id) JOIN automations ON automations.id = automation_id
  WHERE turns.turn_id IS NOT NULL`;

/** Lists the turns that a cancelled run and its steps have started. */
export function turnsOfCancelledRun(
  storage: Pick<Storage, "query">,
  tenantId: string,
  id: string,
): Promise<Record<"sessionId" | "turnId" | "userId", string>[]> {
  return storage.query({ kind: "registry", tenantId }, OPEN_TURNS, [id, id]);
}

/** Reads and changes the runs of automations. */
export class RunStore {
  readonly #storage: Pick<Storage, "query" | "transact">;

  constructor(storage: Pick<Storage, "query" | "transact">) {
    this.#storage = storage;
  }

  async read(tenantId: string, id: string): Promise<StoredRun | null> {
    const [run] = await this.#query(tenantId, "SELECT * FROM automation_runs WHERE id = ?", [id]);
    return run ?? null;
  }

  /** Returns the latest run for a delivery of a webhook; null if it has started none. */
  async ofDelivery(tenantId: string, automationId: string, delivery: string): Promise<StoredRun | null> {
    const sql = "SELECT * FROM automation_runs WHERE automation_id = ? AND delivery = ?";
    const [run] = await this.#query(tenantId, sql, [automationId, delivery]);
    return run ?? null;
  }

  /** Returns the messages of the latest failed runs of an automation, newest first. */
  async failures(tenantId: string, automationId: string, limit: number): Promise<string[]> {
    const sql =
      "SELECT error_message AS message FROM automation_runs WHERE automation_id = ? AND status = 'failed' ORDER BY number DESC LIMIT ?";
    const rows = await this.#storage.query<{ message: string }>({ kind: "registry", tenantId }, sql, [automationId, limit]);
    return rows.map(({ message }) => message);
  }

  /** Lists the runs of an automation, newest first. @param before `number` of the last run of the previous page */
  list(tenantId: string, automationId: string, before: number, limit: number): Promise<StoredRun[]> {
    const sql = "SELECT * FROM automation_runs WHERE automation_id = ? AND number < ? ORDER BY number DESC LIMIT ?";
    return this.#query(tenantId, sql, [automationId, before, limit]);
  }

  /** Returns the latest run of each automation, by the ID of the automation. */
  async latest(tenantId: string, automationIds: readonly string[]): Promise<Map<string, StoredRun>> {
    const sql = `SELECT * FROM automation_runs WHERE number IN (
      SELECT DISTINCT (SELECT max(number) FROM automation_runs WHERE automation_id = value) FROM json_each(?))`;
    const runs = await this.#query(tenantId, sql, [JSON.stringify(automationIds)]);
    return new Map(runs.map((run) => [run.automationId, run]));
  }

  /** Returns those of some turns whose runs were cancelled or have failed. */
  async ofEndedRuns(tenantId: string, turnIds: readonly string[]): Promise<Set<string>> {
    const registry = { kind: "registry", tenantId } as const;
    const turns = await this.#storage.query<{ turnId: string }>(registry, ENDED_TURNS, [JSON.stringify(turnIds), JSON.stringify(turnIds)]);
    return new Set(turns.map(({ turnId }) => turnId));
  }

  /** Lists the runs that have not ended, of one automation or of all automations of a user. */
  open(tenantId: string, of: { automationId: string } | { userId: string }): Promise<StoredRun[]> {
    const [condition, value] =
      "userId" in of
        ? ["automation_id IN (SELECT id FROM automations WHERE created_by = ?)", of.userId]
        : ["automation_id = ?", of.automationId];
    return this.#query(tenantId, `SELECT * FROM automation_runs WHERE ended_at IS NULL AND ${condition} ORDER BY number`, [value]);
  }

  async #query(tenantId: string, sql: string, params: readonly SqlValue[]): Promise<StoredRun[]> {
    const runs: StoredRun[] = [];
    for (const row of await this.#storage.query<Row>({ kind: "registry", tenantId }, sql, params)) runs.push(await runOf(row));
    return runs;
  }
}

/** Converts a row. Its input can be the large body of a webhook, which is parsed in slices. */
async function runOf(row: Row): Promise<StoredRun> {
  const text = String(row["input"]);
  if (text.length <= SMALL_JSON) return fromRow(COLUMNS, row);
  const input = await parseInSlices(text, { values: Number.POSITIVE_INFINITY, depth: Number.POSITIVE_INFINITY, parse: parseExact });
  if ("problem" in input) throw new Error("The input of a run is not valid JSON.");
  return { ...fromRow(COLUMNS, { ...row, input: "{}" }), input: input.value as StoredRun["input"] };
}
