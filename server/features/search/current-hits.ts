import type { SearchHit } from "../../../generated/gateway/types.ts";
import type { Person } from "../../core/request/membership.ts";
import { IS_FILE_VISIBLE, withoutPrivate } from "../../core/storage/session-visibility.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { hiddenSessionIds } from "../../sessions/session-store.ts";

const WANTED = "IN (SELECT value FROM json_each(?))";
/** Names of the resources that still exist. Those of the configuration store are not checked. */
// @reads sessions, deleted_private_sessions, files, file_uses, automations: checks a page of hits in one query.
const EXISTING = `
  SELECT 'sessions/' || id AS subject, name FROM sessions WHERE id ${WANTED}
  UNION ALL SELECT 'files/' || id, name FROM files WHERE id ${WANTED} AND deleted_at IS NULL AND coalesce(expires_at > unixepoch() * 1000, TRUE)
    AND (is_private = 0 OR created_by = ?) AND ${IS_FILE_VISIBLE}
  UNION ALL SELECT 'automations/' || id, name FROM automations WHERE id ${WANTED}`;
const HIDDEN_FILES = `SELECT id FROM files WHERE id IN (SELECT file_id FROM file_uses WHERE session_id ${WANTED}) AND NOT ${IS_FILE_VISIBLE}`;
const CHECKED: readonly SearchHit["type"][] = ["session", "message", "file", "automation"];

/** Drops the hits whose resources were deleted or hidden from the caller after they were indexed, and gives messages the names of their sessions. */
export async function currentHits(
  storage: Pick<Storage, "query">,
  { tenantId, userId }: Person,
  found: readonly SearchHit[],
): Promise<SearchHit[]> {
  const hits = await withoutPrivate(storage, tenantId, found, userId);
  if (hits.length === 0) return [];
  const ids = JSON.stringify(hits.map(({ subject }) => subject.split("/")[1]));
  const rows = await storage.query<{ subject: string; name: string }>({ kind: "registry", tenantId }, EXISTING, [
    ids,
    ids,
    userId,
    userId,
    userId,
    userId,
    userId,
    ids,
  ]);
  const names = new Map(rows.map(({ subject, name }) => [subject, name]));
  return hits.flatMap((hit) => {
    const name = names.get(hit.subject);
    if (name === undefined) return CHECKED.includes(hit.type) ? [] : [hit];
    return [hit.type === "message" ? { ...hit, title: [{ text: name, marked: false }] } : hit];
  });
}

/** Returns the subjects of the sessions that are hidden from a person, and of the files that are hidden with them. */
export async function hiddenSubjects(storage: Pick<Storage, "query">, { tenantId, userId }: Person): Promise<string[]> {
  const sessionIds = await hiddenSessionIds(storage, tenantId, userId);
  if (sessionIds.length === 0) return [];
  const params = [JSON.stringify(sessionIds), userId, userId, userId, userId];
  const files = await storage.query<{ id: string }>({ kind: "registry", tenantId }, HIDDEN_FILES, params);
  return [...sessionIds.map((id) => `sessions/${id}`), ...files.map(({ id }) => `files/${id}`)];
}
