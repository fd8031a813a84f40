import { randomUUID } from "node:crypto";
import { closeSync, fsyncSync, mkdirSync, openSync } from "node:fs";
import { open } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join, resolve } from "node:path";
import { readBootId } from "../../event-log/boot-id.ts";
import { epochAfterLoss } from "../../event-log/epoch.ts";
import { Log } from "../../event-log/log.ts";
import { LogBroadcaster } from "../../event-log/log-broadcaster.ts";
import type { EventSource } from "../../event-log/replay.ts";
import { toStorageError } from "../../event-log/storage-error.ts";
import { textFrames } from "../../event-log/text-frame.ts";
import { SECTION, type SectionDraft } from "../../event-log/wal-format.ts";
import { ANY_EVENT, type RoomDefinition } from "./core/definitions.ts";
import { headOf, parseEvent } from "./core/events.ts";
import { RETENTION_MS } from "./core/limits.ts";
import type { DefinitionStore, HistorySelection, OpenedLog, Pruning, RemovedEvents, RoomStorage } from "./core/storage.ts";
import { localEventLog } from "./local-event-log.ts";

const VERSION = 1;
const SCHEMA = `
  CREATE TABLE logs (number INTEGER PRIMARY KEY, id TEXT NOT NULL UNIQUE, epoch TEXT NOT NULL, last_seq INTEGER NOT NULL) STRICT;
  CREATE TABLE events (
    log INTEGER NOT NULL, seq INTEGER NOT NULL, name TEXT NOT NULL, ts INTEGER NOT NULL, json TEXT NOT NULL, UNIQUE (log, seq)
  ) STRICT;
  CREATE INDEX events_by_name ON events (log, name, seq);
  CREATE TABLE removed (log INTEGER NOT NULL, name TEXT NOT NULL, seq INTEGER NOT NULL, PRIMARY KEY (log, name)) STRICT;
  CREATE TABLE rooms (id TEXT PRIMARY KEY, definition TEXT NOT NULL) STRICT;`;
/** Number of the log with an ID. */
const LOG = "(SELECT number FROM logs WHERE id = ?)";
/** Events of one name; the parameter is a JSON array with it. */
const NAMED = "name = ? ->> 0";
/** Events of all names but those of a JSON array. */
const OTHERS = "name NOT IN (SELECT value FROM json_each(?))";
/** Maximum number of events that one query of a replay reads. With the largest events, that is 17 MiB. */
const PAGE_EVENTS = 256;

/** Storage in a database. The events of a tick are one transaction, which is synced before they are published. */
class FolderStorage implements RoomStorage {
  readonly broadcaster = new LogBroadcaster();
  readonly #database: Database;
  readonly #statements = new Map<string, Statement>();
  readonly #eventLog = localEventLog(this.broadcaster, (drafts) => this.#commit(drafts));
  readonly #path: string;
  #isClosed = false;

  readonly events: EventSource = {
    applyWal: async () => undefined,
    events: async ({ logId, afterSeq, untilSeq, maxBytes, maxCount }) => {
      const limit = Math.min(maxCount, PAGE_EVENTS);
      const select = `SELECT seq, json FROM events WHERE log = ${LOG} AND seq > ? AND seq <= ? ORDER BY seq LIMIT ?`;
      const rows = this.#sql<{ seq: number; json: string }>(select).all(logId, afterSeq, untilSeq, limit);
      const texts: string[] = [];
      let bytes = 0;
      for (const { json } of rows) {
        if (bytes >= maxBytes) break;
        texts.push(json);
        bytes += json.length;
      }
      const isComplete = texts.length === rows.length && rows.length < limit;
      return { frames: textFrames(texts), count: texts.length, lastSeq: isComplete ? untilSeq : (rows[texts.length - 1]?.seq ?? untilSeq) };
    },
  };

  readonly definitions: DefinitionStore = {
    all: () =>
      this.#sql<{ definition: string }>("SELECT definition FROM rooms ORDER BY rowid")
        .all()
        .map(({ definition }) => JSON.parse(definition) as RoomDefinition),
    create: (room) => this.#changeDurably(() => this.#sql("REPLACE INTO rooms VALUES (?, ?)").run(room.id, JSON.stringify(room))),
    delete: (roomId) => this.#changeDurably(() => this.#sql("DELETE FROM rooms WHERE id = ?").run(roomId)),
  };

  constructor(database: Database, path: string) {
    this.#path = path;
    this.#database = database;
  }

