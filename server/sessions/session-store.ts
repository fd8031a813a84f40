import type { SessionStatus } from "../../generated/gateway/types.ts";
import { type Columns, flag, fromRows, group, json, type Row, toSql } from "../core/storage/columns.ts";
import { CONTAINS_WORDS, foldText } from "../core/storage/fold-text.ts";
import { suffixRanges } from "../core/storage/name-terms.ts";
import type { SqlValue, Statement } from "../core/storage/requests.ts";
import { IS_PREPARED, IS_VISIBLE } from "../core/storage/session-visibility.ts";
import type { Storage } from "../core/storage/storage.ts";
import type { AccessState, Authorship, GitFields, ScopeState, SessionChange, SessionRecord } from "./session-record.ts";

/* The table `sessions`. The status and the totals of a session follow from its log: `registry-projection.ts` writes them. */

/** A row of the table, with the fields that a session in memory does not need. */
export interface StoredSession extends SessionRecord {
  /** Whether the session is a fork whose log and files are being copied, or is prepared. */
  readonly isCopying: boolean;
  /** Number of events at the start of the log that were copied or imported. */
  readonly copiedSeq: number;
  /** Unix milliseconds; null unless it was imported. Its other times are those of the original, and can be much older. */
  readonly importedAt: number | null;
  /** User who started the last turn; null if the agent did. */
  readonly turnUser: string | null;
}

const CHANGEABLE: Columns<Required<SessionChange>> = {
  name: "name",
  projectId: "project_id",
  metadata: json("metadata"),
  archived: flag("archived"),
  // See `IS_PREPARED` for the third value.
  visibility: { read: (row) => (row["visibility"] === "tenant" ? "tenant" : "private"), write: (value) => [["visibility", value]] },
  members: json("members"),
};

const RECORD: Columns<Omit<SessionRecord, "isProjectDenied" | "hasUnstoredFiles" | "isInTerminal">> = {
  ...CHANGEABLE,
  id: "id",
  agentType: "agent_type",
  instructions: "instructions",
  restrictions: json("restrictions"),
  cwd: "cwd",
  inPlaceFolder: "in_place_folder",
  source: json("source"),
  changes: json("changes"),
  pullRequest: json("pull_request"),
  reviewState: "review_state",
  landing: json("landing"),
  failure: json("failure"),
  createdBy: "created_by",
  attemptOf: "attempt_of",
  hasOwnAccess: flag("has_own_access"),
  excludesCreator: flag("excludes_creator"),
  credentialScope: "credential_scope",
  authorship: {
    // Null in the sessions of earlier versions.
    read: (row) => (row["authorship"] as Authorship | null) ?? (row["credential_scope"] === "shared" ? "others" : "creator"),
    write: (value) => [["authorship", value]],
  },
  createdAt: "created_at",
  updatedAt: "updated_at",
  version: "version",
  epoch: "epoch",
  status: "status",
  lastSeq: "last_seq",
  queuedTurns: "queued_turns",
  inputTokens: "input_tokens",
  outputTokens: "output_tokens",
  cost: group({ amount: "cost_amount", currency: "cost_currency" }),
};

const COLUMNS: Columns<Omit<StoredSession, "isProjectDenied" | "hasUnstoredFiles" | "isInTerminal">> = {
  ...RECORD,
  isCopying: flag("is_copying"),
  copiedSeq: "copied_seq",
  importedAt: "imported_at",
  turnUser: "turn_user",
};

const READ = "SELECT * FROM sessions WHERE id = ?";
/** Reads the `id` and `epoch` of all sessions. */
export const READ_EPOCHS = "SELECT id, epoch FROM sessions";

type Reader = Pick<Storage, "query">;

/** Returns null if the tenant has no such session. */
export async function readSession(storage: Reader, tenantId: string, id: string): Promise<StoredSession | null> {
  return fromRows(COLUMNS, await query(storage, tenantId, READ, [id]))[0] ?? null;
}

/** Like `readSession`, for a thread with its own connection to the registry. */
export async function readSessionIn(
  registry: (sql: string, id: string) => Row[] | Promise<Row[]>,
  id: string,
): Promise<StoredSession | null> {
  return fromRows(COLUMNS, await registry(READ, id))[0] ?? null;
}

