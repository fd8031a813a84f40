import { randomUUID } from "node:crypto";
import { epochAfterLoss } from "../../../../packages/event-log/epoch.ts";
import { payloads } from "../../../../packages/event-log/text-frame.ts";
import type { Section } from "../../../../packages/event-log/wal-format.ts";
import { headOf, parseEvent } from "../../../../packages/rooms/src/core/events.ts";
import type { IdentifiedEvent, RemovedEvents } from "../../../../packages/rooms/src/core/storage.ts";
import type { OpenDatabase } from "../sqlite/database-pool.ts";
import { readFileIdentity } from "./session-database.ts";

/** Identifies the log of a room that is opened. */
export interface RoomLogRequest {
  logId: string;
  roomId: string;
  /** Time from which the IDs of clients' events are needed, in Unix milliseconds. */
  since: number;
}

/** State of the log of a room. */
export interface RoomLogState {
  epoch: string;
  lastSeq: number;
  removed: RemovedEvents;
  recent: IdentifiedEvent[];
}

/** Selects events of a room. */
export interface RoomSelection {
  logId: string;
  afterSeq: number;
  untilSeq: number;
  /** Names of the events; any by default. */
  names?: readonly string[];
  /** Names to leave out. */
  except?: readonly string[];
  isNewestFirst?: boolean;
  /** Number of events to skip. */
  skip?: number;
  maxCount: number;
  /** Maximum total size. The first event is returned in any case. */
  maxBytes: number;
}

/** Events of a room. */
export interface SelectedEvents {
  /** JSON of each event. */
  texts: string[];
  /** Sequence number of the last of them if the selection has more; null if it has not. */
  stoppedAt: number | null;
}

interface LogRow {
  number: number;
  epoch: string;
  file_identity: string;
  last_seq: number;
}

/** Opens the log of a room, and creates it if it is missing. Starts a new epoch if the file was replaced, or events may be lost. */
export function openRoomLog(database: OpenDatabase, { logId, roomId, since }: RoomLogRequest, mayHaveLostEvents = false): RoomLogState {
  const identity = readFileIdentity(database.path);
  let row = findLogRow(database, logId);
  if (mayHaveLostEvents || row?.file_identity !== identity) {
    const epoch = mayHaveLostEvents ? epochAfterLoss(row?.epoch ?? "", row?.last_seq ?? 0) : randomUUID();
    const sql = `INSERT INTO logs (id, room_id, epoch, file_identity) VALUES (?, ?, ?, ?)
      ON CONFLICT (id) DO UPDATE SET epoch = excluded.epoch, file_identity = excluded.file_identity RETURNING *`;
    row = database.transaction(() => database.statement(sql).get(logId, roomId, epoch, identity) as LogRow);
    database.countRows(1);
  }
  const removed = database.statement("SELECT name, seq FROM removed WHERE log = ?").raw().all(row.number) as [string, number][];
  return {
    epoch: row.epoch,
    lastSeq: row.last_seq,
    removed: Object.fromEntries(removed),
    recent: recentEvents(database, row.number, since),
  };
}

/**
 * Applies a section of the write-ahead log, within a transaction. Skips events that the log has had, so that a write-ahead log can be
 * applied again, and those of a log that was deleted.
 */
export function applyRoomSection(database: OpenDatabase, { logId, firstSeq, payload }: Section): void {
  const log = findLogRow(database, logId);
  if (log === undefined) return;
  const insert = database.statement("INSERT INTO events (log, seq, name, ts, json) VALUES (?, ?, ?, ?, ?)");
  let seq = firstSeq - 1;
  for (const json of payloads(payload)) {
    if (++seq <= log.last_seq) continue;
    const { name, ts } = headOf(json);
    insert.run(log.number, seq, name, ts, json);
  }
  if (seq <= log.last_seq) return;
  database.statement("UPDATE logs SET last_seq = ? WHERE number = ?").run(seq, log.number);
  database.countRows(1, payload.length);
}

/** Reads events of a room. */
export function selectRoomEvents(database: OpenDatabase, selection: RoomSelection): SelectedEvents {
  const { logId, afterSeq, untilSeq, isNewestFirst = false, skip = 0, maxCount, maxBytes } = selection;
  const [condition, ...names] = conditionOnNames(selection);
  const sql = `SELECT seq, json FROM events WHERE log = (SELECT number FROM logs WHERE id = ?) AND seq > ? AND seq <= ? ${condition}
    ORDER BY seq ${isNewestFirst ? "DESC" : "ASC"} LIMIT -1 OFFSET ?`;
  const rows = database
    .statement(sql)
    .raw()
    .iterate(logId, afterSeq, untilSeq, ...names, skip) as IterableIterator<[number, string]>;
  const texts: string[] = [];
  let bytes = 0;
  let last = 0;
  for (const [seq, json] of rows) {
    bytes += Buffer.byteLength(json);
    if (texts.length >= maxCount || (texts.length > 0 && bytes > maxBytes)) return { texts, stoppedAt: last };
    texts.push(json);
    last = seq;
  }
  return { texts, stoppedAt: null };
}

/** Returns a condition with its parameters. */
function conditionOnNames({ names, except = [] }: RoomSelection): [string, ...string[]] {
  if (names === undefined) return except.length === 0 ? [""] : ["AND name NOT IN (SELECT value FROM json_each(?))", JSON.stringify(except)];
  if (names.length === 1) return ["AND name = ?", ...names];
  // The plus sign prevents the use of the index by name, whose results would have to be sorted.
  return ["AND +name IN (SELECT value FROM json_each(?))", JSON.stringify(names)];
}

function findLogRow(database: OpenDatabase, logId: string): LogRow | undefined {
  return database.statement("SELECT number, epoch, file_identity, last_seq FROM logs WHERE id = ?").get(logId) as LogRow | undefined;
}

/** Returns the events since a time that have a `clientEventId`, oldest first. */
function recentEvents(database: OpenDatabase, log: number, since: number): IdentifiedEvent[] {
  const rows = database.statement("SELECT ts, json FROM events WHERE log = ? ORDER BY seq DESC").raw().iterate(log);
  const recent: IdentifiedEvent[] = [];
  for (const [ts, json] of rows as IterableIterator<[number, string]>) {
    if (ts < since) break;
    if (!json.includes('"clientEventId":')) continue;
    const { from, clientEventId, seq } = parseEvent(json);
    if (clientEventId !== undefined) recent.push({ from, clientEventId, seq, ts });
  }
  return recent.reverse();
}
