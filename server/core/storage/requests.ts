import type { DataSync } from "../../../packages/event-log/data-sync.ts";
import type { EventPage } from "../../../packages/event-log/replay.ts";
import type { ChangeNotification } from "./change-notifications.ts";
import type { Folders } from "./data-folder/layout.ts";
import type { TransferredError } from "./fault.ts";
import type { RoomLogRequest, RoomLogState, RoomSelection, SelectedEvents } from "./projections/room-database.ts";
import type { HydratedSession } from "./projections/session-database.ts";
import type { Migrations } from "./schema/schema.ts";
import type { DatabaseName } from "./sqlite/database-pool.ts";
import type { WalPosition } from "./wal/write-ahead-log.ts";

/** A SQL column value. */
export type SqlValue = string | number | null;

/** A statement of a transaction. */
export interface Statement {
  sql: string;
  params: readonly SqlValue[];
  /** Expected number of changed rows. The transaction is rolled back if it differs. */
  expectChanges?: number;
  /** Reaches the listeners of `storage.onNotification` on every gateway once `transact` has committed, even if no row has changed. */
  notification?: ChangeNotification;
}

/** Statements that take effect together or not at all. */
export interface Change {
  database: DatabaseName;
  statements: readonly Statement[];
}

/** Number of changed rows of each statement of a change, or the error that prevented it. */
export type ChangeOutcome = number[] | TransferredError;

/** The database that events are applied to: that of a session, or the registry of a tenant. */
export type WalScope = { sessionId: string } | { tenantId: string };

/** Calls to the writer thread, with their request and result types. */
export interface WriterCalls {
  /** Applies what earlier processes have left in the write-ahead log. */
  recover: { request: { sync: DataSync }; result: { nextSegment: number; unreadableBytes: number } };
  /** Makes changes. Returns the outcome of each. */
  transact: { request: { changes: Change[] }; result: ChangeOutcome[] };
  /** Makes a change. Returns the rows that each of its statements returns. */
  transactAndRead: { request: Change; result: Record<string, SqlValue>[][] };
  /** Announces new commits in the write-ahead log. Returns whether the backlog is small enough for more. */
  committed: { request: { position: WalPosition }; result: boolean };
  /** Applies a part of the backlog, so that other calls need not wait for all of it. Returns whether more commits may follow. */
  reduceBacklog: { request: Record<string, never>; result: boolean };
  /**
   * Applies the committed events to a database. Returns false if the disk is full; `query` and `events` of the writer include the events all the
   * same.
   */
  applyWal: { request: { position: WalPosition; scope: WalScope }; result: boolean };
  /** Reads rows from the database of a session, including events that have not been applied. */
  query: { request: { sessionId: string; sql: string; params: readonly SqlValue[] }; result: Record<string, SqlValue>[] };
  /** Like `events` of the reader, but includes events that have not been applied. */
  events: { request: ReaderCalls["events"]["request"]; result: EventPage };
  hydrate: {
    request: { position: WalPosition; tenantId: string; sessionId: string; mayHaveLostEvents: boolean };
    result: HydratedSession | null;
  };
  /** Applies the committed events of a tenant's rooms. */
  applyRoomEvents: { request: { position: WalPosition; tenantId: string }; result: null };
  /** Applies them, and opens the log of a room. */
  openRoomLog: {
    request: { position: WalPosition; tenantId: string; log: RoomLogRequest; mayHaveLostEvents: boolean };
    result: RoomLogState;
  };
  /** Applies them, and closes their database. */
  closeRooms: { request: { position: WalPosition; tenantId: string }; result: null };
  /** Applies all committed events, and closes some databases. */
  release: { request: { position: WalPosition; databases: readonly DatabaseName[] }; result: null };
  /** Rewrites a database, so that its files hold nothing that was deleted. */
  vacuum: { request: { database: DatabaseName }; result: null };
  /** In a cluster: accepts the events of a session, which the registry in PostgreSQL has. */
  beginCopy: { request: { sessionId: string; epoch: string }; result: null };
  /** In a cluster: fails if another program has removed or changed one of some copies. */
  verify: { request: { databases: readonly DatabaseName[] }; result: null };
  /** In a cluster: closes copies, and removes their files. */
  remove: { request: { databases: readonly DatabaseName[] }; result: null };
  /** In a cluster: removes the database of a session, and drops its pending events. */
  removeCopy: { request: { position: WalPosition; sessionId: string }; result: null };
  /** Applies all events, and closes all databases. */
  close: { request: { position: WalPosition }; result: null };
}

/** Calls to the reader thread, with their request and result types. */
export interface ReaderCalls {
  query: { request: { database: DatabaseName; sql: string; params: readonly SqlValue[] }; result: Record<string, SqlValue>[] };
  /** Returns events after `afterSeq` up to `untilSeq`, limited by `maxBytes` and `maxCount`, but at least one if there is any. */
  events: { request: { sessionId: string; afterSeq: number; untilSeq: number; maxBytes: number; maxCount: number }; result: EventPage };
  roomEvents: { request: { tenantId: string; selection: RoomSelection }; result: SelectedEvents };
  /** Checks that the thread is running. */
  ping: { request: Record<string, never>; result: null };
  /** Closes a database before it is removed. */
  release: { request: { database: DatabaseName }; result: null };
  close: { request: Record<string, never>; result: null };
}

/** Message to a thread. */
export interface CallMessage {
  id: number;
  call: string;
  request: unknown;
}

/** Message from a thread: the result of a call, a fault that occurred in the background, or the tenants whose journals have new entries. */
export type ThreadMessage =
  | { id: number; result: unknown }
  | { id: number; error: TransferredError }
  | { fault: { sessionId: string; tenantId: string; error: TransferredError } }
  | { recorded: string[] };

/** Start parameters of a thread. */
export interface ThreadOptions {
  /** Further data for the module. */
  settings?: unknown;
  /** URL of the module that the thread runs. */
  module: string;
  root: Folders;
  /** Maximum number of open databases. */
  databases: number;
}

/** Options of the writer and the reader. */
export interface StorageThreadOptions extends ThreadOptions {
  settings: Migrations;
}