  async open(logId: string): Promise<OpenedLog> {
    const select = this.#sql<{ epoch: string; last_seq: number }>("SELECT epoch, last_seq FROM logs WHERE id = ?");
    const [known] = select.all(logId);
    const { epoch, last_seq } = known ?? { epoch: randomUUID(), last_seq: 0 };
    if (known === undefined) {
      await this.#changeDurably(() => this.#sql("INSERT INTO logs (id, epoch, last_seq) VALUES (?, ?, 0)").run(logId, epoch));
    }
    const removed = this.#sql<{ name: string; seq: number }>(`SELECT name, seq FROM removed WHERE log = ${LOG}`).all(logId);
    const identified = `SELECT json FROM events WHERE log = ${LOG} AND ts > ? AND json LIKE '%"clientEventId":%' ORDER BY seq`;
    const recent = this.#sql<{ json: string }>(identified)
      .all(logId, Date.now() - RETENTION_MS)
      .flatMap(({ json }) => {
        const { from, clientEventId, seq, ts } = parseEvent(json);
        return clientEventId === undefined ? [] : { from, clientEventId, seq, ts };
      });
    const log = new Log(this.#eventLog, SECTION.roomEvents, "", logId, last_seq);
    return { log, epoch, removed: Object.fromEntries(removed.map(({ name, seq }) => [name, seq])), recent };
  }

  async history({ logId, event, except = [], untilSeq, start, end }: HistorySelection): Promise<string[]> {
    const names = event === undefined ? OTHERS : NAMED;
    return this.#sql<{ json: string }>(
      `SELECT json FROM events WHERE log = ${LOG} AND ${names} AND seq <= ? ORDER BY seq DESC LIMIT ? OFFSET ?`,
    )
      .all(logId, JSON.stringify(event === undefined ? except : [event]), untilSeq, end - start, start)
      .map(({ json }) => json);
  }

  async prune({ logId, before, limits, otherwise }: Pruning): Promise<RemovedEvents> {
    const groups = [
      ...Object.entries(limits).map(([name, limit]) => ({ name, limit, condition: NAMED, names: [name] })),
      { name: ANY_EVENT, limit: otherwise, condition: OTHERS, names: Object.keys(limits) },
    ];
    const removed = this.#change(() =>
      groups.flatMap(({ name, limit, condition, names }) => {
        const group = `FROM events WHERE log = ${LOG} AND ${condition}`;
        const key = [logId, JSON.stringify(names)];
        const newest = `SELECT seq FROM (SELECT seq, ts ${group} ORDER BY seq DESC LIMIT -1 OFFSET ?) WHERE ts < ? LIMIT 1`;
        const [last] = this.#sql<{ seq: number }>(newest).all(...key, limit, before);
        if (last === undefined) return [];
        this.#sql(`DELETE ${group} AND seq <= ?`).run(...key, last.seq);
        this.#sql(`REPLACE INTO removed VALUES (${LOG}, ?, ?)`).run(logId, name, last.seq);
        return [[name, last.seq] as const];
      }),
    );
    return Object.fromEntries(removed);
  }

  async delete(logId: string): Promise<void> {
    await this.#changeDurably(() => {
      for (const table of ["events", "removed"]) this.#sql(`DELETE FROM ${table} WHERE log = ${LOG}`).run(logId);
      this.#sql("DELETE FROM logs WHERE id = ?").run(logId);
    });
  }

  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#database.close();
  }

  async #commit(drafts: readonly SectionDraft[]): Promise<Buffer[]> {
    // After a sync has failed, the same events are committed again.
    const insert = this.#sql(`REPLACE INTO events VALUES (${LOG}, ?, ?, ?, ?)`);
    const advance = this.#sql("UPDATE logs SET last_seq = ? WHERE id = ?");
    await this.#changeDurably(() => {
      for (const { logId, firstSeq, texts } of drafts) {
        for (const [index, json] of texts.entries()) {
          const { name, ts } = headOf(json);
          insert.run(logId, firstSeq + index, name, ts, json);
        }
        advance.run(firstSeq + texts.length - 1, logId);
      }
    });
    return drafts.map(({ texts }) => textFrames(texts));
  }

  /** Runs a transaction, and waits until it is on the disk. @throws StorageError */
  async #changeDurably(run: () => unknown): Promise<void> {
    this.#change(run);
    await syncLog(this.#path);
  }

  /** Runs a transaction. @throws StorageError */
  #change<Result>(run: () => Result): Result {
    try {
      return this.#database.transaction(run)();
    } catch (error) {
      throw toStorageError(error);
    }
  }

  #sql<Row = unknown>(sql: string): Statement<Row> {
    const statement = this.#statements.get(sql) ?? this.#database.prepare(sql);
    this.#statements.set(sql, statement);
    return statement as Statement<Row>;
  }
}

