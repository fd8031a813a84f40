import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type { Attachment } from "../../../generated/gateway/types.ts";
import { addJob, cancelJob } from "../../core/jobs/add-job.ts";
import type { Person } from "../../core/request/membership.ts";
import { retryOnConflict } from "../../core/request/resource.ts";
import { type Columns, fromRows, json, toSql } from "../../core/storage/columns.ts";
import { BY_GATEWAY, eventEntry } from "../../core/storage/journal-entry.ts";
import type { SqlValue, Statement } from "../../core/storage/requests.ts";
import { IS_VISIBLE } from "../../core/storage/session-visibility.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { ANNOUNCE_JOB, ATTEMPT_JOB, TEST_JOB } from "./job-types.ts";
import { comparisonState, isOpen, planRuns } from "./progress.ts";
import type { ComparisonKey, Progress, StoredComparison } from "./stored-comparison.ts";

type Numbered = StoredComparison & { readonly number: number };

/** Returns further statements of the transaction that stores a comparison. */
type AlsoStore = (changed: StoredComparison) => readonly Statement[] | Promise<readonly Statement[]>;

const FIELDS: Columns<StoredComparison> = {
  id: "id",
  sessionId: "session_id",
  state: "state",
  task: json("task"),
  progress: json("progress"),
  createdBy: "created_by",
  createdAt: "created_at",
  updatedAt: "updated_at",
  version: "version",
};
const COLUMNS: Columns<Numbered> = { ...FIELDS, number: "number" };
const NAMES = "number, id, session_id, state, task, progress, created_by, created_at, updated_at, version";

/** Length of the output that a comparison shows for each run, in characters. */
export const TAIL_LENGTH = 2000;

/** Stores comparisons. Each change is committed together with the jobs that follow from it. */
export class ComparisonStore {
  readonly #storage: Pick<Storage, "query" | "transact">;
  readonly #now: () => number;
  /** Spares the jobs of one gateway their conflicts. */
  readonly #changes = new SerialQueue();

  constructor(storage: Pick<Storage, "query" | "transact">, now: () => number) {
    this.#storage = storage;
    this.#now = now;
  }

  async read({ tenantId, comparisonId }: ComparisonKey): Promise<StoredComparison | null> {
    return (await this.#query(tenantId, `SELECT ${NAMES} FROM comparisons WHERE id = ?`, [comparisonId]))[0] ?? null;
  }

  async exists({ tenantId, comparisonId }: ComparisonKey): Promise<boolean> {
    return (await this.#storage.query({ kind: "registry", tenantId }, "SELECT 1 FROM comparisons WHERE id = ?", [comparisonId])).length > 0;
  }

  /** Lists the comparisons whose session a person sees, newest first. The caller checks access to that of an attempt. */
  async list(
    { tenantId, userId }: Person,
    { sessionId, state }: { readonly sessionId?: string | undefined; readonly state?: string | undefined },
    before: number,
    limit: number,
  ): Promise<Numbered[]> {
    const select = (condition: string, values: SqlValue[]) =>
      this.#query(
        tenantId,
        // @reads sessions: a page must not have gaps where sessions are private.
        `SELECT ${NAMES} FROM comparisons WHERE ${condition} AND number < ?
          AND (SELECT ${IS_VISIBLE} FROM sessions WHERE sessions.id = session_id) ORDER BY number DESC LIMIT ?`,
        [...values, before, userId, userId, limit],
      );
    if (sessionId === undefined) return state === undefined ? select("TRUE", []) : select("state = ?", [state]);
    const own = await select("session_id = ? AND state = coalesce(?, state)", [sessionId, state ?? null]);
    const parent = await this.#ofAttempt(tenantId, sessionId);
    const isListed = parent !== null && parent.number < before && parent.state === (state ?? parent.state);
    // The comparison that has created a session is older than those that begin from it.
    return isListed ? [...own, parent] : own;
  }

  /** Returns the session of the attempt that was kept in the newest decided comparison of a session; undefined if there is none. */
  async keptAttemptOf(tenantId: string, sessionId: string): Promise<string | undefined> {
    const all = await this.#query(tenantId, `SELECT ${NAMES} FROM comparisons WHERE session_id = ? ORDER BY number DESC`, [sessionId]);
    return all.find(({ state }) => state === "kept")?.progress.keptSessionId ?? undefined;
  }

  /** Returns the comparison in which a session is an attempt; null if there is none. */
  async #ofAttempt(tenantId: string, sessionId: string): Promise<Numbered | null> {
    const sql = `SELECT ${NAMES} FROM comparisons WHERE id = (SELECT comparison_id FROM comparison_attempts WHERE session_id = ?)`;
    return (await this.#query(tenantId, sql, [sessionId]))[0] ?? null;
  }

  async attachments({ tenantId, comparisonId }: ComparisonKey): Promise<Attachment[]> {
    const sql = "SELECT attachments FROM comparisons WHERE id = ?";
    const [row] = await this.#storage.query<{ attachments: string | null }>({ kind: "registry", tenantId }, sql, [comparisonId]);
    return JSON.parse(row?.attachments ?? "[]") as Attachment[];
  }

  /** Returns the end of each output by the ID of its run. It has one character more than `TAIL_LENGTH` if the output is longer. */
  async tails({ tenantId, comparisonId }: ComparisonKey): Promise<Map<string, string>> {
    const sql = "SELECT run_id, tail FROM comparison_outputs WHERE comparison_id = ?";
    const rows = await this.#storage.query<{ run_id: string; tail: string }>({ kind: "registry", tenantId }, sql, [comparisonId]);
    return new Map(rows.map((row) => [row.run_id, row.tail]));
  }

  async output({ tenantId, comparisonId }: ComparisonKey, runId: string): Promise<string> {
    const sql = "SELECT output FROM comparison_outputs WHERE comparison_id = ? AND run_id = ?";
    return (await this.#storage.query<{ output: string }>({ kind: "registry", tenantId }, sql, [comparisonId, runId]))[0]?.output ?? "";
  }

  async insert(
    tenantId: string,
    comparison: StoredComparison,
    attachments: readonly Attachment[],
    also: readonly Statement[],
  ): Promise<void> {
    const { names, placeholders, values } = toSql(FIELDS, comparison);
    const sql = `INSERT INTO comparisons (${names}, attachments) VALUES (${placeholders}, ?)`;
    const insert = { sql, params: [...values, JSON.stringify(attachments)] };
    await this.#storage.transact({ kind: "registry", tenantId }, [
      insert,
      ...also,
      ...consequences({ attempts: [], runs: [] }, comparison),
    ]);
  }

