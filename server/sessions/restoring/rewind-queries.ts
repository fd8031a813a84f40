import type { FileChanged, FileMode } from "../../../generated/gateway/types.ts";
import { CONVERSATION, type Query } from "../history/history.ts";

/** A file that has changed after an event. */
export interface ChangedFile {
  readonly path: string;
  /** Hash of the newest version; null if the file is deleted. */
  readonly newest: string | null;
  /** Hash of the version at the event; null if no event has reported one. */
  readonly hash: string | null;
  /** Size of that version in bytes. */
  readonly size: number;
  /** Mode of that version; null if it was not recorded. */
  readonly mode: FileMode | null;
  /** Mode of the newest version. */
  readonly newestMode: FileMode | null;
  /** `earlier` of the first change after the event; null if it was not recorded. */
  readonly earlier: NonNullable<FileChanged["earlier"]> | null;
  /** Hash of the version that the first change has produced. */
  readonly firstHash: string;
  /** Size of that version in bytes. */
  readonly firstSize: number;
  readonly firstMode: FileMode | null;
}

/** Start of a turn. */
export interface TurnStart {
  readonly turnId: string;
  readonly seq: number;
  /** Unix milliseconds. */
  readonly ts: number;
  /** Number of turns by which the rewind begins before the requested one. */
  readonly earlierTerminalTurns?: number;
}

/** The time in which a turn ran, in Unix milliseconds. */
export interface TurnSpan {
  readonly startedAt: number;
  readonly endedAt: number;
  /** `seq` of the event that has ended it. */
  readonly endSeq: number;
}

/** An event that shows which state the repository had at the start of a turn. */
export interface CheckpointMark {
  /** `change`: files have changed, or a crash has hidden whether they have. */
  readonly kind: "before_turn" | "after_turn" | "failed" | "change";
  readonly turnId: string | null;
  readonly checkpoint: string | null;
}

const START = `
  WITH asked AS (SELECT seq, json ->> '$.earlierTerminalTurns' AS earlier FROM ${CONVERSATION}
    WHERE type = 'turn_started' AND json ->> '$.turnId' = ? ORDER BY seq DESC LIMIT 1)
  SELECT seq, json ->> '$.turnId' AS turnId, json ->> '$.ts' AS ts, coalesce((SELECT earlier FROM asked), 0) AS earlierTerminalTurns
  FROM ${CONVERSATION}
  WHERE seq <= (SELECT seq FROM asked) AND type = 'turn_started' AND json ->> '$.earlierTerminalTurns' IS NULL ORDER BY seq DESC LIMIT 1`;

/**
 * The state of a file at an event is that after the last change up to the event, or the baseline of the first change after it. Of the rows
 * of a path, SQLite returns the columns of the one with the highest or lowest `seq`.
 */
// @reads file_iterations: leads to the event with the mode of the newest version.
// @reads files: compares the current files with the log in one query.
const CHANGED = `
  WITH earlier AS (
      SELECT json ->> '$.path' AS path, iif(json ->> '$.change' = 'deleted', NULL, json ->> '$.hash') AS hash, json ->> '$.size' AS size,
        json ->> '$.mode' AS mode, max(seq)
      FROM events WHERE seq <= ? AND type IN ('file_changed', 'file_restored', 'file_saved') GROUP BY json ->> '$.path'),
    later AS (
      SELECT json ->> '$.path' AS path, type, json, min(seq)
      FROM events WHERE seq > ? AND type IN ('file_changed', 'file_restored', 'file_saved') GROUP BY json ->> '$.path')
  SELECT path, iif(files.deleted, NULL, files.hash) AS newest,
    coalesce(json ->> '$.baseline.hash', iif(json ->> '$.earlier' IS 'absent', NULL, earlier.hash)) AS hash,
    coalesce(json ->> '$.baseline.size', earlier.size, 0) AS size,
    iif(json ->> '$.baseline.hash' IS NULL, earlier.mode, json ->> '$.baseline.mode') AS mode,
    (SELECT last.json ->> '$.mode' FROM file_iterations AS version JOIN events AS last USING (seq)
      WHERE version.path = files.path AND version.iteration = files.iteration) AS newestMode,
    CASE WHEN json ->> '$.change' <> 'created' THEN 'unknown' WHEN type <> 'file_changed' THEN 'absent' ELSE json ->> '$.earlier' END
      AS earlier,
    json ->> '$.hash' AS firstHash, json ->> '$.size' AS firstSize, json ->> '$.mode' AS firstMode
  FROM later JOIN files USING (path) LEFT JOIN earlier USING (path) ORDER BY path`;

const FORMER_PERMISSIONS = `
  SELECT json ->> '$.path' AS path, json ->> '$.formerPermissions' AS bits, min(seq) AS seq FROM events
  WHERE seq > ? AND type = 'file_changed' AND bits IS NOT NULL GROUP BY path`;

