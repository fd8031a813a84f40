import { lstat } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { FileChanged, FilesSkipped } from "../../../../generated/gateway/types.ts";
import type { LogBody } from "../../../../generated/runtime/handler-types.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { SerialQueue } from "../../../core/util/queues.ts";
import { isVersioned } from "../file-mode.ts";
import { IgnoredFolders } from "../ignored-folders.ts";
import { readPlacedSkills } from "../placed-skills.ts";
import { type ProjectRef, projectFolder } from "../project-folder.ts";
import { Spellings } from "../spellings.ts";
import { statWorkspaceEntry } from "../workspace.ts";
import { normalizePath, resolveInside, withEntry } from "../workspace-path.ts";
import type { CheckpointReading, CheckpointSource, TreeFile } from "./checkpoint-source.ts";
import { EarlierState, fileSystemTime } from "./earlier-state.ts";
import { IgnoredCopies } from "./ignored-copies.ts";
import { isNewest, type KnownFile } from "./known-file.ts";
import { type ListedFile, NewestVersions, type VersionPlaces } from "./newest-versions.ts";
import { listPresentFiles, type PresentFile, type PresentFiles, presentFile, type Selection, unlistedReason } from "./present-files.ts";
import { PrivatePaths, permissionsIn } from "./private-paths.ts";
import { type Comparison, TrackedFiles } from "./tracked-files.ts";
import { readTurnStart, writeTurnStart } from "./turn-start.ts";
import { hashContent, openVersion, VersionBlobs } from "./version-blobs.ts";

/** A file changed by a turn: the event `file_changed` without its turn. */
export type FileChange = Omit<LogBody<FileChanged>, "type" | "turnId">;

/** Files whose version could not be stored: the event `files_skipped` without its turn. */
export type SkippedFiles = Omit<LogBody<FilesSkipped>, "type" | "turnId">;

/** Connection to the running turn of a session. */
export interface TurnReport {
  /** Whether a turn is running. */
  isInTurn(): boolean;
  /** Reports a change that the running turn has made. */
  changed(change: FileChange): void;
}

/** Callbacks for the results of `captureAll`. */
export interface CaptureReport {
  changed(change: FileChange): void;
  skipped(files: SkippedFiles): void;
}

export interface FileVersionsOptions {
  /** Whether the session has no log yet, so that there are no earlier versions to load. */
  isNew: boolean;
  /** Whether the session has run a turn. */
  hasRunTurns: boolean;
  /** The user's project, if that is the workspace. */
  project?: ProjectRef;
  checkpoints: CheckpointSource;
}

// @reads events: no other table has the reason why a turn has ended.
const LAST_END = `
  SELECT json ->> '$.code' AS code FROM events
  WHERE type IN ('turn_complete', 'turn_stopped', 'turn_error', 'session_rewound') AND json ->> '$.withdrawn' IS NULL
  ORDER BY seq DESC LIMIT 1`;

/** Number of files that are processed concurrently. */
const CONCURRENCY = 16;
/** Time for storing the first versions of a user's project, in ms. Other files get theirs when a turn changes them. */
const PROJECT_BASELINE_MS = 1000;
/** Time for which the listing of a local workspace may block the event loop, in ms. */
const LISTING_BLOCKS_MS = 1;

/**
 * Stores the version of each workspace file at the end of a turn, by the hash of its content. The content for every `file_changed`
 * event can be read back. In a repository, the checkpoints show which files have changed and have their content; see `TrackedFiles`.
 */
export class FileVersions {
  readonly places: VersionPlaces;
  /** Use it only within `exclusively`. */
  readonly newest: NewestVersions;
  readonly #project: ProjectRef;
  readonly #isInPlace: boolean;
  readonly #tracked: TrackedFiles;
  readonly #ignored: IgnoredCopies;
  readonly #queue = new SerialQueue();
  /** The latest listing of the workspace, without the `TrackedFiles`; undefined if there is none, or if it is outdated. */
  #listing: PresentFiles | undefined;
  /** Result of `fileSystemTime` at the start of the latest turn. */
  #turnStartedAt: Promise<number> = Promise.resolve(0);
  #privatePaths: PrivatePaths | undefined;
  #hasRunTurns: boolean;
  /** Whether the last turn has left changes that the next one has to report; undefined if only the log has the answer. */
  #hasUnreported: boolean | undefined;

