import { randomUUID } from "node:crypto";
import { existsSync, statSync } from "node:fs";
import type { FilesLost, QueueUpdated } from "../../../../generated/gateway/types.ts";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import { textFrames } from "../../../../packages/event-log/text-frame.ts";
import { SECTION, type Section } from "../../../../packages/event-log/wal-format.ts";
import type { AcceptedTurn } from "../accepted-turn.ts";
import type { OpenDatabase } from "../sqlite/database-pool.ts";
import { EventInserter } from "./event-inserter.ts";
import { addSection, type CountedEvent, EMPTY_TOTALS, isGap, type SessionTotals, type StoredTotals, totalsOf } from "./session-totals.ts";

/** SQLite uses the index `turns_to_run` only if a query repeats its condition. */
const QUEUED = "state <> 'ended' AND state = 'queued'";
/** Types of the events that form the conversation. */
export const CONVERSATION_TYPES: ReadonlySet<string> = new Set([
  "turn_started",
  "steered",
  "turn_complete",
  "turn_stopped",
  "turn_error",
  "conversation.started",
]);

/** The row of the table `session`. */
export interface SessionRow extends SessionTotals {
  epoch: string;
  fileIdentity: string;
}

interface StoredRow extends StoredTotals {
  epoch: string;
  file_identity: string;
}

/** Reads the row of the session; undefined if nothing has been written yet. */
export function readSession(database: OpenDatabase): SessionRow | undefined {
  const row = database.statement("SELECT * FROM session").get() as StoredRow | undefined;
  return row === undefined ? undefined : { epoch: row.epoch, fileIdentity: row.file_identity, ...totalsOf(row) };
}

/** Inserts the row of the session. @param path the file that holds the database, or will hold it */
export function createSession(
  database: OpenDatabase,
  sessionId: string,
  tenantId: string,
  epoch: string,
  path = database.path,
): SessionRow {
  const fileIdentity = existsSync(path) ? readFileIdentity(path) : "";
  database
    .statement("INSERT INTO session (id, tenant_id, epoch, file_identity) VALUES (?, ?, ?, ?)")
    .run(sessionId, tenantId, epoch, fileIdentity);
  return { ...EMPTY_TOTALS, epoch, fileIdentity };
}

/** Starts a new epoch of the log, which invalidates existing cursors. */
export function renewEpoch(database: OpenDatabase, epoch: string = randomUUID()): string {
  database.transaction(() =>
    database.statement("UPDATE session SET epoch = ?, file_identity = ?").run(epoch, readFileIdentity(database.path)),
  );
  return epoch;
}

/** Returns the section that reports to the readers of a log that the events after its end are lost. */
export function lossSection(tenantId: string, sessionId: string, afterSeq: number, lostEvents: number): Section {
  const firstSeq = afterSeq + 1;
  const event: FilesLost = { type: "files_lost", sessionId, seq: firstSeq, ts: Date.now(), afterSeq, lostEvents };
  return { kind: SECTION.events, tenantId, logId: sessionId, firstSeq, payload: textFrames([JSON.stringify(event)]) };
}

/** Returns an identifier of a file. A restored copy has a different one, even with the same path. */
export function readFileIdentity(path: string): string {
  const { ino, birthtimeMs } = statSync(path);
  return `${ino}:${birthtimeMs}`;
}

/**
 * Applies sections of the write-ahead log in one transaction. Skips events that the database already contains, so that a write-ahead log
 * can be applied twice.
 *
 * @param rowOf reads or creates the row of the session
 * @throws StorageError `corrupt` if events are missing between the database and a section
 */
export function applySections(database: OpenDatabase, rowOf: () => SessionRow, sections: readonly Section[]): SessionRow {
  return database.transaction(() => {
    const row = rowOf();
    let totals: SessionTotals = row;
    const rows = new EventInserter(database);
    for (const section of sections) {
      if (section.kind === SECTION.events) totals = applyEvents(database, rows, totals, section);
      else if (section.kind === SECTION.turn) insertTurn(database, JSON.parse(section.payload.toString("utf8")) as AcceptedTurn);
      database.bytesToCheckpoint += section.payload.length;
    }
    rows.finish();
    saveTotals(database, totals);
    return { ...row, ...totals };
  });
}

function applyEvents(database: OpenDatabase, rows: EventInserter, before: SessionTotals, section: Section): SessionTotals {
  if (isGap(before.lastSeq, section)) {
    throw new StorageError(
      "corrupt",
      `Events are missing: the log ends at ${before.lastSeq}, and the write-ahead log continues at ${section.firstSeq}.`,
    );
  }
  return addSection(before, section, (seq, type, json, counted) => {
    rows.add(seq, type, json);
    if (CONVERSATION_TYPES.has(type)) database.statement("INSERT INTO said (seq) VALUES (?)").run(seq);
    if (counted !== undefined) projectEvent(database, counted);
  });
}

