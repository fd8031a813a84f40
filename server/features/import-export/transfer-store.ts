import { LIMITS } from "../../../generated/gateway/limits.ts";
import type {
  Export,
  Import,
  NewExport,
  Permission,
  SessionVisibility,
  TransferProblem,
  TransferState,
} from "../../../generated/gateway/types.ts";
import { addJob } from "../../core/jobs/add-job.ts";
import type { JobRow } from "../../core/jobs/job-store.ts";
import { type Actor, type EntryDraft, journalEntry } from "../../core/storage/journal-entry.ts";
import type { SqlValue, Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";

export type Direction = "export" | "import";

/** Types of the jobs. */
export const JOB_TYPES = { export: "export.write", import: "import.read" } as const;

/** The caller of an export or import. Its job does nothing that the caller may not do. */
export interface Requester {
  readonly userId: string;
  /** The caller's API key; null if there is none. */
  readonly key: { readonly id: string; readonly permissions: readonly Permission[] } | null;
  /** Whether the sign-in was recent enough for changes of roles. */
  readonly hasRecentSignIn: boolean;
  /** Stored under this name in the input of jobs. */
  readonly origin: Actor;
}

export interface ExportInput extends NewExport {
  readonly by: Requester;
}

export interface ImportInput extends Pick<Import, "fileId" | "fileName" | "dryRun"> {
  readonly by: Requester;
  readonly copyExisting: boolean;
  readonly agentType: string;
  /** Whether the request has named `agentType`. */
  readonly isAgentChosen?: boolean;
  readonly visibility?: SessionVisibility | undefined;
}

/** Fields that the job adds to an export or import. */
export type TransferResult = Pick<Export, "error" | "report" | "file" | "expiresAt"> | Pick<Import, "report">;

/** An export or import with its job. */
export interface TransferRow extends Pick<JobRow, "id" | "state" | "input" | "progress" | "message" | "error" | "created_at" | "ended_at"> {
  number: number;
  result: string | null;
}

// @reads jobs: a transfer is a job with a result, and has its state.
const SELECT = `
  SELECT transfers.number, result, id, state, input, progress, message, error, created_at, ended_at
  FROM transfers JOIN jobs USING (id) WHERE created_by = ? AND kind = ?`;
const INSERT = `
  INSERT INTO transfers (id, kind, created_by) SELECT ?, ?, ?
  WHERE (SELECT count(*) FROM transfers JOIN jobs USING (id) WHERE created_by = ? AND ended_at IS NULL) < ?`;

const STATES: Readonly<Record<JobRow["state"], TransferState>> = {
  queued: "queued",
  running: "running",
  failed: "queued",
  dead: "failed",
  cancelled: "cancelled",
  done: "done",
};

/** Reads the exports and imports of a tenant. Each user has access only to their own. */
export class TransferStore {
  readonly #storage: Pick<Storage, "query">;

  constructor(storage: Pick<Storage, "query">) {
    this.#storage = storage;
  }

  async read(tenantId: string, userId: string, direction: Direction, id: string): Promise<TransferRow | null> {
    const [row = null] = await this.#query<TransferRow>(tenantId, `${SELECT} AND id = ?`, [userId, direction, id]);
    return row;
  }

  /** Lists them, newest first. @param before `number` of the last one of the previous page */
  list(tenantId: string, userId: string, direction: Direction, before: number, limit: number): Promise<TransferRow[]> {
    const sql = `${SELECT} AND transfers.number < ? ORDER BY transfers.number DESC LIMIT ?`;
    return this.#query(tenantId, sql, [userId, direction, before, limit]);
  }

  async problems(tenantId: string, id: string, offset: number, limit: number): Promise<TransferProblem[]> {
    const sql = "SELECT value FROM transfers, json_each(problems) WHERE transfers.id = ? AND key >= ? LIMIT ?";
    return (await this.#query<{ value: string }>(tenantId, sql, [id, offset, limit])).map(({ value }) => JSON.parse(value));
  }

  #query<Row>(tenantId: string, sql: string, params: readonly SqlValue[]): Promise<Row[]> {
    return this.#storage.query<Row>({ kind: "registry", tenantId }, sql, params);
  }
}

/** Returns the statements that add an export or import. They fail if the caller has `openTransfers` already. */
export function addTransfer(direction: Direction, id: string, input: ExportInput | ImportInput, entry: EntryDraft): Statement[] {
  const { userId, origin: actor } = input.by;
  return [
    ...addJob({ id, type: JOB_TYPES[direction], input, priority: "low", userId }),
    { sql: INSERT, params: [id, direction, userId, userId, LIMITS.openTransfers], expectChanges: 1 },
    journalEntry(actor, entry),
  ];
}

/** Returns the statements that store the result of an export or import. */
export function endTransfer(
  { direction, id, actor }: { direction: Direction; id: string; actor: Actor },
  result: TransferResult,
  problems: readonly TransferProblem[],
): Statement[] {
  const subject = `${direction}s/${id}`;
  const entry: EntryDraft =
    result.report === undefined
      ? { type: `${direction}.failed`, subject, data: {} }
      : { type: `${direction}.completed`, subject, data: { errors: result.report.errors } };
  return [
    { sql: "UPDATE transfers SET result = ?, problems = ? WHERE id = ?", params: [JSON.stringify(result), JSON.stringify(problems), id] },
    journalEntry(actor, entry),
  ];
}

/** Lists the IDs of a user's exports, which are also those of their archives. */
export async function exportIdsOf(storage: Pick<Storage, "query">, tenantId: string, userId: string): Promise<string[]> {
  const sql = "SELECT id FROM transfers WHERE created_by = ? AND kind = 'export'";
  return (await storage.query<{ id: string }>({ kind: "registry", tenantId }, sql, [userId])).map(({ id }) => id);
}

/** Returns the statement that records that the archive of an export expires at the latest at a time, in Unix milliseconds. */
export function expireArchive(id: string, time: number): Statement {
  const sql = "UPDATE transfers SET result = json_set(result, '$.expiresAt', ?) WHERE id = ? AND result ->> 'expiresAt' > ?";
  const expiresAt = new Date(time).toISOString();
  return { sql, params: [expiresAt, id, expiresAt] };
}

/** Converts a row to the representation sent to clients. */
export function toTransfer<View extends Export | Import>(row: TransferRow): View {
  const {
    by: _by,
    copyExisting: _copy,
    agentType: _agent,
    isAgentChosen: _chosen,
    visibility: _visibility,
    ...request
  } = JSON.parse(row.input) as ExportInput & ImportInput;
  const state = STATES[row.state];
  const result = state === "done" ? (JSON.parse(row.result ?? "{}") as TransferResult) : {};
  return {
    id: row.id,
    state: "error" in result ? "failed" : state,
    progress: row.progress,
    ...(row.message === null || row.ended_at !== null ? {} : { message: row.message }),
    ...(row.error === null || state === "running" ? {} : { error: row.error }),
    createdAt: new Date(row.created_at).toISOString(),
    ...(row.ended_at === null ? {} : { endedAt: new Date(row.ended_at).toISOString() }),
    ...request,
    ...result,
  } as Export | Import as View;
}
