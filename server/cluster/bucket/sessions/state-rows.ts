import type { Query } from "../../database/database.ts";
import { WRITER } from "../../database/tables/core.ts";
import { type Segment, totalBytes } from "./manifest.ts";
import { unstoredKey } from "./unstored-claims.ts";

/* Each statement has the same effect if it is repeated. */

export interface StoredState {
  readonly segments: readonly Segment[];
  /** Name of the mirror that has further content. */
  readonly mirror: string | null;
  /** Real path that the workspace had. Agents name it in their conversations. */
  readonly workspace: string;
}

/** See `SESSION_FILE_TABLES`. */
export interface StateRow {
  readonly revision: string;
  readonly state: StoredState | null;
  readonly seq: number;
  readonly storedAt: number | null;
  readonly unstoredIn: string | null;
  readonly isLost: boolean;
  /** Whether the session has a claim of the kind `UNSTORED`. Only with `unstoredIn`. */
  readonly isOverdue: boolean;
}

export const NO_ROW: StateRow = { revision: "", state: null, seq: 0, storedAt: null, unstoredIn: null, isLost: false, isOverdue: false };

/** Has a row if the gateway `$1` may write the files of the session `$3`: it has the claim, or nobody has had the session yet. */
const OWNER = `${WRITER},
  claim AS MATERIALIZED (SELECT owner FROM claims WHERE key = 'session/' || $3::uuid FOR SHARE),
  permitted AS (
    SELECT FROM writer WHERE coalesce(
      (SELECT owner = $1 FROM claim),
      NOT EXISTS (SELECT FROM session_files WHERE session_id = $3 AND revision NOT IN ('', $5))))`;

const WRITE = `
  WITH ${OWNER},
  written AS (
    INSERT INTO session_files AS stored (tenant_id, session_id, revision, state, bytes, seq, stored_at, unstored_in, is_lost)
    SELECT $2, $3, $5, $6, $7, $8, $9, $10, $11 FROM permitted WHERE $4 = '' OR EXISTS (SELECT FROM session_files WHERE session_id = $3)
    ON CONFLICT (session_id) DO UPDATE
    SET revision = $5, state = coalesce($6, stored.state), bytes = $7, seq = $8, stored_at = $9, unstored_in = $10, is_lost = $11
    WHERE stored.tenant_id = $2 AND stored.revision IN ($4, $5) RETURNING 1
  ),
  used AS (DELETE FROM unused_segments USING written WHERE hash = ANY ($12)),
  replaced AS (INSERT INTO unused_segments (hash, tenant_id, session_id) SELECT unnest($13::text[]), $2, $3 FROM written ON CONFLICT DO NOTHING),
  overdue AS (
    INSERT INTO claims (key, tenant_id, owner, serial) SELECT ${unstoredKey("$3")}, $2, $1, 0 FROM written WHERE $14
    ON CONFLICT (key) DO UPDATE SET owner = $1
  ),
  caught_up AS (DELETE FROM claims USING written WHERE key = ${unstoredKey("$3")} AND NOT $14)
  SELECT FROM written`;

const REMOVE = `
  WITH removed AS (DELETE FROM session_files WHERE tenant_id = $1 AND session_id = $2 RETURNING state),
  unclaimed AS (DELETE FROM claims WHERE key = ${unstoredKey("$2")} AND tenant_id = $1),
  earlier AS (UPDATE unused_segments SET remove_at = now() WHERE tenant_id = $1 AND session_id = $2)
  INSERT INTO unused_segments (hash, tenant_id, session_id, remove_at)
  SELECT jsonb_array_elements(state -> 'segments') ->> 'hash', $1, $2, now() FROM removed ON CONFLICT DO NOTHING RETURNING 1`;

/** Another gateway has the session, or it was deleted. */
export class NotOwnerError extends Error {}

export async function readRow(query: Query, tenantId: string, sessionId: string): Promise<StateRow> {
  const sql = `SELECT revision, state, seq, stored_at AS "storedAt", unstored_in AS "unstoredIn", is_lost AS "isLost",
      unstored_in IS NOT NULL AND EXISTS (SELECT FROM claims WHERE key = ${unstoredKey("$2")}) AS "isOverdue"
    FROM session_files WHERE tenant_id = $1 AND session_id = $2`;
  return (await query<StateRow>(sql, [tenantId, sessionId]))[0] ?? NO_ROW;
}

/** Replaces a row behind the fence and the claim. @throws NotOwnerError */
export async function writeRow(
  query: Query,
  key: readonly [gateway: string, tenantId: string, sessionId: string],
  before: StateRow,
  { revision, state, seq, storedAt, unstoredIn, isLost, isOverdue }: StateRow,
): Promise<void> {
  const hashesOf = (one: StoredState | null) => new Set(one?.segments.map(({ hash }) => hash));
  const [old, present] = [hashesOf(before.state), hashesOf(state)];
  const content = [state === before.state ? null : JSON.stringify(state), totalBytes(state?.segments ?? [])];
  const hashes = [[...present.difference(old)], [...old.difference(present)]];
  const progress = [seq, storedAt, unstoredIn, isLost];
  const written = await query(WRITE, [...key, before.revision, revision, ...content, ...progress, ...hashes, isOverdue]);
  if (written.length === 0) throw new NotOwnerError("This gateway does not own the files of the session.");
}

/** Call it before an upload, so that the object is removed if no row ever names it. */
export async function announceSegment(query: Query, tenantId: string, { hash }: Pick<Segment, "hash">): Promise<void> {
  await query("INSERT INTO unused_segments (hash, tenant_id) VALUES ($1, $2) ON CONFLICT DO NOTHING", [hash, tenantId]);
}

/** Makes all objects of a session due for removal. Returns whether it had any. */
export async function removeRow(query: Query, tenantId: string, sessionId: string): Promise<boolean> {
  return (await query(REMOVE, [tenantId, sessionId])).length > 0;
}