/** Syncs the write-ahead log of a database without blocking the event loop. @throws StorageError */
async function syncLog(path: string): Promise<void> {
  try {
    const log = await open(`${path}-wal`, "r+");
    await log.datasync().finally(() => log.close());
  } catch (error) {
    // Closing the database syncs it, and removes the log.
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw toStorageError(error);
  }
}

/** Creates a folder and its parents, and syncs their entries, which a power cut could otherwise remove with all content. */
function createFolder(folder: string): void {
  const first = mkdirSync(folder, { recursive: true, mode: 0o700 });
  // Windows cannot sync a folder.
  if (first === undefined || process.platform === "win32") return;
  for (let created = folder; created.length >= first.length; created = dirname(created)) {
    const parent = openSync(dirname(created), "r");
    try {
      fsyncSync(parent);
    } finally {
      closeSync(parent);
    }
  }
}

/**
 * Gives all logs a new epoch if the machine has crashed under a version up to 0.4.0, which published events before it synced them. Always
 * writes, so that its commit also syncs what a killed process has left in the page cache.
 */
function recover(database: Database): void {
  database.exec("CREATE TABLE IF NOT EXISTS in_use (boot_id TEXT NOT NULL) STRICT");
  if (database.prepare("SELECT 1 FROM in_use WHERE boot_id <> ?").all(readBootId()).length > 0) {
    const logs = database.prepare<{ id: string; epoch: string; last_seq: number }>("SELECT id, epoch, last_seq FROM logs").all();
    const renew = database.prepare("UPDATE logs SET epoch = ? WHERE id = ?");
    for (const { id, epoch, last_seq } of logs) renew.run(epochAfterLoss(epoch, last_seq), id);
  }
  database.exec("DELETE FROM in_use");
  database.exec(`PRAGMA user_version = ${VERSION}`);
}

/**
 * Stores events, and the rooms that clients create, in `rooms.db` in a folder. One process uses it at a time.
 *
 * @throws Error if the folder is in use, or its database cannot be read
 */
export function folderStorage(folder: string): RoomStorage {
  createFolder(resolve(folder));
  const path = join(folder, "rooms.db");
  const database = openDatabase(path);
  try {
    database.exec("PRAGMA fullfsync = ON");
    database.exec("PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; BEGIN EXCLUSIVE");
    const version = database.prepare<{ user_version: number }>("PRAGMA user_version").all()[0]?.user_version;
    if (version === 0) database.exec(SCHEMA);
    else if (version !== VERSION) throw new Error("a newer version of @diminuendo/rooms has written it");
    recover(database);
    database.exec("COMMIT; PRAGMA synchronous = NORMAL");
    return new FolderStorage(database, path);
  } catch (error) {
    database.close();
    const reason = (error as { code?: string }).code === "SQLITE_BUSY" ? "another server uses it" : (error as Error).message;
    throw new Error(`Cannot open ${path}: ${reason}.`, { cause: error });
  }
}

type SqlValue = string | number;

/** A prepared statement. */
interface Statement<Row = unknown> {
  run(...values: SqlValue[]): unknown;
  all(...values: SqlValue[]): Row[];
}

/** The part of a database that `better-sqlite3` and `bun:sqlite` have in common. */
interface Database {
  exec(sql: string): unknown;
  prepare<Row = unknown>(sql: string): Statement<Row>;
  transaction<Result>(run: () => Result): () => Result;
  close(): void;
}

/** Opens a database with the driver of the runtime, which is loaded only now. @throws Error if the driver is not installed */
export function openDatabase(path: string): Database {
  const load = createRequire(import.meta.url);
  if (process.versions["bun"] !== undefined) return new (load("bun:sqlite").Database)(path);
  try {
    return new (load("better-sqlite3"))(path, { timeout: 0 });
  } catch (error) {
    if ((error as { code?: string }).code !== "MODULE_NOT_FOUND") throw error;
    throw new Error("Rooms in a folder need the package better-sqlite3. Install it with: npm install better-sqlite3", { cause: error });
  }
}