/** Returns those of some sessions that exist, by ID. */
export async function readSessions(storage: Reader, tenantId: string, ids: readonly string[]): Promise<SessionRecord[]> {
  const sql = "SELECT * FROM sessions WHERE id IN (SELECT value FROM json_each(?)) ORDER BY id";
  return fromRows(RECORD, await query(storage, tenantId, sql, [JSON.stringify(ids)]));
}

/** Returns the attempts of the comparisons of a session, and its reviewers. */
export async function readAttempts(storage: Reader, tenantId: string, id: string): Promise<SessionRecord[]> {
  // @reads comparisons, comparison_attempts, reviews: their indexes find the attempts.
  const sql = `SELECT comparison_attempts.session_id AS id FROM comparisons JOIN comparison_attempts ON comparison_id = comparisons.id
    WHERE comparisons.session_id = ?
    UNION ALL SELECT reviewer_session_id FROM reviews WHERE reviews.session_id = ? AND reviewer_session_id IS NOT NULL`;
  const ids = (await query<{ id: string }>(storage, tenantId, sql, [id, id])).map((row) => row.id);
  return (await readSessions(storage, tenantId, ids)).filter(({ attemptOf }) => attemptOf === id);
}

/** Returns the sessions of the newest open landings. */
export async function readLandingSessions(storage: Reader, tenantId: string): Promise<SessionRecord[]> {
  // @reads landings: their index finds the open ones.
  const sql = "SELECT session_id AS id FROM landings WHERE queue IS NOT NULL ORDER BY number DESC LIMIT 200";
  const ids = (await query<{ id: string }>(storage, tenantId, sql, [])).map((row) => row.id);
  return ids.length === 0 ? [] : readSessions(storage, tenantId, ids);
}

/** Conditions for a page of sessions. */
export interface SessionQuery {
  /** User who must be able to see them. */
  readonly userId: string;
  readonly includeArchived: boolean;
  readonly projectId: string | undefined;
  readonly cwd: string | undefined;
  readonly idPrefix?: string | undefined;
  /** Words that the name contains. */
  readonly search: string;
  /** The last session of the previous page. */
  readonly after: readonly [updatedAt: number, id: string] | undefined;
  /** Conditions for the sessions that a listing has missed. Times are in Unix milliseconds. */
  readonly missed?: { readonly updatedFrom: number; readonly createdUntil: number; readonly except: readonly string[] };
  readonly limit: number;
}

/** Numbers of rows that the rounds of a search by name read, of the index and of the latest sessions. */
const SEARCH_ROUNDS = [128, 512, 2048, 8192];
/** Maximum number of parts of a query that are looked up in the index. */
const MAX_RANGES = 6;

