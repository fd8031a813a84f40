import type { SqlValue } from "./requests.ts";
import type { Storage } from "./storage.ts";

/* The rule of `readersOf` in SQL, for queries that page through rows about sessions. A user of null stands for the whole tenant. */

type Condition = [sql: string, ...params: SqlValue[]];

/** Condition on a row of `sessions`. Both parameters are the user. */
export const IS_VISIBLE = `(visibility = 'tenant' OR (created_by = ? AND excludes_creator = 0)
  OR EXISTS (SELECT 1 FROM json_each(sessions.members) WHERE value = ?))`;

/** Condition on a row of `sessions`, without parameters: the session is prepared. It gets another visibility when it is created. */
export const IS_PREPARED = "visibility = 'prepared'";

/** Condition on a row of `journal`. All three parameters are the user. */
const IS_ENTRY_VISIBLE = `(substr(subject, 1, 9) <> 'sessions/' OR coalesce(
  (SELECT ${IS_VISIBLE} IS TRUE FROM sessions WHERE sessions.id = substr(subject, 10, 36)),
  (SELECT created_by IS NOT DISTINCT FROM ? FROM deleted_private_sessions AS deleted WHERE deleted.id = substr(subject, 10, 36)), TRUE))`;

/** Condition on a row of `files`. All four parameters are the user. */
export const IS_FILE_VISIBLE = `(files.created_by IS NOT DISTINCT FROM ? OR coalesce((SELECT max(CAST(coalesce(
  (SELECT ${IS_VISIBLE} IS TRUE FROM sessions WHERE sessions.id = session_id),
  (SELECT created_by IS NOT DISTINCT FROM ? FROM deleted_private_sessions AS deleted WHERE deleted.id = session_id), TRUE) AS INTEGER))
  FROM file_uses WHERE file_id = files.id), 1) = 1)`;

/** Condition on a row of `files`, without parameters: the whole tenant sees it. */
export const IS_FILE_OF_TENANT = IS_FILE_VISIBLE.replaceAll("?", "NULL");

/** Reads the `id` and the `readers`, as a JSON array, of those sessions in a JSON array that are private, or were when they were deleted. */
export const PRIVATE_AMONG = `
  SELECT * FROM (SELECT wanted.value AS id, CASE WHEN sessions.id IS NULL
      THEN (SELECT json_set('[]', '$[#]', created_by) FROM deleted_private_sessions WHERE id = wanted.value)
      WHEN excludes_creator = 1 THEN members
      WHEN visibility = 'private' THEN json_set(members, '$[#]', created_by) END AS readers
    FROM json_each(?) AS wanted LEFT JOIN sessions ON sessions.id = wanted.value) AS found WHERE readers IS NOT NULL`;

/** Returns the condition for the entries of the journal that are about no session which is hidden from a user. */
export function entryVisibleTo(userId: string): Condition {
  return [IS_ENTRY_VISIBLE, userId, userId, userId];
}

/** Returns the condition for uploaded files that are the user's own, were never attached, or were attached in a session that they see. */
export function fileVisibleTo(userId: string | null): Condition {
  return [IS_FILE_VISIBLE, userId, userId, userId, userId];
}

/** Returns the ID of the session that a path is about; null for other resources. */
export function sessionInSubject(subject: string): string | null {
  return /^sessions\/([^/]+)/.exec(subject)?.[1] ?? null;
}

/**
 * Leaves out the entries or search results about private sessions.
 *
 * @param userId keeps those of the sessions that this user sees
 */
export async function withoutPrivate<Item extends { readonly subject: string }>(
  storage: Pick<Storage, "query">,
  tenantId: string,
  items: readonly Item[],
  userId: string | null = null,
): Promise<readonly Item[]> {
  const ids = new Set(items.flatMap(({ subject }) => sessionInSubject(subject) ?? []));
  if (ids.size === 0) return items;
  const registry = { kind: "registry", tenantId } as const;
  const rows = await storage.query<{ id: string; readers: string }>(registry, PRIVATE_AMONG, [JSON.stringify([...ids])]);
  const hidden = new Set<string | null>(
    rows.filter(({ readers }) => !(JSON.parse(readers) as unknown[]).includes(userId)).map(({ id }) => id),
  );
  return items.filter(({ subject }) => !hidden.has(sessionInSubject(subject)));
}
