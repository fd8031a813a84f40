import type { Statement } from "../../../core/storage/requests.ts";
import type { RefUpdate } from "./ref-updates.ts";

/** Time for which a push is kept, in ms. GitHub can deliver its webhook again for 3 days. */
const PUSH_KEPT_MS = 4 * 86_400_000;

/** A ref is recognized by its first 600 characters, because more may not fit into an index of PostgreSQL. */
const INSERT_PUSHES = `
  INSERT INTO session_pushes (commit_id, ref, session_id, pushed_at)
  SELECT value ->> 'commit', substr(value ->> 'ref', 1, 600), ?, ? FROM json_each(?) GROUP BY 1, 2
  ON CONFLICT (commit_id, ref) DO UPDATE SET session_id = excluded.session_id, pushed_at = excluded.pushed_at`;

/** Returns the statements that record a push of a session, so that automations recognize the webhooks about it. */
export function recordPush(sessionId: string, updates: readonly RefUpdate[], now: number): Statement[] {
  return [
    { sql: "DELETE FROM session_pushes WHERE pushed_at < ?", params: [now - PUSH_KEPT_MS] },
    { sql: INSERT_PUSHES, params: [sessionId, now, JSON.stringify(updates)] },
  ];
}
