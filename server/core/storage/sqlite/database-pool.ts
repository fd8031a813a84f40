import { existsSync, rmSync } from "node:fs";
import { toStorageError } from "../../../../packages/event-log/storage-error.ts";
import type { Layout } from "../data-folder/layout.ts";
import type { Migrations } from "../schema/schema.ts";
import { CopyWatch } from "./copy-watch.ts";
import { createFilled, createSynced, openExclusively, openForReading, openForWriting } from "./database-files.ts";
import type { DatabaseSyncer } from "./database-syncer.ts";
import type { OpenDatabase } from "./open-database.ts";

export type { OpenDatabase };

/** Identifies a database. */
export type DatabaseName =
  | { kind: "platform" }
  | { kind: "registry"; tenantId: string }
  | { kind: "rooms"; tenantId: string }
  | { kind: "session"; sessionId: string };

/** Options of a `DatabasePool`. */
export interface PoolOptions {
  layout: Layout;
  migrations: Migrations;
  /** Maximum number of open databases. */
  capacity: number;
  readonly: boolean;
  /** Without it, changes reach the disk with the next checkpoint. */
  syncer?: DatabaseSyncer | undefined;
  /** Time without use after which a database of a tenant or session is closed, in ms. Default: never. */
  idleMs?: number;
  /** Whether a database will be used soon, so that it is not closed as idle. */
  isNeeded?: (name: DatabaseName) => boolean;
}

/** Idle times of the threads' pools. The writer closes last, because only it can remove the files of a write-ahead log. */
export const READER_IDLE_MS = 2000;
export const WRITER_IDLE_MS = 3000;

/** Open databases. When there are too many, the least recently used one is closed. */
export class DatabasePool {
  readonly #options: PoolOptions;
  readonly #open = new Map<string, OpenDatabase>();
  /** Time of the last use by path, the oldest first. Has only the databases that are closed when idle. */
  readonly #usedAt = new Map<string, { name: DatabaseName; time: number }>();
  #idleTimer: NodeJS.Timeout | undefined;
  /** Tenants whose journals have new entries that were not announced yet. */
  readonly recorded = new Set<string>();
  /** Null unless this pool writes the copies of a cluster. */
  readonly #watch: CopyWatch | null;

  constructor(options: PoolOptions) {
    this.#options = options;
    this.#watch = options.layout.hasCopies && !options.readonly ? new CopyWatch() : null;
  }

  /** Maximum number of open databases. */
  get capacity(): number {
    return this.#options.capacity;
  }

  /** Whether the databases are copies of logs in PostgreSQL. There are no registries then. */
  get hasCopies(): boolean {
    return this.#options.layout.hasCopies;
  }

