import type { Query } from "../../database/database.ts";

/**
 * Kind of the claims by which a gateway records that it has failed to store a session in time. They are written with the session's row, and
 * nobody adopts them, so they name the disk with the changes also after the gateway has ended.
 */
const UNSTORED = "unstored";
/** Time after its last heartbeat for which sessions wait for the gateway that has their only copy, in seconds. */
const RETURN_SECONDS = 30;
const MAX_LISTED = 1000;

/** Returns the SQL for the key of the claim. @param sessionId SQL for the ID of the session */
export const unstoredKey = (sessionId: string): string => `'${UNSTORED}/' || ${sessionId}::uuid`;

/** Has `session_id`, `tenant_id` and `disk`. A stored claim can remain after its session has continued. */
export const OVERDUE_SESSIONS = `(
  SELECT session_id, claims.tenant_id, disk FROM claims JOIN gateways ON gateways.id = owner
  JOIN session_files ON session_id = CASE WHEN key LIKE '${UNSTORED}/%' THEN split_part(key, '/', 2)::uuid END
  WHERE key LIKE '${UNSTORED}/%' AND unstored_in IS NOT NULL) AS overdue`;

/** Returns the SQL for the array of the overdue sessions of a disk; null if it has none. @param disk SQL for its ID */
export const overdueOn = (disk: string): string =>
  `(SELECT (array_agg(session_id::text ORDER BY session_id))[:${MAX_LISTED}] FROM ${OVERDUE_SESSIONS} WHERE overdue.disk = ${disk})`;

const ONLY_COPY = `
  SELECT disk, EXISTS (
    SELECT FROM gateways AS any_on_disk WHERE any_on_disk.disk = gateways.disk
      AND (NOT gone OR coalesce(last_beat_at, gone_at) > now() - interval '${RETURN_SECONDS} seconds')) AS "isExpected"
  FROM claims JOIN gateways ON id = owner JOIN session_files ON session_id = $1 WHERE key = ${unstoredKey("$1")} AND unstored_in IS NOT NULL`;

/** The disk that has the overdue changes of a session. */
export interface OnlyCopy {
  readonly disk: string;
  /** Whether it has a gateway, or has had one until a moment ago. */
  readonly isExpected: boolean;
}

export async function findOnlyCopy(query: Query, sessionId: string): Promise<OnlyCopy | undefined> {
  return (await query<OnlyCopy>(ONLY_COPY, [sessionId]))[0];
}

/** Returns the IDs of the overdue sessions of a disk, whichever gateway owns them. */
export async function listOverdue(query: Query, disk: string): Promise<string[]> {
  return (await query<{ ids: string[] | null }>(`SELECT ${overdueOn("$1")} AS ids`, [disk]))[0]?.ids ?? [];
}