/** Lists sessions, most recently updated first. */
export async function listSessions(
  storage: Reader,
  tenantId: string,
  { userId, includeArchived, projectId, cwd, idPrefix, search, after, missed, limit }: SessionQuery,
): Promise<SessionRecord[]> {
  const conditions = [IS_VISIBLE];
  const params: SqlValue[] = [userId, userId];
  if (!includeArchived) conditions.push("archived = 0");
  if (projectId !== undefined) {
    conditions.push("project_id = ?");
    params.push(projectId);
  }
  if (cwd !== undefined) {
    // Sessions without a folder are presented as sessions of the root folder.
    conditions.push(cwd === "/" ? "(cwd IS NULL OR cwd = ?)" : "cwd = ?");
    params.push(cwd);
  }
  if (idPrefix !== undefined) {
    // The tilde sorts after all characters of IDs.
    conditions.push("id >= ? AND id < ?");
    params.push(idPrefix.toLowerCase(), `${idPrefix.toLowerCase()}~`);
  }
  if (after !== undefined) {
    conditions.push("(updated_at, id) < (?, ?)");
    params.push(...after);
  }
  if (missed !== undefined) {
    // A creation after the last update is a wrong time of an imported session, not a new one.
    conditions.push("updated_at >= ? AND (created_at <= ? OR created_at > updated_at) AND id NOT IN (SELECT value FROM json_each(?))");
    params.push(missed.updatedFrom, missed.createdUntil, JSON.stringify(missed.except));
  }
  const sql = `SELECT * FROM sessions WHERE ${conditions.join(" AND ")} ORDER BY updated_at DESC, id DESC LIMIT ?`;
  const read = async (text: string, values: SqlValue[]) => fromRows(RECORD, await query(storage, tenantId, text, [...values, limit]));
  const words = foldText(search).trim();
  if (words === "") return read(sql, params);

  // The index finds the sessions of a rare word, and the latest sessions fill a page for a frequent one. Trying both with rising limits
  // costs a multiple of the cheaper way.
  const matching = `${CONTAINS_WORDS}(name, ?) ORDER BY updated_at DESC, id DESC LIMIT ?`;
  for (const rows of SEARCH_ROUNDS) {
    const ids = await candidatesByName(storage, tenantId, words, rows);
    if (ids?.length === 0) return [];
    if (ids !== null) {
      // The inner limit keeps PostgreSQL from choosing an index by the other conditions.
      const among = `SELECT * FROM (SELECT sessions.* FROM json_each(?) AS wanted CROSS JOIN sessions WHERE sessions.id = wanted.value LIMIT ?)
        AS sessions WHERE ${conditions.join(" AND ")} AND ${matching}`;
      return read(among, [JSON.stringify(ids), rows, ...params, words]);
    }
    const latest = await read(`SELECT * FROM (${sql}) AS latest WHERE ${matching}`, [...params, rows + limit, words]);
    if (latest.length === limit) return latest;
  }
  return read(`SELECT * FROM sessions WHERE ${conditions.join(" AND ")} AND ${matching}`, [...params, words]);
}

/** Returns the IDs of all sessions whose names may contain some folded words; null if each word has too many rows in the index. */
async function candidatesByName(storage: Reader, tenantId: string, words: string, maxRows: number): Promise<string[] | null> {
  const sql = `SELECT session_id AS id FROM term_suffixes LEFT JOIN session_terms ON session_terms.term = term_suffixes.term
    WHERE suffix >= ? AND suffix <= ? LIMIT ?`;
  for (const range of suffixRanges(words).slice(0, MAX_RANGES)) {
    const rows = await query<{ id: string }>(storage, tenantId, sql, [...range, maxRows]);
    if (rows.length < maxRows) return [...new Set(rows.map(({ id }) => id))];
  }
  return null;
}

/** Lists private sessions, by ID. @param after ID of the last one of the previous page */
export async function privateSessions(storage: Reader, tenantId: string, after: string, limit: number): Promise<SessionRecord[]> {
  const sql = "SELECT * FROM sessions WHERE visibility = 'private' AND id > ? ORDER BY id LIMIT ?";
  return fromRows(RECORD, await query(storage, tenantId, sql, [after, limit]));
}

/** Lists the sessions to which one of some users is invited, and the private ones that they see as their creator. */
export async function sessionsGrantedTo(storage: Reader, tenantId: string, userIds: readonly string[]): Promise<SessionRecord[]> {
  const sql = `SELECT * FROM sessions WHERE (visibility = 'private' AND excludes_creator = 0 AND created_by IN (SELECT value FROM json_each(?)))
    OR (members <> '[]' AND EXISTS (SELECT 1 FROM json_each(sessions.members) WHERE value IN (SELECT value FROM json_each(?))))`;
  return fromRows(RECORD, await query(storage, tenantId, sql, [JSON.stringify(userIds), JSON.stringify(userIds)]));
}

/** Lists all sessions, by ID. @param after ID of the last one of the previous page */
export async function sessionsAfter(storage: Reader, tenantId: string, after: string, limit: number): Promise<StoredSession[]> {
  return fromRows(COLUMNS, await query(storage, tenantId, "SELECT * FROM sessions WHERE id > ? ORDER BY id LIMIT ?", [after, limit]));
}

/** @param time Unix milliseconds */
export async function hasSessionUnusedSince(storage: Reader, tenantId: string, time: number): Promise<boolean> {
  return (await query(storage, tenantId, "SELECT 1 FROM sessions WHERE updated_at <= ? ORDER BY updated_at LIMIT 1", [time])).length > 0;
}