  /**
   * Opens a database. A writable pool creates it if it is missing, and migrates its schema.
   *
   * @throws StorageError `corrupt` if the file is empty or was written by a newer version of this program, or if it is a copy that
   * fails `verify`
   */
  get(name: DatabaseName): OpenDatabase {
    const path = databasePath(this.#options.layout, name);
    this.#watch?.verify(path);
    if (name.kind !== "platform") this.#markUsed(path, name);
    const known = this.#open.get(path);
    if (known !== undefined) {
      this.#open.delete(path);
      this.#open.set(path, known);
      return known;
    }
    const { layout, syncer } = this.#options;
    const migrations = this.#options.migrations[name.kind];
    if (syncer !== undefined) createSynced(path, name.kind, migrations, layout.root);
    const opened = this.#options.readonly
      ? openForReading(path, name.kind, migrations)
      : openForWriting(path, name.kind, migrations, {
          onCommit: () => syncer?.committed(path, name.kind === "session"),
          aroundCheckpoint: (run) => (this.#watch === null ? run() : this.#watch.checkpoint(path, run)),
        });
    if (name.kind !== "session") syncer?.configure(opened);
    this.#open.set(path, opened);
    this.#watch?.opened(path, databaseLabel(name));
    if (this.#open.size > this.#options.capacity) this.#closeOldest(path);
    return opened;
  }

  /**
   * Creates the database of a session with its first content, and leaves it closed.
   *
   * @param fill see `createFilled`
   * @returns undefined if the database exists, or is a copy, which has to be watched from its start
   */
  create<T>(sessionId: string, fill: (database: OpenDatabase, file: string) => T): T | undefined {
    if (this.hasCopies || this.exists({ kind: "session", sessionId })) return undefined;
    const path = this.#options.layout.sessionDatabase(sessionId);
    const result = createFilled(path, fill);
    this.#options.syncer?.committed(path, true);
    return result;
  }

  /** Opens a database like `get`, but never creates it. Returns undefined if it is missing. */
  find(name: DatabaseName): OpenDatabase | undefined {
    return this.exists(name) ? this.get(name) : undefined;
  }

  exists(name: DatabaseName): boolean {
    const path = databasePath(this.#options.layout, name);
    return this.#open.has(path) || this.#watch?.has(path) || existsSync(path);
  }

  /**
   * Reads a database, also if it is closed and the disk has no space for its shared-memory file.
   *
   * @param run is repeated in that case
   */
  read<T>(name: DatabaseName, run: (database: OpenDatabase) => T): T {
    try {
      return run(this.get(name));
    } catch (error) {
      if (toStorageError(error).failure !== "full") throw error;
      this.release(name);
      // The writer reads a session then, together with the events that it could not apply.
      if (name.kind === "session") throw error;
    }
    const database = openExclusively(databasePath(this.#options.layout, name));
    try {
      return run(database);
    } finally {
      database.close();
    }
  }

  /** In a cluster: checks that a copy is as this pool has left it, without opening it. @throws StorageError `corrupt` */
  verify(name: DatabaseName): void {
    this.#watch?.verify(databasePath(this.#options.layout, name));
  }

  /** Closes a database if it is open. A copy stays open if its write-ahead log cannot be emptied. */
  release(name: DatabaseName): void {
    this.#close(databasePath(this.#options.layout, name));
  }

  /** Closes a database, and removes its files. */
  remove(name: DatabaseName): void {
    const path = databasePath(this.#options.layout, name);
    this.#forget(path);
    for (const suffix of ["", "-wal", "-shm"]) rmSync(`${path}${suffix}`, { force: true });
  }

  /** Every open database. */
  values(): Iterable<OpenDatabase> {
    return this.#open.values();
  }

  close(): void {
    for (const database of this.#open.values()) database.close();
    this.#open.clear();
    this.#usedAt.clear();
    clearTimeout(this.#idleTimer);
    this.#idleTimer = undefined;
  }

  #markUsed(path: string, name: DatabaseName): void {
    const { idleMs } = this.#options;
    if (idleMs === undefined) return;
    this.#usedAt.delete(path);
    this.#usedAt.set(path, { name, time: performance.now() });
    this.#idleTimer ??= setTimeout(() => this.#closeIdle(idleMs), idleMs).unref();
  }

  /** Closes one database at a time, so that calls wait for at most one checkpoint. Leaves no timer after the last one. */
  #closeIdle(idleMs: number): void {
    const [oldest] = this.#usedAt;
    if (oldest !== undefined && oldest[1].time + idleMs <= performance.now()) {
      const [path, { name }] = oldest;
      this.#usedAt.delete(path);
      if (!this.#options.isNeeded?.(name)) this.#close(path);
      if (this.#open.has(path)) this.#markUsed(path, name);
    }
    const [next] = this.#usedAt.values();
    this.#idleTimer =
      next === undefined
        ? undefined
        : setTimeout(() => this.#closeIdle(idleMs), Math.max(1, next.time + idleMs - performance.now())).unref();
  }

  #closeOldest(newest: string): void {
    for (const path of this.#open.keys()) {
      if (path === newest || this.#open.size <= this.#options.capacity) return;
      this.#close(path);
    }
  }

  #close(path: string): void {
    const database = this.#open.get(path);
    if (database === undefined || (this.#watch !== null && !tryTruncateLog(database))) return;
    this.#open.delete(path);
    this.#usedAt.delete(path);
    database.close();
    this.#watch?.closed(path);
  }

  #forget(path: string): void {
    this.#open.get(path)?.close();
    this.#open.delete(path);
    this.#watch?.delete(path);
  }
}

/** Names a database in messages for operators. */
export function databaseLabel(name: DatabaseName): string {
  if (name.kind === "platform") return "platform.db";
  return name.kind === "session" ? `the session ${name.sessionId}` : `the ${name.kind} of the tenant ${name.tenantId}`;
}

function tryTruncateLog(database: OpenDatabase): boolean {
  try {
    return database.truncateLog();
  } catch {
    // A full disk or a damaged copy must not fail the use of another database. The next use of this one reports it.
    return false;
  }
}

function databasePath(layout: Layout, name: DatabaseName): string {
  if (name.kind === "platform") return layout.platform;
  if (name.kind === "rooms") return layout.rooms(name.tenantId);
  return name.kind === "registry" ? layout.registry(name.tenantId) : layout.sessionDatabase(name.sessionId);
}
