import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, rename } from "node:fs/promises";
import type { Logger } from "../../../core/observability/logger.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { removeSessionFiles } from "../../../core/storage/data-folder/remove-tree.ts";
import { withTemporaryPath } from "../../../core/storage/data-folder/temporary-path.ts";
import type { MirrorFiles } from "../../../core/storage/file-store/file-store.ts";
import type { ObjectStore } from "../../../core/storage/file-store/object-store.ts";
import type { FileActivity, FileLoss } from "../../../core/storage/file-store/session-files.ts";
import { syncDisk } from "../../../core/util/durable-files.ts";
import { SerialQueue } from "../../../core/util/queues.ts";
import { hasDependencies } from "../../../files/workspace/ignored-folders.ts";
import type { Query } from "../../database/database.ts";
import type { CopyRecords } from "./copy-records.ts";
import { FolderScan, type Listing, type Stamps } from "./folder-scan.ts";
import { Manifest } from "./manifest.ts";
import { adaptToPlace, realWorkspace } from "./moved-folder.ts";
import { packFolder } from "./pack-folder.ts";
import { DamagedFilesError, SegmentReader } from "./segment-reader.ts";
import { borrowedMirror, SETUP_FILES, type Selection, selectFiles } from "./selection.ts";
import { announceSegment, NO_ROW, readRow, type StateRow, type StoredState, writeRow } from "./state-rows.ts";
import { unpackFolder } from "./unpack-folder.ts";

export interface FolderServices {
  /** ID of the gateway. */
  readonly id: string;
  readonly layout: Layout;
  readonly query: Query;
  readonly objects: ObjectStore;
  readonly mirrors: Pick<MirrorFiles, "store" | "restore">;
  readonly records: CopyRecords;
  readonly logger: Logger;
}

/** Time after a listing for which the working files count as unchanged unless something reports otherwise, in ms. */
const LISTING_LIFE_MS = 10_000;