/** Updates the tables that are derived from the log. */
export function projectEvent(database: OpenDatabase, event: CountedEvent): void {
  switch (event.type) {
    case "turn_started":
      database.statement("UPDATE turns SET state = 'running' WHERE turn_id = ?").run(event.turnId);
      break;
    case "turn_complete":
    case "turn_stopped":
    case "turn_error":
      database.statement("UPDATE turns SET state = 'ended', body = '' WHERE turn_id = ?").run(event.turnId);
      break;
    case "session_rewound":
      database.statement("DELETE FROM said WHERE seq > ?").run(event.afterSeq);
      break;
    case "file_changed":
    case "file_saved":
    case "file_restored": {
      const deleted = event.change === "deleted" ? 1 : 0;
      const insertVersion = database.statement(
        "INSERT OR REPLACE INTO file_iterations (path, iteration, seq, ts, size, hash) VALUES (?, ?, ?, ?, ?, ?)",
      );
      const { baseline, path, iteration, seq, ts } = event;
      if (baseline !== undefined) insertVersion.run(path, deleted ? iteration : iteration - 1, seq, ts, baseline.size, baseline.hash);
      database
        .statement("INSERT OR REPLACE INTO files (path, iteration, size, hash, deleted) VALUES (?, ?, ?, ?, ?)")
        .run(path, iteration, event.size, event.hash, deleted);
      if (!deleted) insertVersion.run(path, iteration, seq, ts, event.size, event.hash);
      break;
    }
    case "queue.updated":
      updateQueue(database, event);
      break;
    case "session_state":
      break;
  }
}

/** Applies a change of the queue by a user. */
function updateQueue(database: OpenDatabase, { order, changed, withdrawn }: QueueUpdated): void {
  if (withdrawn !== undefined) database.statement("UPDATE turns SET state = 'withdrawn' WHERE turn_id = ?").run(withdrawn);
  if (changed !== undefined) {
    database
      .statement("UPDATE turns SET body = json_remove(json_set(body, '$.text', ?), '$.writtenBy') WHERE turn_id = ?")
      .run(changed.text, changed.turnId);
  }
  const places = database.statement(`SELECT turn_id, position FROM turns WHERE ${QUEUED} ORDER BY position`).all() as {
    turn_id: string;
    position: number;
  }[];
  // Turns that were accepted, but had not joined the queue at that moment, keep their place.
  const moved = places.filter(({ turn_id }) => order.includes(turn_id));
  for (const [index, { position }] of moved.entries()) {
    const turnId = order[index];
    if (turnId === moved[index]?.turn_id) continue;
    database.statement("UPDATE turns SET position = ? WHERE turn_id = ?").run(position, turnId ?? "");
  }
}

function insertTurn(database: OpenDatabase, turn: AcceptedTurn): void {
  database
    .statement("INSERT OR IGNORE INTO turns (turn_id, client_turn_id, state, body, position) VALUES (?, ?, 'queued', ?, ?)")
    .run(turn.turnId, turn.clientTurnId ?? null, JSON.stringify(turn), turn.position);
}

export function saveTotals(database: OpenDatabase, totals: SessionTotals): void {
  database
    .statement(
      "UPDATE session SET status = ?, last_seq = ?, updated_at = ?, input_tokens = ?, output_tokens = ?, cost_amount = ?, cost_currency = ?",
    )
    .run(
      totals.status,
      totals.lastSeq,
      totals.updatedAt,
      totals.inputTokens,
      totals.outputTokens,
      totals.cost?.amount ?? null,
      totals.cost?.currency ?? null,
    );
}

/** The turns of a session that have not ended. */
export interface OpenTurns {
  /** The turn that was running when the process exited. */
  running: string | null;
  /** Queued turns in the order in which they run. */
  queued: AcceptedTurn[];
  /** Turns withdrawn from the queue whose start and end are not in the log yet. */
  withdrawn: AcceptedTurn[];
  /** Whether a turn has ever been accepted. */
  hadTurns: boolean;
  /** Whether a turn has ever started. */
  hasRunTurns: boolean;
}

/** Data needed to load a session. */
export interface HydratedSession extends OpenTurns {
  row: SessionRow;
}

/** Reads the turns that have not ended. */
export function readOpenTurns(database: OpenDatabase): OpenTurns {
  const rows = database.statement("SELECT turn_id, state, body, position FROM turns WHERE state <> 'ended' ORDER BY position").all() as {
    turn_id: string;
    state: string;
    body: string;
    position: number;
  }[];
  const inState = (wanted: string) =>
    rows.filter(({ state }) => state === wanted).map(({ body, position }): AcceptedTurn => ({ ...JSON.parse(body), position }));
  return {
    running: rows.find(({ state }) => state === "running")?.turn_id ?? null,
    queued: inState("queued"),
    withdrawn: inState("withdrawn"),
    hadTurns: database.statement("SELECT 1 FROM turns LIMIT 1").get() !== undefined,
    hasRunTurns: database.statement("SELECT 1 FROM turns WHERE state IN ('running', 'ended') LIMIT 1").get() !== undefined,
  };
}

/** Counts the queued turns. */
export function countQueuedTurns(database: OpenDatabase): number {
  const row = database.statement(`SELECT count(*) AS count FROM turns WHERE ${QUEUED}`).get() as { count: number };
  return row.count;
}
