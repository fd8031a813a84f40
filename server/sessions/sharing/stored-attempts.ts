import type { StoredEntry } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import type { SessionRecord } from "../session-record.ts";

type RegistryReader = Pick<Storage, "query">;

/** Lists the attempts that a gateway of an earlier version has created or may have left behind, each before its own attempts. */
export function unsettledAttempts(storage: RegistryReader, tenantId: string): Promise<{ attemptId: string; sessionId: string }[]> {
  // @reads comparisons, comparison_attempts: earlier versions have recorded only there which sessions are attempts.
  const sql = `SELECT attempt.id AS "attemptId", origin.id AS "sessionId" FROM comparisons
    JOIN comparison_attempts ON comparison_id = comparisons.id
    JOIN sessions AS attempt ON attempt.id = comparison_attempts.session_id
    JOIN sessions AS origin ON origin.id = comparisons.session_id
    WHERE attempt.attempt_of IS NULL OR (origin.visibility = 'private' AND (attempt.visibility = 'tenant' OR attempt.members <> origin.members))
    ORDER BY comparisons.number`;
  return storage.query({ kind: "registry", tenantId }, sql, []);
}

/**
 * Whether an attempt of an earlier version is private for another reason than that its session is or was. If the journal no longer shows
 * that, it counts as such, so that an upgrade publishes nothing that somebody has chosen to hide.
 */
export async function hadOwnAccess(
  storage: RegistryReader,
  tenantId: string,
  attempt: SessionRecord,
  session: SessionRecord,
): Promise<boolean> {
  if (attempt.visibility === "tenant") return false;
  const sql = "SELECT type, time, change FROM journal WHERE subject = ? AND type IN ('session.created', 'session.access_changed')";
  const entriesOf = ({ id }: SessionRecord) =>
    storage.query<Pick<StoredEntry, "type" | "time" | "change">>({ kind: "registry", tenantId }, sql, [`sessions/${id}`]);
  const isUnchanged = attempt.version === 1 || (await entriesOf(attempt)).map(({ type }) => type).join() === "session.created";
  if (!isUnchanged) return true;
  if (session.visibility === "private") return false;
  const wasPrivate = (change: string | null) => JSON.parse(change ?? "{}").before?.visibility === "private";
  return !(await entriesOf(session)).some(({ time, change }) => time >= attempt.createdAt && wasPrivate(change));
}

/** Returns the statement that hides the journal entries and uploaded files of a session's attempts that were deleted while it was shared. */
export function hideDeletedAttempts(sessionId: string): Statement {
  // @reads comparisons, comparison_attempts: only they know of attempts that were deleted.
  const sql = `INSERT OR IGNORE INTO deleted_private_sessions (id, created_by)
    SELECT comparison_attempts.session_id, '' FROM comparisons JOIN comparison_attempts ON comparison_id = comparisons.id
    WHERE comparisons.session_id = ? AND (SELECT 1 FROM sessions WHERE sessions.id = comparison_attempts.session_id) IS NULL`;
  return { sql, params: [sessionId] };
}
