import type { RestoreTarget } from "../../workspace/staged-restore.ts";
import { CONVERSATION, type Query } from "../history/history.ts";

const START = `
  SELECT seq FROM ${CONVERSATION} WHERE type = 'turn_started' AND json ->> '$.turnId' = ? ORDER BY seq DESC LIMIT 1`;

/**
 * Files that differ from their state at an event. That is the state after the last change up to the event, or the baseline of the first
 * change after it. Of the rows of a path, SQLite returns the columns of the one with the highest or lowest `seq`.
 */
const CHANGED = `
  WITH earlier AS (
      SELECT json ->> '$.path' AS path, json ->> '$.hash' AS hash, json ->> '$.size' AS size, json ->> '$.change' AS change, max(seq)
      FROM events WHERE seq <= ? AND type IN ('file_changed', 'file_restored') GROUP BY json ->> '$.path'),
    later AS (
      SELECT json ->> '$.path' AS path, json ->> '$.baseline.hash' AS hash, json ->> '$.baseline.size' AS size, min(seq)
      FROM events WHERE seq > ? AND type IN ('file_changed', 'file_restored') GROUP BY json ->> '$.path'),
    states AS (
      SELECT files.path, files.hash AS newest, files.deleted,
        coalesce(later.hash, earlier.hash) AS hash, coalesce(later.size, earlier.size) AS size,
        later.hash IS NULL AND coalesce(earlier.change, 'deleted') = 'deleted' AS absent
      FROM files LEFT JOIN earlier USING (path) LEFT JOIN later USING (path))
  SELECT path, CASE WHEN absent THEN NULL ELSE hash END AS hash, CASE WHEN absent THEN 0 ELSE size END AS size
  FROM states WHERE deleted <> absent OR (NOT absent AND newest <> hash) ORDER BY path`;

/** Returns the `seq` of the event that starts a turn of the conversation; null if there is no such turn. */
export async function startOfTurn(query: Query, turnId: string): Promise<number | null> {
  const [row] = await query<{ seq: number }>(START, [turnId]);
  return row?.seq ?? null;
}

/** Returns the changes that bring the files of a session back to their state at an event. */
export function filesToRewind(query: Query, seq: number): Promise<RestoreTarget[]> {
  return query<RestoreTarget>(CHANGED, [seq, seq]);
}
