import { mkdirSync } from "node:fs";
import { StorageError, toStorageError } from "../../../packages/event-log/storage-error.ts";
import { syncPath } from "../util/files.ts";
import { lockFolder } from "./data-folder/folder-lock.ts";
import { Layout } from "./data-folder/layout.ts";
import { type Fault, syncFault } from "./fault.ts";
import { readEvents } from "./projections/read-events.ts";
import { openRoomLog } from "./projections/room-database.ts";
import type { StorageThreadOptions, WriterCalls } from "./requests.ts";
import { applyChanges, readStatement } from "./sqlite/apply-changes.ts";
import { DatabasePool, type OpenDatabase, WRITER_IDLE_MS } from "./sqlite/database-pool.ts";
import { DatabaseSyncer } from "./sqlite/database-syncer.ts";
import { type Handlers, post } from "./thread.ts";
import { LogApplier } from "./wal/log-applier.ts";

/** Interval for applying events whose delay has passed, in ms. */
const APPLY_INTERVAL_MS = 250;
/** Time after which applying events is interrupted to handle other calls, in ms. */
const APPLY_SLICE_MS = 4;
/** Size of the backlog from which it is applied before further commits. */
const BACKLOG_BYTES = 64 * 1024 * 1024;
/** Time without calls after which checkpoints run, in ms. */
const IDLE_MS = 1000;
/** Size of a write-ahead log from which a checkpoint runs if the writer is idle. */
const IDLE_WAL_BYTES = 256 * 1024;
/** Delay before new entries in journals are announced, in ms. */
const ANNOUNCE_MS = 20;
/** Delay before applying events is retried after a failure, in ms. */
const RETRY_MS = 1000;

/** The work of the writer thread. Locks the data folder until the thread ends, or until `release`. */
export class Writer {
  readonly handlers: Handlers<WriterCalls>;
  readonly #unlock: () => void;
  readonly #pool: DatabasePool;
  readonly #applier: LogApplier;
  /** Databases whose write-ahead log is being written to the disk. */
  readonly #emptying = new Set<OpenDatabase>();
  #applyTimer: NodeJS.Timeout | undefined;
  #idleTimer: NodeJS.Timeout | undefined;
  #announceTimer: NodeJS.Timeout | undefined;