/** Lists the IDs of the sessions that a user cannot see. */
export async function hiddenSessionIds(storage: Reader, tenantId: string, userId: string): Promise<string[]> {
  const sql = `SELECT id FROM sessions WHERE visibility = 'private' AND NOT ${IS_VISIBLE}`;
  return (await query<{ id: string }>(storage, tenantId, sql, [userId, userId])).map(({ id }) => id);
}

export async function allSessionIds(storage: Reader, tenantId: string): Promise<string[]> {
  return (await query<{ id: string }>(storage, tenantId, READ_EPOCHS)).map(({ id }) => id);
}

/** Returns the ID of a user's newest prepared session; null if there is none. */
export async function preparedSessionId(storage: Reader, tenantId: string, userId: string): Promise<string | null> {
  const sql = `SELECT id, created_at FROM sessions WHERE is_copying = 1 AND ${IS_PREPARED} AND created_by = ?`;
  const rows = await query<{ id: string; created_at: number }>(storage, tenantId, sql, [userId]);
  return rows.toSorted((one, other) => other.created_at - one.created_at)[0]?.id ?? null;
}

/** Lists the forks that are being copied, and the prepared sessions. */
export function incompleteForks(storage: Reader, tenantId: string): Promise<{ id: string }[]> {
  return query(storage, tenantId, "SELECT id FROM sessions WHERE is_copying = 1");
}

/** Reads the IDs of the sessions that work in place. */
export function readInPlaceIds(storage: Reader, tenantId: string): Promise<{ id: string }[]> {
  return query(storage, tenantId, "SELECT id FROM sessions WHERE in_place_folder IS NOT NULL");
}

/** Lists all sessions but forks that are being copied, by ID. @param id lists only this one */
export function completeSessions(storage: Reader, tenantId: string, id?: string): Promise<Pick<SessionRecord, "id" | "status">[]> {
  return id === undefined
    ? query(storage, tenantId, "SELECT id, status FROM sessions WHERE is_copying = 0 ORDER BY id")
    : query(storage, tenantId, "SELECT id, status FROM sessions WHERE is_copying = 0 AND id = ?", [id]);
}

const LIVE = "SELECT id, status, queued_turns, is_copying FROM sessions WHERE status NOT IN ('inactive', 'error') OR queued_turns > 0";

/** Lists the tenants that may have `liveSessions`. */
export function tenantsWithLiveSessions(storage: Pick<Storage, "tenantsWhere">): Promise<string[]> {
  return storage.tenantsWhere(LIVE);
}

/** Lists the sessions whose rows show an agent or a queued turn. */
export async function liveSessions(storage: Reader, tenantId: string) {
  const { id, status, queuedTurns, isCopying } = COLUMNS;
  type Live = Pick<StoredSession, "id" | "status" | "queuedTurns" | "isCopying">;
  return fromRows<Live>({ id, status, queuedTurns, isCopying }, await query(storage, tenantId, LIVE));
}

/** Lists the tenants that may have `sessionsUsingRepository` for the statuses with an agent. */
export function tenantsUsingRepository(storage: Pick<Storage, "tenantsWhere">): Promise<string[]> {
  // `LIKE` as in the index `sessions_cloning` of PostgreSQL, which could not be restored from a dump if it called our functions.
  return storage.tenantsWhere(`SELECT 1 FROM sessions WHERE source LIKE '%"cloning"%'
    UNION ALL SELECT 1 FROM sessions WHERE status NOT IN ('inactive', 'error') AND source IS NOT NULL`);
}

/** Lists the sessions whose repositories are being cloned, and those with a repository and one of some statuses. */
export async function sessionsUsingRepository(storage: Reader, tenantId: string, statuses: Iterable<SessionStatus>) {
  const sql = `SELECT id, source, restrictions FROM sessions
    WHERE source ->> 'state' = 'cloning' OR (source IS NOT NULL AND status IN (SELECT value FROM json_each(?)))`;
  const rows = await query(storage, tenantId, sql, [JSON.stringify([...statuses])]);
  const { id, source, restrictions } = RECORD;
  return fromRows<Pick<SessionRecord, "id" | "source" | "restrictions">>({ id, source, restrictions }, rows);
}