/** The local folder of a session that this gateway owns. Calls of `restore`, `store` and `rest` must not overlap. */
export class OwnedFolder {
  readonly tenantId: string;
  /** Returns what the session is doing. */
  activity: () => FileActivity = () => ({ writer: null, seq: this.#row.seq });
  readonly #services: FolderServices;
  readonly #sessionId: string;
  readonly #reader: SegmentReader;
  readonly #writes = new SerialQueue();
  #row = NO_ROW;
  #copyId: string = randomUUID();
  #hasRecord = false;
  /** Manifest of the row; null until it is needed. */
  #manifest: Manifest | null = null;
  /** Stamps of the entries that the row's state has. */
  #stamps: Stamps = new Map();
  /** The selection of the last listing. */
  #selection: Selection | null = null;
  /** Time until which a glance can replace a listing. */
  #listedUntil = 0;
  /** Number of calls of `expectChanges`. */
  #announced = 0;
  /** The last moment at which the bucket is known to have had everything. A look that finds nothing writes no row. */
  #storedUntil: Partial<Pick<StateRow, "seq" | "storedAt">> = {};

  constructor(services: FolderServices, tenantId: string, sessionId: string) {
    this.#services = services;
    this.tenantId = tenantId;
    this.#sessionId = sessionId;
    this.#reader = new SegmentReader(services.objects, tenantId);
  }

  /** The loss that the log does not report yet. */
  get loss(): FileLoss | null {
    const { isLost, seq, storedAt } = this.#row;
    return isLost ? { afterSeq: seq, ...(storedAt !== null && { storedAt }) } : null;
  }

  /** Whether the folder may differ from the bucket. */
  get mayDiffer(): boolean {
    return this.#row.unstoredIn !== null;
  }

  /** See `StateRow.isOverdue`. */
  get isOverdue(): boolean {
    return this.#row.isOverdue;
  }

  /** Records for the other gateways, and for commands, whether this disk has changes that should have been stored by now. */
  setOverdue(isOverdue: boolean): Promise<void> {
    if (!isOverdue) return this.#write(() => (this.#row.isOverdue ? { isOverdue } : null));
    // A store that is under way may lack these changes.
    this.#announced++;
    return this.#write(() => (this.#row.isOverdue ? null : { ...this.#unstoredFields(), isOverdue }));
  }

  /** Call it when the session continues with the restored folder, and its log reports `loss`. Also takes over the claim of `isOverdue`. */
  resume(): Promise<void> {
    if (this.#row.unstoredIn === null) this.#storedUntil = { seq: this.activity().seq, storedAt: Date.now() };
    return this.#write(() => (this.#row.isLost || this.#row.isOverdue ? { isLost: false } : null));
  }

  /** Replaces the folder unless it is current. */
  async restore(): Promise<void> {
    const [{ layout, query, records, mirrors }, id] = [this.#services, this.#sessionId];
    const row = await readRow(query, this.tenantId, id);
    this.#row = row;
    if (row === NO_ROW) return;
    const current = row.state === null || existsSync(layout.session(id)) ? await records.current(id, row) : null;
    const mirror = row.state?.mirror ?? null;
    if (current === null) await records.remove(id);
    if (mirror !== null && (current === null || !existsSync(layout.mirror(this.tenantId, mirror))))
      await mirrors.restore(this.tenantId, mirror);
    if (current !== null) [this.#copyId, this.#hasRecord, this.#stamps] = [current.id, true, await records.readStamps(id, row.revision)];
    else if (row.state !== null) await this.#download(row.state);
    // The new revision outdates the lost copy, in case that its disk returns.
    if (row.unstoredIn !== null && row.unstoredIn !== this.#copyId)
      await this.#write(() => ({ revision: randomUUID(), unstoredIn: null, isLost: true }));
  }

  /** Records that the folder may differ from the bucket from now on. */
  expectChanges(): Promise<void> {
    this.#announced++;
    this.touch();
    return this.#markUnstored();
  }

  /** Makes the next store compare all working files. */
  touch(): void {
    this.#listedUntil = 0;
  }

  /**
   * Stores the changes.
   *
   * @param isThorough whether to look for changes in the output of the set-up command, too
   * @param isAwaited whether an acknowledgement waits, so that this output is left to the next store
   */
  async store(isThorough: boolean, isAwaited: () => boolean = () => false): Promise<void> {
    const [announced, { writer, seq }, storedAt] = [this.#announced, this.activity(), Date.now()];
    if (writer !== null) await this.#markUnstored();
    const isIdle = () => writer === null && announced === this.#announced && this.activity().writer === null;
    const readsAll = isThorough || (this.#row.unstoredIn !== null && writer === null);
    const position = () => (this.#row.isLost ? {} : { seq, storedAt });
    const progress = (): Partial<StateRow> => ({ ...position(), ...(isIdle() && { unstoredIn: null }) });
    // Reading the dependencies takes seconds, for which neither the other changes nor an acknowledgement must wait.
    if (readsAll && this.#selection?.rebuildable.some(hasDependencies)) {
      await this.#upload(false, isIdle, position);
      if (!isThorough && (isAwaited() || !isIdle())) return;
    }
    const hasChanged = await this.#upload(readsAll, isIdle, progress);
    if (!hasChanged && this.#row.unstoredIn !== null) await this.#write(progress);
    if (!this.#row.isLost) this.#storedUntil = { seq, storedAt };
  }

  /** Prepares a stored folder for its next use on this disk. */
  async rest(): Promise<void> {
    if (this.#hasRecord) await this.#services.records.writeStamps(this.#sessionId, this.#row.revision, this.#stamps);
  }

  /** Resolves when no change of the row is under way. */
  settled(): Promise<void> {
    return this.#write(() => null);
  }

  async #download(state: StoredState): Promise<void> {
    const [{ layout }, id] = [this.#services, this.#sessionId];
    const mirror = state.mirror === null ? null : layout.mirror(this.tenantId, state.mirror);
    const manifest = await this.#reader.manifest(state.segments);
    await withTemporaryPath(layout, async (folder) => {
      this.#stamps = await unpackFolder({ reader: this.#reader, manifest, folder, mirror });
      await this.#record([]);
      await mkdir(layout.sessions, { recursive: true });
      await removeSessionFiles(layout, id);
      await rename(folder, layout.session(id));
    });
    await adaptToPlace(layout, id, mirror, state.workspace);
    await syncDisk(layout.session(id));
    await this.#record([this.#row.revision]);
    this.#manifest = manifest;
  }

  /** Returns false if the bucket has the present state already. */
  async #upload(isThorough: boolean, isIdle: () => boolean, progress: () => Partial<StateRow>): Promise<boolean> {
    const [{ layout, query, objects, mirrors }, id, { tenantId }] = [this.#services, this.#sessionId, this];
    const scan = await FolderScan.of(layout, id);
    if (scan === null) return this.#assertIntact().then(() => false);
    const [selection, found] = await this.#list(scan, isThorough, isIdle());
    if (found.changed.length === 0 && found.stamps.size === this.#stamps.size) return false;
    // Sessions of agents that use no files cost no object.
    if (this.#row.state === null && found.stamps.size === 1 && found.stamps.has("workspace")) return false;
    const manifest = await this.#takeBase();
    const isShortened = manifest.segments.length < (this.#row.state?.segments.length ?? 0);
    const listing = isShortened ? await scan.list(new Map(), selection.omits) : found;
    return withTemporaryPath(layout, async (file) => {
      const { segment, stamps } = await packFolder({
        scan,
        selection,
        checkpoints: layout.checkpoints(id),
        manifest,
        listing,
        isIdle,
        file,
      });
      const hasChanged = segment !== null || isShortened;
      if (hasChanged) {
        await this.#markUnstored();
        const mirror = (await borrowedMirror(layout, tenantId, id)) ?? this.#row.state?.mirror ?? null;
        if (mirror !== null) await mirrors.store(tenantId, mirror);
        if (segment !== null) await announceSegment(query, tenantId, segment).then(() => objects.put(tenantId, segment.hash, file));
        await this.#assertIntact();
        const state = { segments: [...manifest.segments], mirror, workspace: realWorkspace(layout, id) };
        await this.#write(() => ({ ...progress(), revision: randomUUID(), state }));
      }
      [this.#manifest, this.#stamps] = [manifest, stamps];
      return hasChanged;
    });
  }

  async #list(scan: FolderScan, isThorough: boolean, isIdle: boolean): Promise<[Selection, Listing]> {
    const last = this.#selection;
    if (last !== null && isIdle && !isThorough && performance.now() < this.#listedUntil) {
      const glanced = await scan.glance(this.#stamps, last.omits);
      if (glanced !== null) return [last, glanced];
    }
    this.#listedUntil = isIdle ? performance.now() + LISTING_LIFE_MS : 0;
    const omitted = last?.rebuildable ?? [];
    const selection = await selectFiles(this.#services.layout, this.#sessionId, isThorough ? [] : omitted);
    if (selection.rebuildable.join() !== omitted.join() && this.#stamps.has(SETUP_FILES)) this.#stamps.set(SETUP_FILES, "");
    this.#selection = selection;
    return [selection, await scan.list(this.#stamps, selection.omits)];
  }

  /** Returns the manifest on which the next segment builds. If the bucket has lost an index, this copy replaces all segments. */
  async #takeBase(): Promise<Manifest> {
    const [known, segments] = [this.#manifest, this.#row.state?.segments ?? []];
    this.#manifest = null;
    try {
      const manifest = known ?? (await this.#reader.manifest(segments));
      const kept = manifest.segmentsToKeep();
      return kept === segments.length ? manifest : await this.#reader.manifest(segments.slice(0, kept));
    } catch (error) {
      await this.#markUnstored();
      if (!(error instanceof DamagedFilesError)) throw error;
      this.#services.logger.error(
        { tenantId: this.tenantId, sessionId: this.#sessionId, error },
        "replacing the damaged files of a session",
      );
      return new Manifest();
    }
  }

  /** Keeps a disk that was emptied under a running gateway from replacing the stored files. */
  async #assertIntact(): Promise<void> {
    const [{ layout, records }, id] = [this.#services, this.#sessionId];
    if (this.#row.state === null || (existsSync(layout.session(id)) && (await records.read(id))?.id === this.#copyId)) return;
    throw new Error("The local copy of the session has disappeared.");
  }

  #markUnstored(): Promise<void> {
    return this.#write(() => this.#unstoredFields());
  }

  #unstoredFields(): Partial<StateRow> | null {
    return this.#row.unstoredIn === null ? { ...this.#storedUntil, unstoredIn: this.#copyId } : null;
  }

  /** Changes the row. The record comes first, so that the copy is current whether or not a killed gateway has committed. */
  #write(change: () => Partial<StateRow> | null): Promise<void> {
    return this.#writes.run("", async () => {
      const [before, fields] = [this.#row, change()];
      if (fields === null) return;
      const after = { ...before, ...fields, ...(fields.unstoredIn === null && { isOverdue: false }) };
      if (!this.#hasRecord || after.revision !== before.revision) await this.#record([before.revision, after.revision]);
      await writeRow(this.#services.query, [this.#services.id, this.tenantId, this.#sessionId], before, after);
      this.#row = after;
    });
  }

  async #record(revisions: readonly string[]): Promise<void> {
    await this.#services.records.write(this.#sessionId, { tenantId: this.tenantId, id: this.#copyId, revisions });
    this.#hasRecord = true;
  }
}