  /**
   * Changes the progress of a comparison. Stores nothing if it stays the same.
   *
   * @param edit changes a copy. It runs again if another gateway came first
   * @returns null if the comparison was deleted with its session
   */
  change(key: ComparisonKey, edit: (progress: Progress) => void, also: AlsoStore = () => []): Promise<StoredComparison | null> {
    const change = async () => {
      const before = await this.read(key);
      if (before === null) return null;
      const progress = structuredClone(before.progress);
      edit(progress);
      planRuns(progress, randomUUID);
      if (isDeepStrictEqual(progress, before.progress)) return before;
      const changed = { progress, state: comparisonState(progress), updatedAt: this.#now(), version: before.version + 1 };
      const after = { ...before, ...changed };
      const { assignments, values } = toSql(FIELDS, changed);
      const sql = `UPDATE comparisons SET ${assignments} WHERE id = ? AND version = ?`;
      const isNowReady = after.state === "ready" && before.state !== "ready";
      await this.#storage.transact({ kind: "registry", tenantId: key.tenantId }, [
        { sql, params: [...values, before.id, before.version], expectChanges: 1 },
        ...(await also(after)),
        ...(isNowReady ? [eventEntry(BY_GATEWAY, { type: "comparison.ready", ...aboutComparison(after) })] : []),
        ...consequences(before.progress, after),
      ]);
      return after;
    };
    return this.#changes.run(key.comparisonId, () => retryOnConflict(change));
  }

  async #query(tenantId: string, sql: string, params: SqlValue[]): Promise<Numbered[]> {
    return fromRows(COLUMNS, await this.#storage.query({ kind: "registry", tenantId }, sql, params));
  }
}

/** Returns the common fields of journal entries. The subject is the session, so that they are as private as it is. */
export function aboutComparison({ id, sessionId }: StoredComparison) {
  return { subject: `sessions/${sessionId}`, data: { comparisonId: id } };
}

export function storeOutput(comparisonId: string, runId: string, output: string): Statement {
  const sql = "INSERT INTO comparison_outputs (comparison_id, run_id, tail, output) VALUES (?, ?, ?, ?)";
  // PostgreSQL cannot store NUL.
  const text = output.replaceAll("\0", "\ufffd");
  return { sql, params: [comparisonId, runId, text.slice(-TAIL_LENGTH - 1).toWellFormed(), text] };
}

/** Returns the statements that bring jobs, outputs and the index of attempts in line with a comparison. */
function consequences(before: Pick<Progress, "attempts" | "runs">, { id: comparisonId, progress }: StoredComparison): Statement[] {
  const statements = addJob({ type: ANNOUNCE_JOB, input: { comparisonId }, lane: `comparisons/${comparisonId}` });
  for (const { index, sessionId, step } of progress.attempts) {
    const earlier = before.attempts.find((attempt) => attempt.index === index);
    if (earlier?.sessionId !== sessionId) {
      statements.push({
        sql: "INSERT INTO comparison_attempts (session_id, comparison_id) VALUES (?, ?)",
        params: [sessionId, comparisonId],
      });
    }
    if (step !== null && step.round !== earlier?.step?.round) {
      statements.push(...addJob({ type: ATTEMPT_JOB, input: { comparisonId, index, round: step.round } }));
    }
  }
  for (const { id: runId } of progress.runs.filter(isOpen)) {
    if (!before.runs.some(({ id }) => id === runId))
      statements.push(...addJob({ type: TEST_JOB, input: { comparisonId, runId }, dedupeKey: runId }));
  }
  for (const run of before.runs) {
    const status = progress.runs.find(({ id }) => id === run.id)?.status;
    if (isOpen(run) && (status ?? "cancelled") === "cancelled") statements.push(cancelJob({ type: TEST_JOB, dedupeKey: run.id }));
    if (status === undefined) {
      statements.push({ sql: "DELETE FROM comparison_outputs WHERE comparison_id = ? AND run_id = ?", params: [comparisonId, run.id] });
    }
  }
  return statements;
}
