import { mkdir, symlink } from "node:fs/promises";
import { join } from "node:path";
import { LRUCache } from "lru-cache";
import { untilAborted, waitAtMost } from "../../../../packages/async/timeout.ts";
import { toStorageError } from "../../../../packages/event-log/storage-error.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { withTemporaryPath } from "../../../core/storage/data-folder/temporary-path.ts";
import type { FileActivity, RestoreListener, SessionFiles, UnstoredListener } from "../../../core/storage/file-store/session-files.ts";
import { cached } from "../../../core/util/cached.ts";
import { namesIn } from "../../../core/util/files.ts";
import { CoalescedTask, SerialQueue } from "../../../core/util/queues.ts";
import { CopyRecords } from "./copy-records.ts";
import type { Manifest } from "./manifest.ts";
import { adaptToPlace } from "./moved-folder.ts";
import { type FolderServices, OwnedFolder } from "./owned-folder.ts";
import { SegmentReader } from "./segment-reader.ts";
import { NotOwnerError, readRow, removeRow, type StateRow } from "./state-rows.ts";
import { StoreTimer } from "./store-timer.ts";
import { entriesAt, unpackFolder } from "./unpack-folder.ts";

/** A session that runs on this gateway. */
interface Owned {
  readonly folder: OwnedFolder;
  readonly timer: StoreTimer;
  readonly stores: CoalescedTask;
  /** Nothing is stored before that. */
  isRestored: boolean;
  restoring?: Promise<void>;
  resume?: (isLate: boolean) => Promise<void>;
  report?: UnstoredListener;
  /** Whether the last store has failed. */
  isFailing: boolean;
  /** Whether the bucket lacks changes that it should have by now. */
  isOverdue: boolean;
  /** Number of acknowledgements that wait for a store. */
  waiting: number;
  /** Acknowledgements are numbered from 1: the latest one, the latest one that is stored, and the latest one that had a warning. */
  readonly acknowledgement: { latest: number; stored: number; warned: number };
}

/** Time for which an acknowledgement waits for the bucket, and the same once the session has warned, in ms. */
const WAIT_MS = { usual: 10_000, overdue: 2000 };
/** Number of manifests that `read` keeps. */
const CACHED_MANIFESTS = 8;
/** Age at which the parts of an unfinished upload are removed, in ms. */
const MAX_UPLOAD_MS = 12 * 3_600_000;
/** Takes objects that are due. Another gateway repeats the removal after some minutes. */
const TAKE_UNUSED = `
  UPDATE unused_segments SET remove_at = now() + interval '5 minutes'
  WHERE hash = ANY (ARRAY(SELECT hash FROM unused_segments WHERE remove_at <= now() ORDER BY remove_at LIMIT 100 FOR UPDATE SKIP LOCKED))
  RETURNING hash, tenant_id AS "tenantId", session_id IS NULL AS "isAbandoned"`;
const REVISIONS = `SELECT session_id AS id, revision, unstored_in AS "unstoredIn" FROM session_files WHERE session_id = ANY ($1)`;

/** The folders of sessions in a bucket, and their copies on this disk. */
export class StoredSessions implements SessionFiles {
  readonly maxPerRead = 1;
  readonly deduplicates = true;
  readonly checkpointsWhileHeld = false;
  readonly #services: FolderServices;
  readonly #owned = new Map<string, Owned>();
  /** Orders all work on the folder of a session. */
  readonly #queue = new SerialQueue();
  /** By revision. */
  readonly #manifests = new LRUCache<string, Manifest>({ max: CACHED_MANIFESTS });
  readonly #removals = new CoalescedTask(() => this.#removeUnused());
  /** Result of `unstored` at the time of `close`. */
  #leftBehind: string[] = [];

  constructor(services: Omit<FolderServices, "records">) {
    this.#services = { ...services, records: new CopyRecords(services.layout) };
  }

