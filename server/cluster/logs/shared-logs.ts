import { toStorageError } from "../../../packages/event-log/storage-error.ts";
import { type EncodedBatch, encodeSections, SECTION, type Section, type SectionDraft } from "../../../packages/event-log/wal-format.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { WalScope, WriterCalls } from "../../core/storage/requests.ts";
import type { DatabaseName } from "../../core/storage/sqlite/database-pool.ts";
import type { WalPosition } from "../../core/storage/wal/write-ahead-log.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { readSession } from "../../sessions/session-store.ts";
import type { ChangeLog } from "../change-log.ts";
import type { Database } from "../database/database.ts";
import type { LocalDisk } from "../disk/local-disk.ts";
import type { Fence } from "../fence.ts";
import type { CommitPart, Committer } from "../registries/committer.ts";
import { toCommitPart } from "../registries/registries.ts";
import { joinPayloads, type LogCommit, type NumberedSection, readLog, writeTick } from "./log-table.ts";
import type { SessionTally } from "./session-tally.ts";

export interface SharedLogsOptions extends Pick<ModuleContext, "storage" | "logger"> {
  readonly id: string;
  readonly database: Database;
  readonly fence: Fence;
  readonly changes: ChangeLog;
  readonly committer: Committer;
  readonly local: LocalCopy;
  readonly disk: LocalDisk;
}

/** This gateway's copy of a log. */
interface Copy {
  readonly tenantId: string;
  readonly isSession: boolean;
  /** Number of its last section. */
  number: number;
  /** Whether this gateway writes the log. */
  isOpen: boolean;
  /** Whether this gateway has deleted the session. Sections of requests that have raced with that are dropped. */
  isDeleted: boolean;
  /** Null for a room, and for a log that is not open. */
  tally: SessionTally | null;
  /** Time of the last refresh or close, on the clock of `performance.now()`. */
  usedAt: number;
}

/** Topic of the notification that a session was deleted. */
const DELETED = "session deleted";

/** Stores the logs of sessions and rooms in PostgreSQL, and keeps local copies of those that this gateway uses. */
export class SharedLogs {
  readonly #options: SharedLogsOptions;
  readonly #copies = new Map<string, Copy>();
  readonly #queue = new SerialQueue();

  constructor(options: SharedLogsOptions) {
    this.#options = options;
    options.changes.subscribe(DELETED, (sessionId: string) => {
      Promise.all([this.#removeCopy(sessionId), options.storage.files.sessions.removeCopy(sessionId)]).catch((error: unknown) =>
        options.logger.warn({ sessionId, error }, "removing the copy of a session failed"),
      );
    });
  }

  /**
   * Brings the copy of a log up to date, and accepts commits for it. The caller must own the log.
   *
   * @param epoch that of a session; absent for a room
   */
  open(logId: string, tenantId: string, { epoch, isNew = false }: { epoch?: string; isNew?: boolean } = {}): Promise<void> {
    return this.#queue.run(logId, async () => {
      const copy = this.#copies.get(logId) ?? (await this.#beginCopy(logId, tenantId, epoch));
      if (copy.isOpen) return;
      if (!isNew) for await (const page of this.#read(logId, copy.number)) await this.#add(copy, page);
      copy.isOpen = true;
    });
  }

  /** Derives changes of the registry from the further commits of a session that is open. */
  tally(sessionId: string, tally: SessionTally): void {
    const copy = this.#copies.get(sessionId);
    if (copy?.isOpen) copy.tally = tally;
  }

  /** Accepts no more commits for a log. Call it after its last commit, and before its claim is released. */
  close(logId: string): void {
    const copy = this.#copies.get(logId);
    if (copy !== undefined) Object.assign(copy, { isOpen: false, tally: null, usedAt: performance.now() });
  }

  /** Closes the log of a room whose copy is discarded. `open` then reads all its sections again. */
  forget(logId: string): void {
    this.#copies.delete(logId);
  }