  constructor({ root, databases, settings: migrations }: StorageThreadOptions) {
    const layout = new Layout(root);
    this.#unlock = lockFolder(layout.root);
    mkdirSync(layout.journal, { recursive: true });
    const syncer = layout.hasCopies ? undefined : new DatabaseSyncer(layout, (error) => report([syncFault(error)]));
    this.#pool = new DatabasePool({
      layout,
      migrations,
      capacity: databases,
      readonly: false,
      syncer,
      idleMs: WRITER_IDLE_MS,
      isNeeded: (name) => this.#applier.hasBacklog(name),
    });
    this.#applier = new LogApplier({ pool: this.#pool, layout, syncer, onFault: (fault) => report([fault]) });
    this.handlers = this.#createHandlers(this.#pool, this.#applier, syncer);
  }

  /** Frees what the end of the thread would free. Call it after `close`. */
  release(): void {
    this.#clearTimers();
    this.#pool.close();
    this.#unlock();
  }

  #createHandlers(pool: DatabasePool, applier: LogApplier, syncer: DatabaseSyncer | undefined): Handlers<WriterCalls> {
    return {
      recover: async ({ sync }) => {
        await syncer?.start(sync);
        const { nextSegment, unreadableBytes, faults } = applier.recover(true);
        report(faults);
        await syncer?.settled();
        return { nextSegment, unreadableBytes };
      },
      ...databaseCalls(pool),
      committed: ({ position }) => {
        applier.ingest(position);
        report(applier.applyUrgent());
        this.#announceNow();
        return applier.backlogBytes <= BACKLOG_BYTES;
      },
      reduceBacklog: () => {
        const faults = applier.applyAll(performance.now() + APPLY_SLICE_MS);
        report(faults);
        // What could not be applied is retried in the background.
        return faults.length > 0 || applier.backlogBytes <= BACKLOG_BYTES;
      },
      applyWal: ({ position, scope }) => {
        applier.ingest(position);
        if ("sessionId" in scope) {
          // The reader thread is next, and would take a missing copy for an empty log.
          pool.verify({ kind: "session", sessionId: scope.sessionId });
          return applier.applySession(scope.sessionId);
        }
        report(applier.applyToRegistry(scope.tenantId));
        return true;
      },
      query: ({ sessionId, sql, params }) => {
        return applier.read(sessionId, (opened) => opened.statement(sql).all(...params));
      },
      events: (request) => {
        return applier.read(request.sessionId, (opened) => readEvents(opened, request));
      },
      hydrate: ({ position, tenantId, sessionId, mayHaveLostEvents }) => {
        applier.ingest(position);
        const hydrated = applier.hydrate(tenantId, sessionId, mayHaveLostEvents);
        return mayHaveLostEvents ? syncer?.syncAll().then(() => hydrated) : hydrated;
      },
      applyRoomEvents: ({ position, tenantId }) => {
        applier.ingest(position);
        applier.rooms.apply(tenantId);
        return null;
      },
      openRoomLog: async ({ position, tenantId, log, mayHaveLostEvents }) => {
        applier.ingest(position);
        applier.rooms.apply(tenantId);
        const state = openRoomLog(pool.get({ kind: "rooms", tenantId }), log, mayHaveLostEvents);
        // The row of a log must be on the disk before its events.
        if (mayHaveLostEvents || state.lastSeq === 0) await syncer?.syncPrimary();
        return state;
      },
      closeRooms: ({ position, tenantId }) => {
        applier.ingest(position);
        try {
          applier.rooms.apply(tenantId);
        } catch (error) {
          // A corrupt database must not prevent that its tenant is suspended or purged.
          report([{ sessionId: "", tenantId, error: toStorageError(error) }]);
        }
        pool.release({ kind: "rooms", tenantId });
        return null;
      },
      release: async ({ position, databases }) => {
        applier.ingest(position);
        report(applier.applyAll());
        for (const database of databases) pool.release(database);
        await syncer?.settled();
        return null;
      },
      beginCopy: ({ sessionId, epoch }) => {
        applier.beginCopy(sessionId, epoch);
        return null;
      },
      removeCopy: ({ position, sessionId }) => {
        applier.ingest(position);
        applier.removeCopy(sessionId);
        return null;
      },
      close: async ({ position }) => {
        this.#clearTimers();
        applier.ingest(position);
        report(applier.applyAll());
        applier.finish();
        pool.close();
        await syncer?.settled();
        return null;
      },
    };
  }

  #clearTimers(): void {
    for (const timer of [this.#applyTimer, this.#idleTimer, this.#announceTimer]) clearTimeout(timer);
  }

  /** Announces new entries in journals soon. Many changes are announced together, because a message costs as much as a change. */
  #announceEntries(): void {
    if (this.#pool.recorded.size > 0) this.#announceTimer ??= setTimeout(() => this.#announceNow(), ANNOUNCE_MS);
  }

  #announceNow(): void {
    clearTimeout(this.#announceTimer);
    this.#announceTimer = undefined;
    if (this.#pool.recorded.size > 0) post({ recorded: [...this.#pool.recorded] });
    this.#pool.recorded.clear();
  }

  /** Schedules the background work: applying events soon, and checkpoints when the writer is idle, or at once if a log is large. */
  schedule(): void {
    this.#announceEntries();
    this.#checkpointLogs();
    if (this.#applier.backlogBytes > 0 && this.#applyTimer === undefined)
      this.#applyTimer = setTimeout(() => this.#applySlice(), APPLY_INTERVAL_MS);
    this.#idleTimer?.refresh();
    this.#idleTimer ??= setTimeout(() => this.#checkpointLogs(IDLE_WAL_BYTES), IDLE_MS);
  }

  #applySlice(): void {
    this.#applyTimer = undefined;
    const before = this.#applier.backlogBytes;
    const faults = this.#applier.applyUntil(performance.now() + APPLY_SLICE_MS);
    report(faults);
    this.#announceEntries();
    this.#checkpointLogs();
    if (this.#applier.backlogBytes === 0) return;
    const wait = faults.length > 0 ? RETRY_MS : APPLY_INTERVAL_MS;
    this.#applyTimer = setTimeout(() => this.#applySlice(), this.#applier.backlogBytes === before ? wait : 0);
  }

  /** Empties write-ahead logs of a size. Without a size, those that are too large. */
  #checkpointLogs(from = Number.POSITIVE_INFINITY): void {
    for (const database of this.#pool.values()) {
      reportingFailures(() => {
        if (!database.hasLogOf(Math.min(from, database.largestLog))) return;
        // The log grows faster than the disk writes it.
        if (this.#emptying.has(database)) database.checkpoint();
        else void this.#emptyLog(database);
      });
    }
  }

  /** Waits for the disk before the checkpoint, which would otherwise delay all calls until the disk has written the log. */
  async #emptyLog(database: OpenDatabase): Promise<void> {
    this.#emptying.add(database);
    // The checkpoint writes the log, too, and reports a failure.
    await syncPath(`${database.path}-wal`).catch(() => undefined);
    this.#emptying.delete(database);
    reportingFailures(() => database.checkpoint());
  }
}

function report(faults: readonly Fault[]): void {
  for (const { sessionId, tenantId, error } of faults) {
    post({ fault: { sessionId, tenantId, error: { failure: error.failure, message: error.message } } });
  }
}

function reportingFailures(checkpoint: () => void): void {
  try {
    checkpoint();
  } catch (error) {
    // The log has everything that was committed, so this affects nobody yet.
    const { failure, message } = toStorageError(error);
    report([{ sessionId: "", tenantId: "", error: new StorageError(failure, `Emptying a write-ahead log failed: ${message}`) }]);
  }
}

/** Names of the writer's calls that do not involve the write-ahead log. */
type DatabaseCall = "transact" | "transactAndRead" | "verify" | "vacuum" | "remove";

type DatabaseCalls = { [Name in DatabaseCall]: (request: WriterCalls[Name]["request"]) => WriterCalls[Name]["result"] };

export function databaseCalls(pool: DatabasePool): DatabaseCalls {
  return {
    transact: ({ changes }) => applyChanges(pool, changes),
    transactAndRead({ database, statements }) {
      const opened = pool.get(database);
      return opened.transaction(() => statements.map((statement) => readStatement(opened, statement)));
    },
    verify({ databases }) {
      for (const database of databases) pool.verify(database);
      return null;
    },
    vacuum({ database }) {
      pool.get(database).vacuum();
      return null;
    },
    remove({ databases }) {
      for (const database of databases) pool.remove(database);
      return null;
    },
  };
}
