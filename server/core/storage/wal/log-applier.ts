import { appendFileSync, existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { epochAfterLoss } from "../../../../packages/event-log/epoch.ts";
import { StorageError, toStorageError } from "../../../../packages/event-log/storage-error.ts";
import { decodeBatches, encodeSections, SECTION } from "../../../../packages/event-log/wal-format.ts";
import { syncUpToBlocking } from "../../util/files.ts";
import type { Layout } from "../data-folder/layout.ts";
import { type Fault, lossFault } from "../fault.ts";
import { type Actor, BY_GATEWAY } from "../journal-entry.ts";
import { addToRegistered, type ProjectedSession, projectSessions, registeredSession } from "../projections/registry-projection.ts";
import {
  applySections,
  countQueuedTurns,
  createSession,
  type HydratedSession,
  lossSection,
  readFileIdentity,
  readOpenTurns,
  readSession,
  renewEpoch,
  type SessionRow,
} from "../projections/session-database.ts";
import { concernsRegistry, hasUnstartedTurn } from "../projections/session-entries.ts";
import { damagedCopy, isDamage } from "../sqlite/copy-watch.ts";
import { migrateTemporarily, openExclusively, openInMemory } from "../sqlite/database-files.ts";
import type { DatabaseName, DatabasePool, OpenDatabase } from "../sqlite/database-pool.ts";
import type { DatabaseSyncer } from "../sqlite/database-syncer.ts";
import { Deletions, type DeletionsOptions } from "./deletions.ts";
import { RoomApplier } from "./room-applier.ts";
import { WalReader, type WalSection } from "./wal-reader.ts";
import type { WalPosition } from "./write-ahead-log.ts";

/** Sections of a session that have not been applied to its database yet. */
interface Backlog {
  tenantId: string;
  sections: WalSection[];
  /** Number of sections that the registry of the tenant includes. */
  registered: number;
  bytes: number;
  /** Time at which the first section was read, as returned by `performance.now()`. */
  since: number;
}

/** Options of a `LogApplier`. */
export interface LogApplierOptions extends DeletionsOptions {
  /** Delays the removal of segments until the databases are synced. */
  syncer?: DatabaseSyncer | undefined;
}

/** Delay before events are applied to the database of their session, unless they are requested earlier, in ms. */
const DELAY_MS = 3000;
/** Time without events of any session after which waiting would not make the portions larger, in ms. */
const QUIET_MS = 400;
/**
 * Delay while more sessions have events than databases can be open, in ms. Events are then applied in larger portions, because each one
 * requires opening a database.
 */
const CROWDED_DELAY_MS = 5000;
/** Size from which the events of a session are applied without the delay. */
const PORTION_BYTES = 256 * 1024;

const PARKED = "parked.journal";

/**
 * Applies the write-ahead log to the session databases, in as few transactions as possible. A corrupt session database does not block other
 * sessions: its events are written to `parked.journal` and applied after repair.
 */
export class LogApplier {
  /** Applies the sections of rooms. */
  readonly rooms: RoomApplier;
  readonly #pool: DatabasePool;
  readonly #layout: Layout;
  readonly #onFault: LogApplierOptions["onFault"];
  readonly #wal: WalReader;
  readonly #deletions: Deletions;
  readonly #backlogs = new Map<string, Backlog>();
  /** In a cluster: the epoch of each session that has a copy. */
  readonly #copies = new Map<string, string>();
  /** Sessions with sections for which `concernsRegistry` holds, since the last `applyUrgent`. */
  readonly #urgent = new Set<string>();
  #bytes = 0;
  /** Time at which the last section of a session was read. */
  #lastAddedAt = 0;

  constructor(options: LogApplierOptions) {
    const { pool, layout, onFault } = options;
    this.#pool = pool;
    this.#layout = layout;
    this.#onFault = onFault;
    const onRemoveError = ({ failure, message }: StorageError) => {
      onFault({
        sessionId: "",
        tenantId: "",
        error: new StorageError(failure, `Removing a segment of the write-ahead log failed: ${message}`),
      });
    };
    this.#wal = new WalReader(layout.journal, onRemoveError, options.syncer);
    this.#deletions = new Deletions(options);
    this.rooms = new RoomApplier(pool, layout, this.#wal);
  }

  /** Whether sections wait for a database. */
  hasBacklog(name: DatabaseName): boolean {
    return name.kind === "session" && this.#backlogs.has(name.sessionId);
  }

  /** Number of bytes that have not been applied yet. */
  get backlogBytes(): number {
    return this.#bytes + this.rooms.backlogBytes;
  }

  /**
   * Applies what earlier processes have left in the write-ahead log.
   *
   * @param mayDefer whether the events of many sessions may stay pending as they do in operation, once the registries include them
   */
  recover(mayDefer = false): { nextSegment: number; unreadableBytes: number; faults: Fault[] } {
    this.#deletions.recover();
    const { sections, unreadableBytes } = this.#wal.recover();
    for (const section of sections) this.#add(section);
    const faults = mayDefer && this.#isCrowded && !this.#pool.hasCopies ? this.#applyToRegistries() : this.applyAll();
    return { nextSegment: this.#wal.nextSegment, unreadableBytes, faults };
  }

  /** Call after the last commit. Removes the write-ahead log if it has been applied completely. */
  finish(): void {
    this.#deletions.stop();
    this.#wal.finish();
  }

  /**
   * Reads what was committed up to a position.
   *
   * @throws StorageError if the write-ahead log cannot be read
   */
  ingest(to: WalPosition): void {
    try {
      for (const section of this.#wal.read(to)) this.#add(section);
    } catch (error) {
      const { failure, message } = toStorageError(error);
      const isLost = failure === "corrupt" || message.startsWith("ENOENT");
      throw isLost && this.#layout.hasCopies ? damagedCopy("the write-ahead log", "is missing or damaged") : error;
    }
    // A session whose copy lacks its last events would assign their numbers again.
    if (this.#layout.hasCopies && !this.#wal.hasReached(to)) throw damagedCopy("the write-ahead log", "is truncated");
  }

  /**
   * Applies the pending events of a session.
   *
   * @returns false if the disk is full; `read` includes the events all the same
   * @throws StorageError if the database is corrupt, or if the session is being deleted and is still in the registry
   */
  applySession(sessionId: string): boolean {
    this.#deletions.check(sessionId);
    const [fault] = this.#apply(this.#backlogsOf([sessionId]));
    if (fault !== undefined && fault.error.failure !== "full") throw fault.error;
    return fault === undefined;
  }

  /** Reads the database of a session as if its pending events had been applied. Works while the disk is full. */
  read<T>(sessionId: string, run: (database: OpenDatabase) => T): T {
    const backlog = this.#backlogs.get(sessionId);
    const { database, close } = this.#openOnFullDisk(sessionId);
    try {
      if (backlog === undefined) return run(database);
      const rowOf = () => readSession(database) ?? createSession(database, sessionId, backlog.tenantId, "");
      return database.runAndRollBack(() => {
        migrateTemporarily(database);
        applySections(
          database,
          rowOf,
          backlog.sections.map(({ section }) => section),
        );
        return run(database);
      });
    } finally {
      close();
    }
  }

  #openOnFullDisk(sessionId: string): { database: OpenDatabase; close: () => void } {
    const path = this.#layout.sessionDatabase(sessionId);
    let database: OpenDatabase;
    try {
      if (existsSync(path)) return { database: this.#pool.get({ kind: "session", sessionId }), close: () => undefined };
      database = openInMemory(path);
    } catch (error) {
      if (toStorageError(error).failure !== "full") throw error;
      database = openExclusively(path);
    }
    return { database, close: () => database.close() };
  }

  /** Applies the pending events of all sessions, at least of one, until `performance.now()` reaches the deadline. */
  applyAll(deadline = Number.POSITIVE_INFINITY): Fault[] {
    const faults = this.#apply([...this.#backlogs], deadline);
    return [...faults, ...this.rooms.applyAll(deadline)];
  }

  /**
   * Updates the registry of a tenant from the pending events. They stay pending, because opening the databases of many sessions takes
   * seconds.
   */
  applyToRegistry(tenantId: string): Fault[] {
    return this.#register(
      tenantId,
      [...this.#backlogs].filter(([, backlog]) => backlog.tenantId === tenantId),
    );
  }

  /** Updates the registries from the pending events that journals, credits and the states of sessions depend on. */
  applyUrgent(): Fault[] {
    const urgent = this.#backlogsOf(this.#urgent);
    this.#urgent.clear();
    return [...Map.groupBy(urgent, ([, { tenantId }]) => tenantId)].flatMap(([tenantId, backlogs]) => this.#register(tenantId, backlogs));
  }

  /** Returns the backlogs of those sessions that have one. */
  #backlogsOf(sessionIds: Iterable<string>): [string, Backlog][] {
    return [...sessionIds].flatMap((sessionId): [string, Backlog][] => {
      const backlog = this.#backlogs.get(sessionId);
      return backlog === undefined ? [] : [[sessionId, backlog]];
    });
  }

  #register(tenantId: string, backlogs: readonly [string, Backlog][]): Fault[] {
    const pending = backlogs.filter(([, { registered, sections }]) => registered < sections.length);
    if (pending.length === 0) return [];
    const behind = new Set<string>();
    try {
      const sessions = pending.flatMap(([sessionId, { sections, registered }]) => {
        const known = registeredSession(this.#pool, tenantId, sessionId);
        if (known === undefined) return [];
        const added = sections.slice(registered).map(({ section }) => section);
        const session = addToRegistered(known, added);
        if (session === undefined) behind.add(sessionId);
        return session === undefined ? [] : { ...session, sections: added };
      });
      projectSessions(this.#pool, tenantId, sessions, sessions.every(hasOnlyAdvanced));
    } catch (error) {
      return [{ sessionId: "", tenantId, error: toStorageError(error) }];
    }
    for (const [sessionId, backlog] of pending) if (!behind.has(sessionId)) backlog.registered = backlog.sections.length;
    return this.#apply(this.#backlogsOf(behind));
  }

  /** Applies the events whose delay has passed, session by session, until `performance.now()` reaches the deadline. */
  applyUntil(deadline: number, now = performance.now()): Fault[] {
    const usualDelay = now - this.#lastAddedAt >= QUIET_MS ? 0 : DELAY_MS;
    const delay = this.#isCrowded ? CROWDED_DELAY_MS : usualDelay;
    const due = [...this.#backlogs].filter(([, { since, bytes }]) => now - since >= delay || bytes >= PORTION_BYTES);
    const faults = this.#apply(due, deadline);
    // Rooms get as much time as sessions, so that neither can keep the other waiting.
    return [...faults, ...this.rooms.applyAll(performance.now() + deadline - now)];
  }

  /**
   * Opens the database of a session and applies its pending events. Starts a new epoch of the log if the file was replaced or is older
   * than the registry, or if a crash of the machine may have lost events. Reports the events that the database or the registry lacks.
   *
   * @returns null if the session was deleted
   * @throws StorageError if the database is corrupt
   */
  hydrate(tenantId: string, sessionId: string, mayHaveLostEvents = false): HydratedSession | null {
    if (this.#deletions.has(sessionId) || this.#registered(tenantId, sessionId) === undefined) return null;
    try {
      this.#unpark(tenantId, sessionId);
      if (this.applySession(sessionId)) return this.#hydrate(tenantId, sessionId, mayHaveLostEvents);
    } catch (error) {
      if (toStorageError(error).failure !== "full") throw error;
    }
    return this.read(sessionId, (database) => this.#hydrateOnFullDisk(tenantId, sessionId, database, mayHaveLostEvents));
  }

  get #isCrowded(): boolean {
    return this.#backlogs.size > this.#pool.capacity / 2;
  }

  /** Brings all registries up to date. Opens only the databases of sessions with a turn that has not started, which count the queue. */
  #applyToRegistries(): Fault[] {
    const faults = this.#apply([...this.#backlogs].filter(([, { sections }]) => hasUnstartedTurn(sections.map(({ section }) => section))));
    const tenantIds = new Set([...this.#backlogs.values()].map(({ tenantId }) => tenantId));
    return [
      ...faults,
      ...[...tenantIds].flatMap((tenantId) => this.applyToRegistry(tenantId)),
      ...this.rooms.applyAll(Number.POSITIVE_INFINITY),
    ];
  }

  #hydrate(tenantId: string, sessionId: string, mayHaveLostEvents: boolean): HydratedSession {
    const database = this.#pool.get({ kind: "session", sessionId });
    let row = this.#sessionRow(tenantId, sessionId);
    const replaced = row.fileIdentity !== readFileIdentity(database.path);
    // A cluster has no registry that could differ from a log.
    const missing = this.#layout.hasCopies ? 0 : (this.#registered(tenantId, sessionId)?.lastSeq ?? 0) - row.lastSeq;
    if (mayHaveLostEvents || replaced || missing > 0) {
      row.epoch = renewEpoch(database, mayHaveLostEvents ? epochAfterLoss(row.epoch, row.lastSeq) : undefined);
    }
    if (mayHaveLostEvents || replaced || missing !== 0) {
      // After a power cut, the epoch shows from where the log differs.
      const sections = missing > 0 && !mayHaveLostEvents ? [lossSection(tenantId, sessionId, row.lastSeq, missing)] : [];
      if (sections.length > 0) row = applySections(database, () => row, sections);
      projectSessions(this.#pool, tenantId, [{ ...projectionOf(database, sessionId, row), sections, isShortened: missing > 0 }]);
    }
    if (missing !== 0) this.#onFault(lossFault(tenantId, sessionId, missing));
    const turns = readOpenTurns(database);
    database.releaseCache();
    return { row, ...turns };
  }

  /** @throws StorageError `full` if a new epoch of the log is required, which cannot be stored */
  #hydrateOnFullDisk(tenantId: string, sessionId: string, database: OpenDatabase, mayHaveLostEvents: boolean): HydratedSession {
    const registered = this.#registered(tenantId, sessionId);
    const epoch = registered?.epoch ?? "";
    const row = readSession(database) ?? createSession(database, sessionId, tenantId, epoch);
    const replaced = row.fileIdentity !== "" && row.fileIdentity !== readFileIdentity(database.path);
    if (mayHaveLostEvents || replaced || (registered?.lastSeq ?? 0) > row.lastSeq) {
      throw new StorageError("full", "The disk is full. A new epoch of the session log cannot be stored.");
    }
    return { row: { ...row, epoch: row.epoch || epoch }, ...readOpenTurns(database) };
  }

  /** Returns what the registry has of a session; undefined if it was deleted. PostgreSQL commits both together, so it is never ahead of a log. */
  #registered(tenantId: string, sessionId: string): Pick<ProjectedSession, "epoch" | "lastSeq"> | undefined {
    if (!this.#layout.hasCopies) return registeredSession(this.#pool, tenantId, sessionId);
    const epoch = this.#copies.get(sessionId);
    return epoch === undefined ? undefined : { epoch, lastSeq: 0 };
  }

  /** Accepts the events of a session that PostgreSQL holds. */
  beginCopy(sessionId: string, epoch: string): void {
    this.#copies.set(sessionId, epoch);
  }

  /** Removes the database of a session that PostgreSQL holds, and drops its pending events. */
  removeCopy(sessionId: string): void {
    this.#release(sessionId);
    this.#removeDatabase(sessionId);
  }

  #removeDatabase(sessionId: string): void {
    if (this.#layout.hasCopies) {
      this.#copies.delete(sessionId);
      this.#pool.remove({ kind: "session", sessionId });
      rmSync(this.#layout.sessionData(sessionId), { recursive: true, force: true });
    } else {
      // It is removed with the other files of the session.
      this.#pool.release({ kind: "session", sessionId });
    }
  }

  /** Applies backlogs, at least one, until `performance.now()` reaches the deadline. */
  #apply(backlogs: readonly [string, Backlog][], deadline = Number.POSITIVE_INFINITY): Fault[] {
    const faults: Fault[] = [];
    const written = new Map<string, ProjectedSession[]>();
    for (const [sessionId, backlog] of backlogs) {
      try {
        const projected = this.#write(sessionId, backlog);
        if (projected === undefined) this.#release(sessionId);
        else {
          const sections = backlog.sections.slice(backlog.registered).map(({ section }) => section);
          written.set(backlog.tenantId, [...(written.get(backlog.tenantId) ?? []), { ...projected, sections }]);
        }
      } catch (error) {
        faults.push(this.#failed(sessionId, backlog, toStorageError(error)));
      }
      if (performance.now() >= deadline) break;
    }
    for (const [tenantId, sessions] of written) faults.push(...this.#project(tenantId, sessions));
    return faults;
  }

  /**
   * Writes the events of a session to its database.
   *
   * @returns the data for the registry; undefined if the registry has it already, or if the session was deleted
   */
  #write(sessionId: string, backlog: Backlog): ProjectedSession | undefined {
    const registered = this.#registered(backlog.tenantId, sessionId);
    if (registered === undefined) return undefined;
    const sections = backlog.sections.map(({ section }) => section);
    const write = (database: OpenDatabase, file?: string) => {
      const rowOf = () => readSession(database) ?? createSession(database, sessionId, backlog.tenantId, registered.epoch, file);
      const projection = projectionOf(database, sessionId, applySections(database, rowOf, sections));
      // Hundreds of databases may be open. Release last, because any read makes SQLite allocate 20 pages again.
      database.releaseCache();
      return projection;
    };
    const created = backlog.bytes < PORTION_BYTES ? this.#pool.create(sessionId, write) : undefined;
    const projected = created ?? write(this.#pool.get({ kind: "session", sessionId }));
    return backlog.registered === backlog.sections.length && isDeepStrictEqual(projected, registered) ? undefined : projected;
  }

  #project(tenantId: string, sessions: readonly ProjectedSession[]): Fault[] {
    try {
      projectSessions(this.#pool, tenantId, sessions, sessions.every(hasOnlyAdvanced));
    } catch (error) {
      const failure = toStorageError(error);
      return sessions.map(({ sessionId }) => ({ sessionId, tenantId, error: failure }));
    }
    for (const { sessionId } of sessions) this.#release(sessionId);
    return [];
  }

  /** Handles a failure. If the disk is full, the events stay pending and are retried; otherwise they are parked. */
  #failed(sessionId: string, backlog: Backlog, error: StorageError): Fault {
    // The gateway exits when a copy is damaged, and parking could fail with an error that hides this.
    if (error.failure !== "full" && !(this.#layout.hasCopies && isDamage(error))) {
      try {
        this.#park(sessionId, backlog);
      } catch (unparkable) {
        return { sessionId, tenantId: backlog.tenantId, error: toStorageError(unparkable) };
      }
    }
    return { sessionId, tenantId: backlog.tenantId, error };
  }

  #sessionRow(tenantId: string, sessionId: string): SessionRow {
    const database = this.#pool.get({ kind: "session", sessionId });
    const known = readSession(database);
    if (known !== undefined) return known;
    const epoch = this.#registered(tenantId, sessionId)?.epoch ?? "";
    return createSession(database, sessionId, tenantId, epoch);
  }

  #add(placed: WalSection): void {
    const { section } = placed;
    if (section.kind === SECTION.roomEvents) {
      this.rooms.add(placed);
      return;
    }
    if (section.kind === SECTION.deleted) {
      const { tenantId, logId: sessionId, payload } = section;
      const pending = this.#take(sessionId);
      this.#removeDatabase(sessionId);
      // Deletions recorded by version 0.1.0 have no actor.
      const actor = payload.length === 0 ? BY_GATEWAY : (JSON.parse(payload.toString("utf8")) as Actor);
      const sections = pending.map((earlier) => earlier.section);
      this.#deletions.add(tenantId, sessionId, { actor, sections }, () => this.#wal.release([...pending, placed]));
      return;
    }
    if (this.#deletions.has(section.logId)) {
      // A write-ahead log that is read again contains events of the deleted session.
      this.#wal.release([placed]);
      return;
    }
    this.#lastAddedAt = performance.now();
    if (!this.#layout.hasCopies && concernsRegistry(section)) this.#urgent.add(section.logId);
    const backlog = this.#backlogs.get(section.logId) ?? {
      tenantId: section.tenantId,
      sections: [],
      registered: 0,
      bytes: 0,
      since: this.#lastAddedAt,
    };
    backlog.sections.push(placed);
    backlog.bytes += section.payload.length;
    this.#bytes += section.payload.length;
    this.#backlogs.set(section.logId, backlog);
  }

  #release(sessionId: string): void {
    this.#wal.release(this.#take(sessionId));
  }

  /** Removes the pending events of a session from the backlog, and returns them. The write-ahead log keeps them until they are released. */
  #take(sessionId: string): WalSection[] {
    const backlog = this.#backlogs.get(sessionId);
    if (backlog === undefined) return [];
    this.#backlogs.delete(sessionId);
    this.#bytes -= backlog.bytes;
    return backlog.sections;
  }

  /** Saves the events of a session to a file beside its corrupt database, so that the write-ahead log can be removed. */
  #park(sessionId: string, backlog: Backlog): void {
    const sections = backlog.sections.map(({ section }) => section);
    const folder = this.#layout.sessionData(sessionId);
    appendFileSync(join(folder, PARKED), encodeSections(sections));
    syncUpToBlocking(join(folder, PARKED), folder);
    this.#release(sessionId);
  }

  /** Applies parked events. If the database is still corrupt, they stay parked. */
  #unpark(tenantId: string, sessionId: string): void {
    const path = join(this.#layout.sessionData(sessionId), PARKED);
    if (!existsSync(path)) return;
    const { sections } = decodeBatches(readFileSync(path));
    const database = this.#pool.get({ kind: "session", sessionId });
    const row = applySections(database, () => this.#sessionRow(tenantId, sessionId), sections);
    projectSessions(this.#pool, tenantId, [{ ...projectionOf(database, sessionId, row), sections }]);
    syncUpToBlocking(`${this.#layout.sessionDatabase(sessionId)}-wal`, this.#layout.sessionData(sessionId));
    rmSync(path);
  }
}

/** Whether the new sections of a session have nothing for the journal or its state, as while an agent streams. */
function hasOnlyAdvanced({ sections = [] }: ProjectedSession): boolean {
  return !sections.some(concernsRegistry);
}

function projectionOf(database: OpenDatabase, sessionId: string, { fileIdentity: _, ...row }: SessionRow): ProjectedSession {
  return { ...row, sessionId, queuedTurns: countQueuedTurns(database) };
}