  constructor(storage: Storage, sessionId: string, { isNew, hasRunTurns, project = {}, checkpoints }: FileVersionsOptions) {
    const { inPlaceFolder = null } = project;
    this.#project = project;
    const workspace = inPlaceFolder ?? storage.layout.workspace(sessionId);
    this.places = { storage, sessionId, workspace, blobs: new VersionBlobs(storage.layout, sessionId, checkpoints) };
    this.newest = new NewestVersions(this.places, isNew);
    this.#isInPlace = inPlaceFolder !== null;
    this.#tracked = new TrackedFiles({ ...this.places, checkpoints });
    this.#ignored = new IgnoredCopies(this.places, isNew);
    if (isNew) this.#privatePaths = PrivatePaths.empty(storage.layout, sessionId);
    this.#hasRunTurns = hasRunTurns;
    if (!hasRunTurns) this.#hasUnreported = false;
  }

  /** Whether `prepareForAgent` no longer records the content of files. */
  get hasRunTurns(): boolean {
    return this.#hasRunTurns;
  }

  /** Records the start of a turn. Files from before it are not its own. */
  noteTurnStart(): void {
    const { layout } = this.places.storage;
    this.#turnStartedAt = fileSystemTime(layout.session(this.places.sessionId), layout.hasLocalFiles);
  }