  /** Brings the copy of a session's log up to date, if another gateway may have written it. */
  refresh(sessionId: string): Promise<void> | undefined {
    if (this.#copies.get(sessionId)?.isOpen) return undefined;
    return this.#queue.run(sessionId, async () => {
      let copy = this.#copies.get(sessionId);
      if (copy?.isOpen) return;
      if (copy !== undefined) copy.usedAt = performance.now();
      for await (const page of this.#read(sessionId, copy?.number ?? 0)) {
        copy ??= await this.#beginIfRegistered(sessionId, page[0]?.tenantId ?? "");
        if (copy === undefined) return;
        await this.#add(copy, page);
      }
    });
  }

  /** Checks that the local disk has room for a commit. @throws StorageError `full` */
  async checkRoom(): Promise<void> {
    const { disk, fence } = this.#options;
    await disk.check().catch((error: unknown) => {
      if (toStorageError(error).failure === "full") throw error;
      fence.close("the local copies cannot be written", error);
    });
  }

  /** Stores a commit of the event log, and adds it to the local write-ahead log. See `SharedStorage.commit`. */
  async commit(drafts: readonly SectionDraft[], { bytes, payloads }: EncodedBatch): Promise<void> {
    const { committer, local, disk, fence, logger } = this.#options;
    await this.checkRoom();
    try {
      const tick = this.#tickOf(drafts, bytes, payloads);
      for (const outcome of await committer.commitWith(this.#partsOf(drafts), (query, ...commit) => writeTick(query, tick, ...commit))) {
        if (outcome instanceof Error)
          logger.error({ error: outcome }, "a registry has rejected the status, journal entries and charges of a commit");
      }
      await disk.persist(() => local.commit(bytes));
      for (const sessionId of tick.removed) {
        Object.assign(this.#copies.get(sessionId) ?? {}, { isDeleted: true, tally: null });
        // Moves its files to the trash before its claim is released.
        await local.applyWal({ sessionId });
      }
    } catch (error) {
      // The events may be stored, so they must neither be reported as failed nor be repeated. The next owner finds out.
      fence.close("events could not be stored", error);
      await new Promise(() => undefined);
    }
  }

  /** Stores sections of logs that no gateway has open, such as imported ones. Sections that are stored already stay. */
  async write(sections: readonly NumberedSection[]): Promise<void> {
    const tick = { gateway: this.#options.id, ...joinPayloads(sections), removed: [] };
    await this.#options.committer.commitWith([], (query, commit) => writeTick(query, tick, commit, true));
  }

  /** Removes logs from PostgreSQL that no gateway has open. */
  async remove(logIds: readonly string[]): Promise<void> {
    const tick = { gateway: this.#options.id, ...joinPayloads([]), removed: logIds };
    await this.#options.committer.commitWith([], (query, commit) => writeTick(query, tick, commit, true));
    for (const logId of logIds) if (this.#copies.get(logId)?.isSession === false) this.#copies.delete(logId);
  }

  /** Removes the files of a session that the registry no longer has, also those in the shared folder. */
  async removeFiles(tenantId: string, sessionId: string): Promise<void> {
    const { local } = this.#options;
    await local.release({ kind: "session", sessionId });
    await local.commit(encodeSections([{ kind: SECTION.deleted, tenantId, logId: sessionId, firstSeq: 0, payload: Buffer.alloc(0) }]));
    await local.applyWal({ sessionId });
  }

  /** Removes the local copies of a tenant's logs. */
  async removeCopiesOf(tenantId: string): Promise<void> {
    for (const [logId, copy] of this.#copies) {
      if (copy.tenantId !== tenantId) continue;
      this.#copies.delete(logId);
      if (copy.isSession) await this.#removeDatabase(logId);
    }
  }

  /** Removes the local copies of sessions that were last used before a time, on the clock of `performance.now()`. */
  async removeUnused(since: number): Promise<void> {
    for (const [logId, copy] of this.#copies) {
      const isUnused = () => copy.isSession && !copy.isOpen && copy.usedAt < since;
      if (isUnused()) await this.#removeCopy(logId, isUnused);
    }
  }

  #removeCopy(sessionId: string, isWanted = () => true): Promise<void> {
    return this.#queue.run(sessionId, async () => {
      if (isWanted() && this.#copies.delete(sessionId)) await this.#removeDatabase(sessionId);
    });
  }

  async #removeDatabase(sessionId: string): Promise<void> {
    const { local } = this.#options;
    await local.release({ kind: "session", sessionId });
    await local.write("removeCopy", { position: local.position(), sessionId });
  }

  /** Returns undefined if the registry does not have the session: its events would be dropped. */
  async #beginIfRegistered(sessionId: string, tenantId: string): Promise<Copy | undefined> {
    const row = await readSession(this.#options.storage, tenantId, sessionId);
    return row === null ? undefined : this.#beginCopy(sessionId, tenantId, row.epoch);
  }

  async #beginCopy(logId: string, tenantId: string, epoch: string | undefined): Promise<Copy> {
    const copy = newCopy(tenantId, epoch !== undefined);
    this.#copies.set(logId, copy);
    if (epoch !== undefined) await this.#options.local.write("beginCopy", { sessionId: logId, epoch });
    return copy;
  }

  #read(logId: string, afterNumber: number): AsyncGenerator<NumberedSection[]> {
    return readLog(this.#options.database.query, logId, afterNumber);
  }

  async #add(copy: Copy, page: readonly NumberedSection[]): Promise<void> {
    await this.#options.local.commit(encodeSections(page));
    copy.number = page.at(-1)?.number ?? copy.number;
  }

  #tickOf(drafts: readonly SectionDraft[], bytes: Buffer, payloads: readonly Buffer[]): LogCommit {
    const removed = drafts.flatMap(({ kind, logId }) => (kind === SECTION.deleted ? logId : []));
    const sections: NumberedSection[] = [];
    for (const [index, { kind, tenantId, logId, firstSeq }] of drafts.entries()) {
      const copy = this.#copies.get(logId);
      if (copy?.isDeleted) continue;
      if (!copy?.isOpen) throw new Error(`The log ${logId} is not open on this gateway.`);
      // The registry has the answers.
      if (kind === SECTION.answer || removed.includes(logId)) continue;
      const section: Section = { kind, tenantId, logId, firstSeq, payload: payloads[index] as Buffer };
      sections.push({ ...section, number: ++copy.number });
    }
    return { gateway: this.#options.id, bytes, sections, removed };
  }

  #partsOf(drafts: readonly SectionDraft[]): CommitPart[] {
    const parts: CommitPart[] = [];
    for (const [logId, ofLog] of Map.groupBy(drafts, (draft) => draft.logId)) {
      const { tenantId, tally } = this.#copies.get(logId) as Copy;
      const statements = tally?.add(ofLog) ?? [];
      if (statements.length > 0) parts.push(toCommitPart(tenantId, statements));
      if (ofLog.some(({ kind }) => kind === SECTION.deleted)) parts.push({ entry: { kind: "news", topic: DELETED, data: logId } });
    }
    return parts;
  }
}

function newCopy(tenantId: string, isSession: boolean): Copy {
  return { tenantId, isSession, number: 0, isOpen: false, isDeleted: false, tally: null, usedAt: performance.now() };
}

/** The files of this gateway, without PostgreSQL. */
export interface LocalCopy {
  /** Calls a function of the writer thread. */
  write<Name extends keyof WriterCalls>(call: Name, request: WriterCalls[Name]["request"]): Promise<WriterCalls[Name]["result"]>;
  /** Returns the end of the write-ahead log. */
  position(): WalPosition;
  /** Adds an encoded batch to the write-ahead log. */
  commit(batch: Buffer): Promise<void>;
  applyWal(scope: WalScope): Promise<void>;
  /** Closes a database in the reader thread. */
  release(database: DatabaseName): Promise<void>;
}
