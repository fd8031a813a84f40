import { existsSync } from "node:fs";
import { readdir, stat } from "node:fs/promises";
import type { EventPage, EventSource } from "../../../packages/event-log/replay.ts";
import { StorageError, toStorageError } from "../../../packages/event-log/storage-error.ts";
import type { SectionDraft } from "../../../packages/event-log/wal-format.ts";
import { namesIn } from "../util/files.ts";
import type { ChangeNotification, NotificationListener, NotificationSource, NotificationType } from "./change-notifications.ts";
import { ChangeQueue } from "./change-queue.ts";
import { type Layout, segmentNumber } from "./data-folder/layout.ts";
import { type FileStore, folderStore } from "./file-store/file-store.ts";
import type { RoomLogRequest, RoomLogState, RoomSelection, SelectedEvents } from "./projections/room-database.ts";
import type { HydratedSession } from "./projections/session-database.ts";
import type { Change, ReaderCalls, SqlValue, Statement, WalScope, WriterCalls } from "./requests.ts";
import type { DatabaseName } from "./sqlite/database-pool.ts";
import { type EntryListener, type StorageOptions, type StorageParts, startStorage } from "./start-storage.ts";
import type { FaultListener, ThreadClient } from "./thread-client.ts";
import { NoticePacing } from "./wal/pacing.ts";
import type { WalPosition, WriteAheadLog } from "./wal/write-ahead-log.ts";

/** Number of committed bytes after which the writer thread is notified at once. */
const NOTICE_BYTES = 1024 * 1024;
/** Number of committed bytes that the writer thread has not been notified of. Beyond it, commits wait. */
const UNANNOUNCED_BYTES = 64 * 1024 * 1024;

/**
 * Stores the data of the gateway on disk: a write-ahead log for commits, and SQLite databases in two worker threads. Does not block the
 * event loop.
 */