  /**
   * Stores what the end of a turn is compared with, so that a restart does not lose it, and the ignored folders. Returns null if there is
   * nothing to store.
   *
   * @param seq that of the session's last event
   */
  storeTurnStart(turnId: string, seq: number): Promise<void> | null {
    if (!this.#tracked.tree && !this.#listing?.present.size && !this.#listing?.unlisted.size && !this.#ignored.mayExist) return null;
    return this.exclusively(async () => {
      const [listing, paths] = [this.#listing, await this.#readPrivatePaths()];
      if (listing === undefined) return;
      const { present, unlisted, isWhole } = listing;
      for (const [path, permissions] of paths.all) {
        const file = present.get(path);
        // This turn reports the changes that the last one has left, including those of permissions.
        const differs = file !== undefined && file.permissions !== permissions;
        if (differs && (await this.#hasUnreportedChanges())) present.set(path, { ...file, permissions });
      }
      paths.update(permissionsIn(listing));
      await paths.save();
      const files = { present: [...present], unlisted: [...unlisted], isWhole, ...this.#tracked.stored };
      await writeTurnStart(this.places, { turnId, startedAt: await this.#turnStartedAt, ...files });
      const excluded = [...unlisted].flatMap(([path, reason]) => (reason === "excluded" ? [path] : []));
      const folders = isWhole ? excluded : await this.#ignoredAmong(excluded);
      paths.update((await this.#ignored.record(folders, seq)).flatMap((file) => (file.version ? [[file.path, file.permissions]] : [])));
      await paths.save();
    });
  }

  /** Continues a turn that an earlier process has begun, from what `storeTurnStart` has stored. */
  continueTurn(turnId: string): Promise<void> {
    this.noteTurnStart();
    return this.exclusively(async () => {
      const start = await readTurnStart(this.places);
      if (start?.turnId !== turnId) return;
      this.#turnStartedAt = Promise.resolve(start.startedAt);
      this.#listing = { present: new Map(start.present), unlisted: new Map(start.unlisted), isWhole: start.isWhole };
      this.#tracked.stored = start;
    });
  }

  /** Records which files exist, and their content unless a turn has run. Call it before an agent starts. No-op in a repository. */
  prepareForAgent(stop: AbortSignal): Promise<void> {
    return this.exclusively(async () => {
      if (await this.#isRepository()) return;
      if (!this.#hasRunTurns || this.#tracked.mayExist) return this.#recordFolder("", this.#limited(stop));
      if (this.#listing !== undefined) return;
      const listing = await this.#list();
      this.#listing = listing;
      // Versions without a recorded mode have that of their file, so that a turn's change of it is noticed.
      for (const [path, file] of await this.newest.all()) {
        const mode = listing.present.get(path)?.mode;
        if (mode !== undefined && mode !== "link") file.mode ??= mode;
      }
    });
  }

  /**
   * Records what has changed since the last turn, without events, so that a rewind of the next one keeps it.
   *
   * @param reading the checkpoint before the turn; null if there is none
   * @param hasUsersEdits whether a user is likely to have edited files, in a project or a terminal. Changes that the last turn has
   *   not reported then count as edits, too.
   */
  beforeTurn(reading: CheckpointReading | null, hasUsersEdits: boolean, stop: AbortSignal): Promise<void> {
    return this.exclusively(async () => {
      if (reading !== null) return this.#recordCheckpoint(reading, hasUsersEdits, stop);
      this.#tracked.forgetListing();
      if (stop.aborted) return;
      const lacksEntries = this.#tracked.mayExist || (this.#tracked.tree === undefined && (await this.#isRepository()));
      if (lacksEntries) return this.#recordFolder("", this.#limited(stop));
      const hasUnreported = await this.#hasUnreportedChanges();
      if (hasUnreported && !hasUsersEdits) return;
      const known = await this.newest.all();
      const earlier = this.#listing;
      const listing = await this.#list();
      this.#listing = listing;
      // A file without a version is new, unless it belongs to a project or the last turn has skipped it.
      const isNew = (path: string) => !(this.#isInPlace || hasUnreported) || earlier?.present.has(path) === false;
      const edited = changedFiles(listing, known).filter(([path]) => known.has(path) || isNew(path));
      await this.newest.addToBaseline(edited, await this.#removedFiles(listing), stop);
    });
  }

  /**
   * Records the files of the workspace as they are, without events. The first turn that changes such a file reports this version as
   * `baseline`. Call it after other programs than the agent have placed or removed files. In a repository, `beforeTurn` does the work.
   *
   * @param folder the folder that they have changed, relative to the workspace
   * @param stop once aborted, the remaining files are skipped; the next turn reports them as created
   */
  captureBaseline(folder = "", stop: AbortSignal = new AbortController().signal): Promise<void> {
    return this.exclusively(async () => {
      const start = normalizePath(folder);
      await resolveInside(this.places.workspace, start);
      if (start === "") this.#hasUnreported = false;
      if (!(await this.#isRepository())) await this.#recordFolder(start, stop);
      else if (this.#tracked.tree === null) this.#tracked.tree = undefined;
    });
  }

  /**
   * Stores the new versions of all changed files, and reports each one immediately.
   *
   * @param stop once aborted, the remaining files are skipped; the next capture stores them
   * @param taken resolves to the checkpoint after the turn; to null if there is none
   */
  captureAll(stop: AbortSignal, report: CaptureReport, taken?: Promise<CheckpointReading | null>): Promise<void> {
    this.#hasRunTurns = true;
    return this.exclusively(async () => {
      this.#hasUnreported = true;
      const known = await this.newest.all();
      const earlier = await this.#earlierState();
      const before = await this.#tracked.treeOfTurn();
      const reading = before === null ? null : await taken;
      if (before === null || !reading) {
        if (before !== null && stop.aborted) return report.skipped({ reason: "stopped", count: 1 });
        this.#listing = undefined;
        if (before !== null) await this.#tracked.addAllEntries(before, known, await this.#ignoredFolders());
        if (before !== null) await this.newest.writeIndex();
        return this.#captureListed(await this.#list(), earlier, new Map(), stop, report);
      }
      this.#tracked.tree = reading.tree;
      const comparison = await this.#tracked.compare(before, reading, known);
      const listing = await this.#listCompared(comparison);
      const deleted = await this.#tracked.deleted(comparison, listing, known, await this.#ignoredFolders());
      const added = await this.#tracked.addEntries(before, [...listing.present.keys(), ...deleted], known, comparison.differences);
      this.#tracked.noteListing(comparison, listing);
      await this.#captureListed(listing, earlier, comparison.differences, stop, report);
      // Of the files that have not changed after all, only the private ones keep their entry.
      const unchanged = [...added].flatMap(([path, entry]) => (known.get(path) === entry ? [path] : []));
      const needless = unchanged.filter((path) => !this.#hasUnreported && listing.present.get(path)?.permissions === undefined);
      for (const path of needless) for (const files of [known, listing.present]) files.delete(path);
      if (needless.length < unchanged.length) await this.newest.writeIndex();
    });
  }

  /** Stores the new version of a file. Returns null if the file is unchanged or ignored, or is left to the end of the turn. */
  captureOne(given: string): Promise<FileChange | null> {
    return this.exclusively(async () => {
      const stored = await new Spellings(this.places.workspace).of(normalizePath(given));
      const found = await withEntry(this.places.workspace, stored, {}, async ({ path, facts }) => ({ path, facts }));
      if (!found?.facts?.isFile() || (await (await this.#ignoredFolders()).containsFile(found.path))) return null;
      return this.#captureInTurn(found.path, presentFile(found.facts), await this.#earlierState());
    });
  }

  /**
   * Returns the paths of the files that were created, changed or deleted since their newest version. Records nothing.
   *
   * @param reading a checkpoint of the present state; null if there is none
   */
  unrecordedPaths(reading: CheckpointReading | null = null): Promise<string[]> {
    return this.exclusively(async () => {
      const known = await this.newest.all();
      const before = reading && (await this.#tracked.treeOfTurn());
      const start = before && this.#tracked.absent === undefined ? await readTurnStart(this.places) : undefined;
      this.#tracked.absent ??= start?.absent && new Set(start.absent);
      const comparison = reading && before ? await this.#tracked.compare(before, { ...reading, touched: [] }, known) : undefined;
      const listing = await (comparison ? this.#listCompared(comparison) : this.#list());
      const paths = comparison ? await this.#tracked.deleted(comparison, listing, known, await this.#ignoredFolders()) : [];
      for (const [path] of changedFiles(listing, known)) {
        const file = await openVersion(this.places.workspace, path);
        if (file === null) continue;
        // Only files with the size of their version are read: a command can create terabytes of holes or hard links.
        const hasSameSize = known.get(path)?.size === file.size;
        if (!hasSameSize) await file.close();
        if (!hasSameSize || !isNewest(known.get(path), { hash: await hashContent(file), mode: file.mode })) paths.push(path);
      }
      return [...paths, ...(await this.#removedFiles(listing))];
    });
  }

  /** Runs captures, saves and restores one after the other. Concurrent ones could assign two numbers to the same version. */
  exclusively<T>(run: () => Promise<T>): Promise<T> {
    return this.#queue.run(this.places.sessionId, () => {
      // Throws if the folder may no longer be used.
      projectFolder(this.#project);
      return run();
    });
  }

  /** Records that a restore has changed the workspace. Call it within `exclusively`. */
  async noteRestore(): Promise<void> {
    this.#tracked.forgetListing();
    // Without a listing, the next turn only records less about the files that it creates.
    if (!(await this.#isRepository())) this.#listing = await this.#list().catch(() => undefined);
  }

  /**
   * Reports the running turn's change of a file now. As the baseline of a save, a rewind would take it for the state before the turn. Call it
   * within `exclusively`.
   */
  async captureForTurn(path: string, report: TurnReport): Promise<void> {
    const known = await this.newest.all();
    const [facts, earlier] = [await statWorkspaceEntry(this.places.workspace, path), await this.#earlierState()];
    if (!facts?.isFile() || (await (await this.#ignoredFolders()).containsFile(path))) return;
    const [file, last] = [presentFile(facts), known.get(path)];
    if (earlier === undefined ? last === undefined : earlier.isUntouched(file)) return;
    const change = await this.#captureInTurn(path, file, earlier);
    if (change === null) return;
    if (report.isInTurn()) report.changed(change);
    else if (last === undefined) known.delete(path);
    else known.set(path, last);
  }

  async #captureInTurn(path: string, file: PresentFile, earlier: EarlierState | undefined): Promise<FileChange | null> {
    const known = await this.newest.all();
    const tree = await this.#tracked.treeOfTurn();
    if (tree !== null) {
      // The checkpoint after the turn stores a large file, and shows where a moved one comes from.
      if (file.size > LIMITS.fileBytes) return null;
      await this.#tracked.addEntries(tree, [path], known);
      if (!known.has(path) && earlier?.isOlder(file)) return null;
    }
    const outcome = await this.#capture(path, file, earlier, tree === null ? undefined : await this.#tracked.addContent(path));
    return outcome === "unreadable" ? null : outcome;
  }

  /** Reports the changes of a turn, which a listing at its end shows. */
  async #captureListed(
    listing: PresentFiles,
    earlier: EarlierState | undefined,
    differences: Comparison["differences"],
    stop: AbortSignal,
    report: CaptureReport,
  ): Promise<void> {
    const known = await this.newest.all();
    this.#listing = listing;
    const skipped = new Map<string, number>();
    const skip = (reason: string, count = 1) => skipped.set(reason, (skipped.get(reason) ?? 0) + count);
    if (!listing.isWhole) skip("files");
    let changed = changedFiles(listing, known);
    // The user also edits a project between turns.
    const isUsers = (file: PresentFile) => this.#isInPlace && earlier?.isUntouched(file);
    changed = changed.filter(([path, file]) => known.has(path) || !isUsers(file));
    // A file that only came into view is not a change of the turn. If it cannot be recorded as a baseline, it is reported after all.
    // Neither is a symlink that predates the versioning of symlinks.
    const isOldLink = (path: string, file: PresentFile) =>
      file.mode === "link" && !known.has(path) && !differences.has(path) && earlier?.isUntouched(file);
    const uncovered = changed.filter(([path, file]) => isUsers(file) || isOldLink(path, file) || earlier?.isUncovered(path, file));
    const recorded = await this.newest.addToBaseline(uncovered, [], stop, newFiles(differences)).catch((error) => void skipReason(error));
    changed = changed.filter(([path, file]) => !recorded?.has(path) && !isUsers(file));
    const capture = ([path, file]: ListedFile) =>
      this.#capture(path, file, earlier, differences.get(path)?.after?.object, differences.get(path)?.isMoved).catch(skipReason);
    let bytes = 0;
    for (let at = 0; at < changed.length; at += CONCURRENCY) {
      if (stop.aborted) skip("stopped", changed.length - at);
      else if (bytes > LIMITS.turnVersionBytes) skip("bytes", changed.length - at);
      if (stop.aborted || bytes > LIMITS.turnVersionBytes) break;
      for (const outcome of await Promise.all(changed.slice(at, at + CONCURRENCY).map(capture))) {
        if (typeof outcome === "string") skip(outcome);
        else if (outcome !== null) report.changed(outcome);
        if (outcome !== null && typeof outcome !== "string") bytes += outcome.size;
      }
    }
    for (const [path, file] of known) {
      if (file.deleted || !(await this.#isDeleted(path, listing))) continue;
      report.changed({ ...(await this.#captureDeletion(path, file)), ...earlier?.notePermissions(path, undefined) });
    }
    for (const [reason, count] of skipped) report.skipped({ reason, count });
    this.#hasUnreported = skipped.keys().some((reason) => reason !== "files" && reason !== "unreadable");
  }

  /** Records all files of a folder without events. */
  async #recordFolder(start: string, stop: AbortSignal): Promise<void> {
    const known = await this.newest.all();
    const listing = await this.#list(start);
    this.#listing = start === "" ? listing : undefined;
    if (start === "") this.#tracked.release();
    await this.newest.addToBaseline(changedFiles(listing, known), await this.#removedFiles(listing, start), stop);
  }

  /** Continues from the checkpoint before a turn, and records the files that it does not describe without events. */
  async #recordCheckpoint(reading: CheckpointReading, hasUsersEdits: boolean, stop: AbortSignal): Promise<void> {
    const { tree } = reading;
    const known = await this.newest.all();
    const before = this.#listing && this.#tracked.tree;
    const leavesChanges = !hasUsersEdits && (await this.#hasUnreportedChanges());
    if (before && leavesChanges) return this.#tracked.forgetListing();
    this.#tracked.tree = tree;
    if (!before) await this.#tracked.dropEntries(tree, known);
    const comparison = await this.#tracked.compare(before ?? tree, reading, known);
    const { differences, outside } = comparison;
    const listing = await this.#listCompared(comparison);
    this.#listing = listing;
    this.#tracked.noteListing(comparison, listing);
    if (leavesChanges) return;
    // The user's git may have converted files with settings and filters that the gateway's lacks, which only their sizes show.
    const found = this.#isInPlace && !this.#hasRunTurns ? await this.#list() : listing;
    for (const [path, file] of listing.present) found.present.set(path, file);
    const unsure = changedFiles(found, known).flatMap(([path]) => (before && known.has(path) ? [] : [path]));
    const objects = new Map([...newFiles(differences), ...(await this.#tracked.sift(tree, unsure, found, known, outside))]);
    for (const [path, file] of found.present) listing.present.set(path, file);
    const { edited = [], added = [] } = Object.groupBy(changedFiles(found, known), ([path]) => (known.has(path) ? "edited" : "added"));
    await this.newest.addToBaseline(edited, await this.#removedFiles(listing), stop, objects);
    await this.newest.addToBaseline(added, [], this.#limited(stop), objects);
  }

  async #hasUnreportedChanges(): Promise<boolean> {
    const query = () =>
      this.places.storage.query<{ code: string | null }>({ kind: "session", sessionId: this.places.sessionId }, LAST_END, []);
    if (this.#hasUnreported === undefined) await this.places.storage.applyWal({ sessionId: this.places.sessionId });
    this.#hasUnreported ??= (await query())[0]?.code === "GATEWAY_RESTARTED";
    return this.#hasUnreported;
  }

  async #isRepository(): Promise<boolean> {
    return (await lstat(join(this.places.workspace, ".git")).catch(() => null))?.isDirectory() === true;
  }

  /** Adds the time limit for the first versions of a user's project. */
  #limited(stop: AbortSignal): AbortSignal {
    return this.#isInPlace ? AbortSignal.any([stop, AbortSignal.timeout(PROJECT_BASELINE_MS)]) : stop;
  }

  async #list(part: Selection | string = ""): Promise<PresentFiles> {
    const isLocal = this.places.storage.layout.hasLocalFiles && !this.#isInPlace;
    const listing = await listPresentFiles(this.places.workspace, await this.#ignoredFolders(), part, isLocal ? LISTING_BLOCKS_MS : 0);
    if (listing.present.size > 0) (await this.#readPrivatePaths()).add(permissionsIn(listing));
    return listing;
  }

  async #readPrivatePaths(): Promise<PrivatePaths> {
    this.#privatePaths ??= await PrivatePaths.read(this.places.storage.layout, this.places.sessionId);
    return this.#privatePaths;
  }

  /** Returns a listing with all files that have an entry or may have changed. */
  async #listCompared({ candidates, settled }: Comparison): Promise<PresentFiles> {
    const listing = await this.#list(candidates);
    for (const [path, file] of settled) listing.present.set(path, file);
    return listing;
  }

  async #earlierState(): Promise<EarlierState | undefined> {
    return this.#listing && new EarlierState(this.#listing, await this.#turnStartedAt);
  }

  async #ignoredFolders(): Promise<IgnoredFolders> {
    const placed = await readPlacedSkills(this.places.storage.layout, this.places.sessionId);
    return new IgnoredFolders(
      this.places.workspace,
      placed.map(({ folder }) => folder),
    );
  }

  /** Returns the ignored folders among the paths that an incomplete listing has excluded. */
  async #ignoredAmong(paths: readonly string[]): Promise<string[]> {
    const [ignored, folders]: [IgnoredFolders, string[]] = [await this.#ignoredFolders(), []];
    for (const path of paths) {
      if ((await ignored.has(path)) && (await statWorkspaceEntry(this.places.workspace, path))?.isDirectory()) folders.push(path);
    }
    return folders;
  }

  /** Returns the files of a folder that have a version and no longer exist. */
  async #removedFiles(listing: PresentFiles, start = ""): Promise<string[]> {
    const removed: string[] = [];
    for (const [path, file] of await this.newest.all()) {
      const isInFolder = start === "" || path.startsWith(`${start}/`);
      if (isInFolder && !file.deleted && (await this.#isDeleted(path, listing))) removed.push(path);
    }
    return removed;
  }

  /** Whether a file no longer exists. One that a listing has left out may still be there. */
  async #isDeleted(path: string, listing: PresentFiles): Promise<boolean> {
    const reason = unlistedReason(listing, path);
    if (reason === "excluded") return !isVersioned(await statWorkspaceEntry(this.places.workspace, path));
    return reason !== "unreadable" && !listing.present.has(path);
  }

  /**
   * @param object the file in the newest checkpoint
   * @param isMoved see `TreeDifference`
   */
  async #capture(
    path: string,
    found: PresentFile,
    state: EarlierState | undefined,
    object: string | undefined,
    isMoved = false,
  ): Promise<FileChange | "unreadable" | null> {
    const files = await this.newest.all();
    const known = files.get(path);
    const { stamp } = found;
    const kept = await this.newest.keep(path, known, object);
    if (kept === null) {
      // The file may also have been deleted meanwhile.
      return !state?.isUntouched(found) && (await statWorkspaceEntry(this.places.workspace, path))?.isFile() ? "unreadable" : null;
    }
    if (known !== undefined && isNewest(known, kept) && !state?.isExposed(path, found)) {
      known.mode = kept.mode;
      known.stamp = stamp;
      return null;
    }
    const iteration = (known?.iteration ?? 0) + 1;
    const change = known === undefined || known.deleted ? "created" : "modified";
    const reported = await this.newest.reportBaseline(known);
    const earlier = change === "created" ? state?.earlierOf(path, found, files, isMoved) : undefined;
    files.set(path, { ...kept, iteration, deleted: false, stamp });
    return {
      path,
      iteration,
      ...kept,
      change,
      ...reported,
      ...(earlier === undefined ? {} : { earlier }),
      ...state?.notePermissions(path, found),
    };
  }

  async #captureDeletion(path: string, file: KnownFile): Promise<FileChange> {
    const { iteration, size, hash } = file;
    const reported = await this.newest.reportBaseline(file);
    (await this.newest.all()).set(path, { iteration, size, hash, deleted: true, stamp: null });
    return { path, iteration, size: 0, hash, change: "deleted", ...reported };
  }
}

/** Returns the files of a listing that may differ from their newest version. */
function changedFiles({ present }: PresentFiles, known: ReadonlyMap<string, KnownFile>): ListedFile[] {
  return [...present].filter(([path, { stamp }]) => stamp === null || known.get(path)?.stamp !== stamp);
}

/** Returns the files that the later of two trees has at the paths in which they differ. */
function newFiles(differences: Comparison["differences"]): Map<string, TreeFile> {
  return new Map([...differences].flatMap(([path, { after }]) => (after === undefined ? [] : [[path, after] as const])));
}

/** Returns the reason why a file version could not be stored. Rethrows errors that do not come from the file system. */
function skipReason(error: NodeJS.ErrnoException): "unreadable" | "storage" {
  if (error.syscall === undefined && error.errno === undefined) throw error;
  return error.code === "EACCES" || error.code === "EPERM" ? "unreadable" : "storage";
}