/** Returns one session's `source` for each mirror that sessions use. */
export async function remotesOfSessions(storage: Reader, tenantId: string) {
  const sql = `SELECT source FROM sessions WHERE id IN (
    SELECT min(id) FROM sessions WHERE source IS NOT NULL GROUP BY source ->> 'repositoryId', source ->> 'mirror')`;
  return fromRows<Pick<SessionRecord, "source">>({ source: RECORD.source }, await query(storage, tenantId, sql, []));
}

/** Whether a session has that agent. */
export async function hasAgentType(storage: Reader, tenantId: string, agentType: string): Promise<boolean> {
  return (await query(storage, tenantId, "SELECT 1 FROM sessions WHERE agent_type = ? LIMIT 1", [agentType])).length > 0;
}

export function insertSession(session: SessionRecord & Partial<StoredSession>): Statement {
  const { names, placeholders, values } = toSql(COLUMNS, session);
  return { sql: `INSERT INTO sessions (${names}) VALUES (${placeholders})`, params: values };
}

/** Returns the statement that stores a user's change of a session. */
export function updateSession(id: string, change: SessionChange, now: number): Statement {
  const { assignments, values } = toSql({ ...CHANGEABLE, updatedAt: RECORD.updatedAt }, { ...change, updatedAt: now });
  const sql = `UPDATE sessions SET ${assignments}, version = version + 1 WHERE id = ?`;
  return { sql, params: [...values, id], expectChanges: 1 };
}

/** Returns the statement that stores fields that the gateway maintains. The version stays. */
export function setSessionFields(
  id: string,
  fields: GitFields & Partial<Pick<StoredSession, "isCopying" | "copiedSeq" | "createdAt" | "updatedAt"> & AccessState & ScopeState>,
): Statement {
  const { assignments, values } = toSql(COLUMNS, fields);
  return { sql: `UPDATE sessions SET ${assignments} WHERE id = ?`, params: [...values, id] };
}

/**
 * Returns the statement that marks a new session as prepared. It also counts as incomplete, so the next gateway removes it after a crash.
 *
 * @param events number of its first events, which the journal omits
 */
export function markPrepared(id: string, events: number): Statement {
  return { sql: "UPDATE sessions SET visibility = 'prepared', is_copying = 1, copied_seq = ? WHERE id = ?", params: [events, id] };
}

/** Returns the statement that replaces the name of a session. It fails if the session has another name by now. */
export function replaceName({ id, name }: SessionRecord, newName: string): Statement {
  return { sql: "UPDATE sessions SET name = ? WHERE id = ? AND name = ?", params: [newName, id, name], expectChanges: 1 };
}

/** Returns the statement that gives all sessions of a tenant an epoch. */
export function setEpochs(epoch: string): Statement {
  return { sql: "UPDATE sessions SET epoch = ?", params: [epoch] };
}

function query<Found = Row>(storage: Reader, tenantId: string, sql: string, params: readonly SqlValue[] = []) {
  return storage.query<Found>({ kind: "registry", tenantId }, sql, params);
}

/** Returns the ID of a complete session that begins with a prefix; undefined if there is none. */
export async function readIdByPrefix(storage: Reader, tenantId: string, prefix: string): Promise<string | undefined> {
  const sql = "SELECT id FROM sessions WHERE id >= ? AND id < ? AND is_copying = 0 ORDER BY id LIMIT 1";
  return (await query<{ id: string }>(storage, tenantId, sql, [prefix, `${prefix}~`]))[0]?.id;
}

/** Returns a statement that fails its transaction if a complete session other than `id` begins with a prefix. */
export function expectOnlyWithPrefix(id: string, prefix: string): Statement {
  const sql = `UPDATE sessions SET version = version
    WHERE id = (SELECT id FROM sessions WHERE id >= ? AND id < ? AND id <> ? AND is_copying = 0 ORDER BY id LIMIT 1)`;
  return { sql, params: [prefix, `${prefix}~`, id], expectChanges: 0 };
}