  failing(): string[] {
    return [...this.#owned].flatMap(([id, { isOverdue }]) => (isOverdue ? [id] : []));
  }

  unstored(): string[] {
    const differs = ({ isRestored, isOverdue, folder }: Owned) => isRestored && (isOverdue || folder.mayDiffer);
    return [...this.#leftBehind, ...[...this.#owned].flatMap(([id, owned]) => (differs(owned) ? [id] : []))];
  }

  open(tenantId: string, sessionId: string, isNew: boolean): void {
    if (this.#owned.has(sessionId)) return;
    const folder = new OwnedFolder(this.#services, tenantId, sessionId);
    const stores = new CoalescedTask(() => this.#store(sessionId, false));
    const timer = new StoreTimer({
      store: async () => (folder.activity().isCloning && !this.#owned.get(sessionId)?.isFailing ? undefined : stores.run()),
      settled: () => stores.settled().catch(() => undefined),
      writer: () => folder.activity().writer,
    });
    const progress = { isFailing: false, isOverdue: false, waiting: 0, acknowledgement: { latest: 0, stored: 0, warned: 0 } };
    this.#owned.set(sessionId, { folder, timer, stores, isRestored: isNew, ...progress });
  }

  isMissing(sessionId: string): boolean {
    return this.#owned.get(sessionId)?.isRestored === false;
  }

  restore(sessionId: string): Promise<void> | null {
    const owned = this.#owned.get(sessionId);
    if (owned === undefined || owned.isRestored) return null;
    owned.restoring ??= this.#restore(sessionId, owned).finally(() => delete owned.restoring);
    return owned.restoring;
  }

  follow(sessionId: string, activity: () => FileActivity, onUnstored: UnstoredListener): void {
    const owned = this.#owned.get(sessionId);
    if (owned !== undefined) [owned.folder.activity, owned.report] = [activity, onUnstored];
    this.touch(sessionId);
  }

  async afterRestore(sessionId: string, listener: RestoreListener): Promise<void> {
    const owned = this.#owned.get(sessionId);
    if (owned === undefined) return;
    owned.resume = async (isLate) => {
      await listener(owned.folder.loss, isLate);
      await owned.folder.resume();
      await owned.report?.(owned.isOverdue, false);
      this.touch(sessionId);
    };
    if (owned.isRestored) await owned.resume(false);
  }

  expectChanges(sessionId: string): Promise<void> | null {
    const warn = (error: unknown) => this.#services.logger.warn({ sessionId, error }, "announcing changes of files failed");
    this.touch(sessionId);
    return this.#restored(sessionId)?.folder.expectChanges().catch(warn) ?? null;
  }

  touch(sessionId: string, cause?: "status"): void {
    const owned = this.#restored(sessionId);
    if (cause !== "status") owned?.folder.touch();
    owned?.timer.touch();
  }

  storeOrWarn(sessionId: string, stop?: AbortSignal): Promise<void> | null {
    const owned = this.#restored(sessionId);
    // The folder is stored before the clone is ready.
    return owned === undefined || owned.folder.activity().isCloning ? null : this.#storeOrWarn(sessionId, owned, stop);
  }

  async storeAllOrWarn(): Promise<void> {
    await Promise.all(this.unstored().map((id) => this.storeOrWarn(id)));
  }

  store(tenantId: string, sessionId: string): Promise<void> {
    const storeOnce = () => new OwnedFolder(this.#services, tenantId, sessionId).store(true);
    const owned = this.#owned.get(sessionId);
    owned?.folder.touch();
    return owned?.stores.run() ?? this.#queue.run(sessionId, storeOnce);
  }

  async release(tenantId: string, sessionId: string, isDeleted: () => Promise<boolean>): Promise<void> {
    if (await isDeleted()) return this.remove(tenantId, sessionId);
    const owned = this.#owned.get(sessionId);
    if (owned === undefined) return;
    // Its log is closed, and nothing of it runs.
    const { seq } = owned.folder.activity();
    owned.folder.activity = () => ({ writer: null, seq });
    delete owned.resume;
    delete owned.report;
    await this.#store(sessionId, true);
  }

  async read<T>(tenantId: string, sessionId: string, use: (layout: Layout) => Promise<T>, only?: readonly string[]): Promise<T> {
    const { layout, query, objects, mirrors } = this.#services;
    if (this.#restored(sessionId)?.folder.tenantId === tenantId) return use(layout);
    const { revision, state } = await readRow(query, tenantId, sessionId);
    return withTemporaryPath(layout, async (root) => {
      const copy = new Layout({ root: layout.root, shared: { root, gatewayId: this.#services.id } });
      await mkdir(root);
      await symlink(join(layout.files, "tenants"), join(root, "tenants"));
      if (state === null) return use(copy);
      const reader = new SegmentReader(objects, tenantId);
      const manifest = await cached(this.#manifests, revision, () => reader.manifest(state.segments));
      const entries = only === undefined ? [...manifest.entries] : entriesAt(manifest, only);
      const name = entries.some(([path]) => path === "checkpoints/objects") ? state.mirror : null;
      if (name !== null) await mirrors.restore(tenantId, name);
      const mirror = name === null ? null : layout.mirror(tenantId, name);
      await unpackFolder({ reader, manifest, folder: copy.session(sessionId), mirror }, entries);
      await adaptToPlace(copy, sessionId, mirror, null);
      return use(copy);
    });
  }

  usesThisDisk(sessionId: string): boolean {
    return this.#restored(sessionId) !== undefined;
  }

  async withLocalFolder<Session extends { readonly id: string }>(sessions: readonly Session[]): Promise<Session[]> {
    const copies = new Set(await namesIn(this.#services.layout.sessions));
    return sessions.filter(({ id }) => copies.has(id));
  }

  flush<T>(storeOnOwner: () => Promise<T>): Promise<T> {
    return storeOnOwner();
  }

  hasWarned(readLog: () => Promise<boolean>): Promise<boolean> {
    return readLog();
  }

  async sizes(tenantId: string, sessions: readonly { readonly id: string }[]): Promise<{ id: string; totalBytes: number }[]> {
    const sql = "SELECT session_id AS id, bytes FROM session_files WHERE tenant_id = $1";
    const rows = await this.#services.query<{ id: string; bytes: number }>(sql, [tenantId]);
    const stored = new Map(rows.map(({ id, bytes }) => [id, bytes]));
    return sessions.map(({ id }) => ({ id, totalBytes: stored.get(id) ?? 0 }));
  }

  async remove(tenantId: string, sessionId: string): Promise<void> {
    await this.removeCopy(sessionId);
    // `tidy` repeats it.
    if (await removeRow(this.#services.query, tenantId, sessionId)) this.#removals.run().catch(() => undefined);
  }

  removeCopy(sessionId: string): Promise<void> {
    const folder = this.#forget(sessionId);
    return this.#queue.run(sessionId, async () => {
      await folder?.settled();
      await this.#services.records.remove(sessionId);
    });
  }

  async removeCopiesOf(tenantId: string): Promise<void> {
    const { records } = this.#services;
    this.#manifests.clear();
    for (const id of new Set([...this.#owned.keys(), ...(await records.sessionIds())])) {
      if ((this.#owned.get(id)?.folder ?? (await records.read(id)))?.tenantId === tenantId) await this.removeCopy(id);
    }
  }

  async tidy(unusedSince: number): Promise<void> {
    const { query, records, logger } = this.#services;
    type Row = Pick<StateRow, "revision" | "unstoredIn"> & { id: string };
    const isNeeded = async (id: string, row: Row | undefined) => {
      const record = row && (await records.current(id, row));
      return record != null && (record.id === row?.unstoredIn || (await records.usedAt(id)) > unusedSince);
    };
    const ids = (await records.sessionIds()).filter((id) => !this.#owned.has(id));
    const rows = new Map((ids.length === 0 ? [] : await query<Row>(REVISIONS, [ids])).map((row) => [row.id, row]));
    for (const id of ids) {
      if (await isNeeded(id, rows.get(id))) continue;
      // The session may have been here since the rows were read.
      const evict = async () => this.#owned.has(id) || (await isNeeded(id, (await query<Row>(REVISIONS, [[id]]))[0])) || records.remove(id);
      await this.#queue.run(id, evict).catch((error: unknown) => logger.warn({ sessionId: id, error }, "removing a local copy failed"));
    }
    await this.#removals.run();
  }

  async storeAll(): Promise<void> {
    await Promise.allSettled([...this.#owned.keys()].map((id) => this.#store(id, true)));
  }

  close(): void {
    this.#leftBehind = this.unstored();
    for (const id of this.#owned.keys()) this.#forget(id);
  }

  async #restore(sessionId: string, owned: Owned): Promise<void> {
    await this.#queue
      .run(sessionId, () => owned.folder.restore())
      .catch((error: unknown) => {
        this.#services.logger.error({ tenantId: owned.folder.tenantId, sessionId, error }, "restoring the files of a session failed");
        throw error instanceof GatewayError ? error : toStorageError(error);
      });
    [owned.isRestored, owned.isOverdue] = [true, owned.folder.isOverdue];
    if (this.#owned.get(sessionId) === owned) await owned.resume?.(true);
  }

  async #storeOrWarn(sessionId: string, owned: Owned, stop: AbortSignal | undefined): Promise<void> {
    const { acknowledgement, folder } = owned;
    const number = ++acknowledgement.latest;
    owned.waiting++;
    folder.touch();
    const stored = owned.stores.run();
    const waitMs = owned.isOverdue ? WAIT_MS.overdue : WAIT_MS.usual;
    // The store logs and repeats what fails.
    await waitAtMost(stop === undefined ? stored : untilAborted(stored, stop), waitMs).catch(() => undefined);
    owned.waiting--;
    // The output of the set-up command follows, and what an agent writes after its turn.
    if (!owned.isFailing) owned.timer.touch();
    if (acknowledgement.stored >= number || this.#owned.get(sessionId) !== owned) return;
    acknowledgement.warned = Math.max(acknowledgement.warned, number);
    await this.#setOverdue(sessionId, owned, true, true);
  }

  /** Resolves when the row and the log have the state. Never rejects. */
  async #setOverdue(sessionId: string, owned: Owned, isOverdue: boolean, isAwaited = false): Promise<void> {
    const { logger } = this.#services;
    const fields = { tenantId: owned.folder.tenantId, sessionId };
    if (isOverdue && !owned.isOverdue) logger.warn(fields, "files of a session are only on this disk");
    if (!isOverdue && owned.isOverdue) logger.info(fields, "files of a session are stored again");
    owned.isOverdue = isOverdue;
    const recorded = owned.folder.setOverdue(isOverdue).catch((error: unknown) => {
      if (!(error instanceof NotOwnerError)) logger.warn({ ...fields, error }, "recording the state of files failed");
    });
    await Promise.all([recorded, owned.report?.(isOverdue, isAwaited)]);
  }

  #restored(sessionId: string): Owned | undefined {
    const owned = this.#owned.get(sessionId);
    return owned?.isRestored ? owned : undefined;
  }

  #forget(sessionId: string): OwnedFolder | undefined {
    const owned = this.#owned.get(sessionId);
    this.#owned.delete(sessionId);
    owned?.timer.stop();
    return owned?.folder;
  }

  /** @param isLast whether this gateway then leaves the folder */
  #store(sessionId: string, isLast: boolean): Promise<void> {
    const { objects, logger } = this.#services;
    return this.#queue.run(sessionId, async () => {
      const owned = this.#restored(sessionId);
      if (owned === undefined) return void (isLast && this.#forget(sessionId));
      const { acknowledgement, folder, timer } = owned;
      const included = acknowledgement.latest;
      try {
        // That is cheaper than packing in vain.
        if (owned.isFailing) await objects.check();
        timer.noteStore();
        await folder.store(isLast, () => owned.waiting > 0);
      } catch (error) {
        if (this.#owned.get(sessionId) !== owned) return;
        if (!owned.isFailing) logger.error({ tenantId: folder.tenantId, sessionId, error }, "storing the files of a session failed");
        if (isLast && error instanceof NotOwnerError) return void this.#forget(sessionId);
        owned.isFailing = true;
        folder.touch();
        timer.retry();
        await this.#setOverdue(sessionId, owned, true);
        throw error;
      }
      [owned.isFailing, acknowledgement.stored] = [false, included];
      if (owned.isOverdue && included >= acknowledgement.warned) await this.#setOverdue(sessionId, owned, false);
      if (!isLast) return;
      this.#forget(sessionId);
      // Without the stamps, the next use reads all files.
      await folder.rest().catch(() => undefined);
    });
  }

  async #removeUnused(): Promise<void> {
    const { query, objects } = this.#services;
    for (;;) {
      const due = await query<{ hash: string; tenantId: string; isAbandoned: boolean }>(TAKE_UNUSED);
      if (due.length === 0) return;
      for (const { hash, tenantId } of due) await objects.remove(tenantId, hash);
      const interrupted = new Set(due.flatMap(({ tenantId, isAbandoned }) => (isAbandoned ? [tenantId] : [])));
      for (const tenantId of interrupted) await objects.removeUnfinished(tenantId, Date.now() - MAX_UPLOAD_MS);
      await query("DELETE FROM unused_segments WHERE hash = ANY ($1)", [due.map(({ hash }) => hash)]);
    }
  }
}