export class Storage {
  readonly layout: Layout;
  readonly files: FileStore;
  /** The logs of sessions. */
  readonly sessionEvents: EventSource = {
    applyWal: ({ logId }) => this.applyWal({ sessionId: logId }),
    events: ({ logId, ...range }) => this.events({ sessionId: logId, ...range }),
  };
  readonly #pacing = new NoticePacing();
  readonly #writer: ThreadClient<WriterCalls>;
  readonly #reader: ThreadClient<ReaderCalls>;
  readonly #wal: WriteAheadLog;
  readonly #openLogs: StorageParts["openLogs"];
  readonly #changes = new ChangeQueue(
    (changes) => this.#writer.call("transact", { changes }),
    (change) => this.#changed(change),
  );
  readonly #listeners = new Map<NotificationType, Set<NotificationListener>>();
  readonly #onFault: FaultListener;
  readonly #entryListeners: StorageParts["entryListeners"];
  /** Committed bytes that the writer thread has not been notified of. */
  #unannounced = 0;
  #notice: Promise<unknown> | undefined;
  #noticeTimer: NodeJS.Timeout | undefined;
  /** Sessions whose latest events could not be applied because the disk is full. Only the writer thread can read these events. */
  readonly #unapplied = new Set<string>();
  /** Message of the last error of a notification; empty after a success. */
  #lastError = "";
  /** Tenants whose registries are neither opened nor created. */
  readonly #sealed = new Set<string>();
  /** Settles when the latest write to the write-ahead log has ended. */
  #writing: Promise<unknown> = Promise.resolve();

  protected constructor(
    { layout, writer, reader, wal, openLogs, onFault, entryListeners }: StorageParts,
    files: FileStore = folderStore(layout),
  ) {
    this.files = files;
    this.#entryListeners = entryListeners;
    this.layout = layout;
    this.#writer = writer;
    this.#reader = reader;
    this.#wal = wal;
    this.#openLogs = openLogs;
    this.#onFault = onFault;
  }

  /** Starts the threads, and applies what earlier processes have left in the write-ahead log. */
  static async open(options: StorageOptions): Promise<{ storage: Storage; unreadableBytes: number }> {
    const { parts, unreadableBytes } = await startStorage(options);
    return { storage: new Storage(parts), unreadableBytes };
  }

  /**
   * Commits a batch. Calls must not overlap.
   *
   * @returns the payload of each section; for events, the frames for clients
   * @throws StorageError if the batch could not be committed. None of it is.
   */
  async commit(drafts: readonly SectionDraft[]): Promise<Buffer[]> {
    if (this.#unannounced > UNANNOUNCED_BYTES) await this.#notify();
    const listing = this.#openLogs?.beforeCommit(drafts);
    if (listing !== undefined) await listing;
    const payloads = await this.#inTurn(() => this.#wal.append(drafts));
    for (const payload of payloads) this.#unannounced += payload.length;
    this.#notifySoon();
    return payloads;
  }

  /** Prepares the first commit of a new session, so that it does not delay those of others. */
  expectEvents(sessionId: string): void {
    this.#openLogs?.expect(sessionId);
  }

  #openLog<T>(logId: string, open: (mayHaveLostEvents: boolean) => Promise<T>): Promise<T> {
    return this.#openLogs?.open(logId, open) ?? open(false);
  }

  /** Like `commit`, for a batch that is encoded. Calls may overlap. */
  protected async commitEncoded(batch: Buffer): Promise<void> {
    if (this.#unannounced > UNANNOUNCED_BYTES) await this.#notify();
    await this.#inTurn(() => this.#wal.appendEncoded(batch));
    this.#unannounced += batch.length;
    this.#notifySoon();
  }

  /** Delivers the notifications of a committed change. */
  #changed({ database, statements }: Change): void {
    const source = { tenantId: "tenantId" in database ? database.tenantId : "", isOwn: true };
    for (const { notification } of statements) if (notification !== undefined) this.deliver(notification, source);
  }

  protected deliver(notification: ChangeNotification, source: NotificationSource): void {
    for (const listener of this.#listeners.get(notification.type) ?? []) listener(notification, source);
  }

  /**
   * Applies the committed events to the database of a session or to the registry of a tenant, so that `query` and `events` include them.
   * For a session, this also holds while the disk is full. The registry has no current `queued_turns`.
   */
  async applyWal(scope: WalScope): Promise<void> {
    const isApplied = await this.write("applyWal", { position: this.position, scope });
    if (!("sessionId" in scope)) return;
    if (isApplied) this.#unapplied.delete(scope.sessionId);
    else this.#unapplied.add(scope.sessionId);
  }

  /** Opens the database of a session, and reads the data needed to load the session; null if the session was deleted. */
  hydrate(tenantId: string, sessionId: string): Promise<HydratedSession | null> {
    return this.#openLog(sessionId, (mayHaveLostEvents) =>
      this.write("hydrate", { position: this.position, tenantId, sessionId, mayHaveLostEvents }),
    );
  }

  /**
   * Runs statements in a transaction. Returns the number of changed rows of each. The changes of an event-loop tick are committed together;
   * one that fails does not affect the others.
   */
  transact(database: DatabaseName, statements: readonly Statement[]): Promise<number[]> {
    return this.isSealed(database) ? Promise.reject(sealed()) : this.#changes.add({ database, statements });
  }

  /** Runs statements that carry no notifications in a transaction. Returns the rows that each returns, such as those of `RETURNING`. */
  async transactAndRead<Rows extends readonly unknown[][]>(database: DatabaseName, statements: readonly Statement[]): Promise<Rows> {
    if (this.isSealed(database)) throw sealed();
    return (await this.write("transactAndRead", { database, statements })) as unknown as Rows;
  }

  /** Calls a listener after entries were added to the journal of a tenant. Returns a function that removes it. */
  onEntries(listener: EntryListener): () => void {
    this.#entryListeners.add(listener);
    return () => void this.#entryListeners.delete(listener);
  }

  /** Calls a listener with each notification of a type that `transact` has committed, on any gateway. Returns a function that removes it. */
  onNotification<Type extends NotificationType>(type: Type, listener: NotificationListener<Type>): () => void {
    const listeners = this.#listeners.get(type) ?? new Set();
    this.#listeners.set(type, listeners.add(listener as NotificationListener));
    return () => void listeners.delete(listener as NotificationListener);
  }

  /** Whether a tenant has a registry. Call it before a use that must not create one. */
  hasRegistry(tenantId: string): boolean {
    return existsSync(this.layout.registry(tenantId));
  }

  /** Returns the time at which a tenant has got its registry, in Unix milliseconds. */
  async registryCreatedAt(tenantId: string): Promise<number> {
    const { birthtimeMs, mtimeMs } = await stat(this.layout.tenant(tenantId));
    return Math.floor(birthtimeMs || mtimeMs);
  }

  /** Lists the tenants that have a registry. */
  async registries(): Promise<string[]> {
    return this.layout.tenantIds();
  }

  /** Like `hasRegistry`, for any text. The spelling must be exact, also on a file system that ignores case. */
  async listsRegistry(name: string): Promise<boolean> {
    return (await namesIn(this.layout.tenants)).includes(name) && this.hasRegistry(name);
  }

  /**
   * Lists the tenants in whose registries a `SELECT` may find a row, so that work for all tenants skips the others. PostgreSQL answers exactly,
   * in one round trip. With files, the result has all tenants, because looking into a registry costs as much as the work.
   *
   * @param _sql has no `WITH`, and names each table after `FROM` or `JOIN`
   */
  tenantsWhere(_sql: string, _params?: readonly SqlValue[]): Promise<string[]> {
    return this.registries();
  }

  /** Reads rows. `hydrate` must have opened the database of a session before. */
  async query<Row>(database: DatabaseName, sql: string, params: readonly SqlValue[]): Promise<Row[]> {
    if (this.isSealed(database)) throw sealed();
    const read = () => this.#reader.call("query", { database, sql, params });
    if (database.kind !== "session") {
      return (await read().catch(async (error: unknown) => {
        if (!(error instanceof StorageError) || error.failure !== "outdated") throw error;
        await this.transact(database, []);
        return read();
      })) as Row[];
    }
    const { sessionId } = database;
    return (await this.#readSession(sessionId, read, () => this.write("query", { sessionId, sql, params }))) as Row[];
  }

  /** Reads consecutive events of a session log. Call `applyWal` first. */
  events(request: ReaderCalls["events"]["request"]): Promise<EventPage> {
    return this.#readSession(
      request.sessionId,
      () => this.#reader.call("events", request),
      () => this.write("events", request),
    );
  }

  /** Opens the log of a room, and creates it if it is missing. */
  openRoomLog(tenantId: string, log: RoomLogRequest): Promise<RoomLogState> {
    return this.#openLog(log.logId, (mayHaveLostEvents) =>
      this.write("openRoomLog", { position: this.position, tenantId, log, mayHaveLostEvents }),
    );
  }

  /** Applies the committed events of a tenant's rooms, so that `roomEvents` includes them. */
  async applyRoomEvents(tenantId: string): Promise<void> {
    await this.write("applyRoomEvents", { position: this.position, tenantId });
  }

  /** Reads events of a room whose log was opened. */
  roomEvents(tenantId: string, selection: RoomSelection): Promise<SelectedEvents> {
    return this.#reader.call("roomEvents", { tenantId, selection });
  }

  /** Applies the committed events of a tenant's rooms, and closes their database. */
  async closeRooms(tenantId: string): Promise<void> {
    await this.release({ kind: "rooms", tenantId });
    await this.write("closeRooms", { position: this.position, tenantId });
  }

  /** Reads through the reader thread, or through the writer thread if the disk is full. */
  async #readSession<T>(sessionId: string, byReader: () => Promise<T>, byWriter: () => Promise<T>): Promise<T> {
    if (!this.#unapplied.has(sessionId)) {
      try {
        return await byReader();
      } catch (error) {
        if (!(error instanceof StorageError) || error.failure !== "full") throw error;
      }
    }
    return byWriter();
  }

  /** Closes a database in the reader thread before it is removed. */
  async release(database: DatabaseName): Promise<void> {
    await this.#reader.call("release", { database });
  }

  /** Applies all committed events, and closes databases in both threads. They are opened again when they are used. */
  async releaseAll(databases: readonly DatabaseName[]): Promise<void> {
    await Promise.all(databases.map((database) => this.release(database)));
    await this.write("release", { position: this.position, databases });
  }

  /** Rejects every later use of a tenant's registry, so that no late write creates it again after it was removed. */
  seal(tenantId: string): void {
    this.#sealed.add(tenantId);
  }

  /** Rewrites a database, so that its files hold nothing that was deleted. */
  async vacuum(database: DatabaseName): Promise<void> {
    await this.write("vacuum", { database });
  }

  /**
   * Applies and removes everything that the write-ahead log holds at the time of the call.
   *
   * @throws StorageError if some of it cannot be applied, for example because the disk is full
   */
  async emptyWal(): Promise<void> {
    await this.#inTurn(() => this.#wal.beginSegment());
    const { segment } = this.position;
    await this.releaseAll([]);
    const isLeft = (name: string) => (segmentNumber(name) ?? segment) < segment;
    if ((await readdir(this.layout.journal)).some(isLeft))
      throw new StorageError("failed", "Events in the write-ahead log could not be applied.");
  }

  /**
   * Checks that the threads respond and that the disk is not full.
   *
   * @param stalled whether the event log waits for space
   * @throws StorageError if a check fails
   */
  async check(stalled: boolean): Promise<void> {
    if (stalled) throw new StorageError("full", "The disk is full.");
    await Promise.all([this.write("committed", { position: this.position }), this.#reader.call("ping", {})]);
  }

  /** Applies all committed events, and stops the threads. */
  async close(): Promise<void> {
    // An error has been reported.
    await this.#notice?.catch(() => undefined);
    clearTimeout(this.#noticeTimer);
    // The last connection to a database must be the writer's: it removes the write-ahead log, which a reader cannot do.
    await this.#reader.call("close", {});
    await this.#wal.close();
    await this.write("close", { position: this.position });
    await this.#openLogs?.clear();
    await Promise.all([this.#writer.terminate(), this.#reader.terminate()]);
  }

  /** Calls a function of the writer thread after all changes that were requested before. */
  protected write<Name extends keyof WriterCalls>(call: Name, request: WriterCalls[Name]["request"]): Promise<WriterCalls[Name]["result"]> {
    this.#changes.flush();
    return this.#writer.call(call, request);
  }

  protected isSealed(database: DatabaseName): boolean {
    return "tenantId" in database && this.#sealed.has(database.tenantId);
  }

  /** Runs a write to the write-ahead log after the earlier ones. */
  #inTurn<T>(write: () => Promise<T>): Promise<T> {
    const written = this.#writing.then(write, write);
    this.#writing = written;
    return written;
  }

  protected get position(): WalPosition {
    return this.#wal.position;
  }

  #notifySoon(): void {
    if (this.#unannounced > NOTICE_BYTES) void this.#notify();
    else this.#notifyLater();
  }

  #notifyLater(): void {
    this.#noticeTimer ??= setTimeout(() => void this.#notify(), this.#pacing.nextDelay(performance.now()));
  }

  /** Notifies the writer thread of all commits. Resolves when its backlog is small enough for more. */
  async #announce(): Promise<void> {
    let hasRoom = await this.write("committed", { position: this.position });
    while (!hasRoom) hasRoom = await this.write("reduceBacklog", {});
  }

  #notify(): Promise<unknown> {
    clearTimeout(this.#noticeTimer);
    this.#noticeTimer = undefined;
    if (this.#notice !== undefined) return this.#notice;
    this.#unannounced = 0;
    this.#notice = this.#announce().finally(() => {
      this.#notice = undefined;
      if (this.#unannounced > 0) this.#notifyLater();
    });
    this.#notice.then(
      () => this.#onNotified(undefined),
      (error: unknown) => this.#onNotified(toStorageError(error)),
    );
    return this.#notice;
  }

  /** Reports that the writer thread could not read the write-ahead log. Every commit repeats the error, so it is reported only once. */
  #onNotified(error: StorageError | undefined): void {
    if (error !== undefined && error.message !== this.#lastError) {
      const message = `Applying the write-ahead log failed: ${error.message}`;
      this.#onFault({ sessionId: "", tenantId: "", error: { failure: error.failure, message } });
    }
    this.#lastError = error?.message ?? "";
  }
}

function sealed(): StorageError {
  return new StorageError("failed", "The tenant was purged.");
}