/** The reports of skipped files from the last turn that starts before an event on. */
const SKIPPED = `
  WITH earlier AS (SELECT seq FROM events WHERE seq <= ? AND type = 'turn_started' ORDER BY seq DESC LIMIT 1)
  SELECT seq, json ->> '$.reason' AS reason, json ->> '$.count' AS count FROM events
  WHERE seq > coalesce((SELECT seq FROM earlier), 0) AND type = 'files_skipped'`;

const LAST_END = `
  SELECT json ->> '$.code' AS code FROM events
  WHERE seq > ? AND type IN ('turn_complete', 'turn_stopped', 'turn_error') AND json ->> '$.withdrawn' IS NULL ORDER BY seq DESC LIMIT 1`;

const STARTS_AND_ENDS = `
  SELECT seq, type, json ->> '$.ts' AS ts FROM events
  WHERE seq >= ? AND type IN ('turn_started', 'turn_complete', 'turn_stopped', 'turn_error') AND json ->> '$.withdrawn' IS NULL ORDER BY seq`;

/** The first event of each kind. */
const MARKS = `
  SELECT min(seq) AS seq, json ->> '$.turnId' AS turnId, json ->> '$.checkpoint' AS checkpoint,
    CASE type WHEN 'checkpoint.created' THEN json ->> '$.moment' WHEN 'checkpoint.failed' THEN 'failed' ELSE 'change' END AS kind
  FROM events
  WHERE seq > ?
    AND type IN ('checkpoint.created', 'checkpoint.failed', 'file_changed', 'file_restored', 'file_saved', 'files_skipped', 'turn_error')
    AND (type <> 'turn_error' OR json ->> '$.code' = 'GATEWAY_RESTARTED') AND kind <> 'other'
  GROUP BY kind ORDER BY 1`;

/** Returns the first mark of each kind after an event, in the order of the log. */
export function checkpointMarksAfter(query: Query, seq: number): Promise<CheckpointMark[]> {
  return query<CheckpointMark>(MARKS, [seq]);
}

/** Returns the commits that users have delivered or pushed. */
export async function deliveredCommits(query: Query): Promise<string[]> {
  const rows = await query<{ id: string }>("SELECT json ->> '$.commit' AS id FROM events WHERE type = 'commit.delivered'", []);
  return rows.map(({ id }) => id);
}

/** Whether a rewind was committed after an event. */
export async function isRewoundAfter(query: Query, seq: number): Promise<boolean> {
  return (await query("SELECT seq FROM events WHERE seq > ? AND type = 'session_rewound' LIMIT 1", [seq])).length > 0;
}

/** Returns the start of a turn of the conversation, or of the first one from the same terminal; null if there is no such turn. */
export async function startOfTurn(query: Query, turnId: string): Promise<TurnStart | null> {
  const [row] = await query<TurnStart>(START, [turnId]);
  return row ?? null;
}

/** Returns the turns from an event on, oldest first. Includes those that were rewound before. */
export async function turnsFrom(query: Query, seq: number): Promise<TurnSpan[]> {
  const rows = await query<{ seq: number; type: string; ts: number }>(STARTS_AND_ENDS, [seq]);
  return rows.flatMap(({ type, ts }, index) => {
    const end = rows[index + 1];
    return type === "turn_started" ? [{ startedAt: ts, endedAt: end?.ts ?? ts, endSeq: end?.seq ?? Number.POSITIVE_INFINITY }] : [];
  });
}

/** Returns the files that have changed after an event, by path. */
export function filesChangedAfter(query: Query, seq: number): Promise<ChangedFile[]> {
  return query<ChangedFile>(CHANGED, [seq, seq]);
}

/** Returns the first permissions that the changes after an event have recorded of each private file, by path. */
export async function formerPermissions(query: Query, seq: number): Promise<Map<string, number>> {
  return new Map((await query<{ path: string; bits: number }>(FORMER_PERMISSIONS, [seq])).map(({ path, bits }) => [path, bits]));
}

/** Whether the workspace may have had files without a version at an event. */
export async function hadSkippedFiles(query: Query, seq: number): Promise<boolean> {
  const rows = await query<{ seq: number; reason: string }>(SKIPPED, [seq]);
  return rows.some((row) => row.seq <= seq || row.reason === "files");
}

/** Returns the number of files that the last turn has changed without a new version, as far as they were counted. */
export async function countUnversionedChanges(query: Query): Promise<number> {
  const rows = await query<{ reason: string; count: number }>(SKIPPED, [Number.MAX_SAFE_INTEGER]);
  return rows.reduce((sum, { reason, count }) => (reason === "files" ? sum : sum + count), 0);
}

/** Whether a crash has ended the last turn after an event, so that the versions of its files were not stored. */
export async function wasLastTurnInterrupted(query: Query, seq: number): Promise<boolean> {
  const [row] = await query<{ code: string | null }>(LAST_END, [seq]);
  return row?.code === "GATEWAY_RESTARTED";
}
