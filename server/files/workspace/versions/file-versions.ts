import { lstat } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { FileChanged, FileMode, FileRestored, FileSaved, FilesSkipped } from "../../../../generated/gateway/types.ts";
import type { LogBody } from "../../../../generated/runtime/handler-types.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { isSameMode, isVersioned, modeField } from "../file-mode.ts";
import { IgnoredFolders } from "../ignored-folders.ts";
import { readPlacedSkills } from "../placed-skills.ts";
import { type ProjectRef, projectFolder } from "../project-folder.ts";
import { Spellings } from "../spellings.ts";
import { statWorkspaceEntry } from "../workspace.ts";
import { normalizePath, resolveInside, withEntry } from "../workspace-path.ts";
import { BaselinePack, MAX_READ_BYTES, type PackedVersion } from "./baseline-pack.ts";
import type { CheckpointReading, CheckpointSource, TreeFile } from "./checkpoint-source.ts";
import { EarlierState, fileSystemTime } from "./earlier-state.ts";
import { forget, isNewest, isUnreported, type KnownFile, nextUnreported, restoredVersion, toPackEntry } from "./known-file.ts";
import { listPresentFiles, type PresentFile, type PresentFiles, presentFile, type Selection, unlistedReason } from "./present-files.ts";
import { type FileSave, findTarget, openSource, type SaveResult, saveResult, writeTarget } from "./save-file.ts";
import { type RestoreOptions, type RestoreTarget, StagedRestore } from "./staged-restore.ts";
import { type Comparison, TrackedFiles } from "./tracked-files.ts";
import { hashContent, openVersion, openVersions, VersionBlobs, WHOLE_BYTES } from "./version-blobs.ts";

/** A file changed by a turn: the event `file_changed` without its turn. */
export type FileChange = Omit<LogBody<FileChanged>, "type" | "turnId">;

/** Files whose version could not be stored: the event `files_skipped` without its turn. */
export type SkippedFiles = Omit<LogBody<FilesSkipped>, "type" | "turnId">;

/** A restored file: the event `file_restored` without its user. */
export type RestoredFile = Omit<LogBody<FileRestored>, "type" | "userId">;

/** Connection of a save to the log of its session. */
export interface SaveReport {
  /** Whether a turn is running. */
  isInTurn(): boolean;
  /** Reports a change that the running turn has made to the file before the save. */
  changed(change: FileChange): void;
  saved(file: Omit<LogBody<FileSaved>, "type" | "userId">): void;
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

type ListedFile = readonly [path: string, file: PresentFile];

interface FileRow {
  path: string;
  iteration: number;
  size: number;
  hash: string;
  mode: FileMode | null;
  deleted: number;
}

/** The mode of a version is in the event that has reported it. */
// @reads events: no other table has the modes.
const NEWEST_VERSIONS = `
  SELECT path, iteration, files.size, files.hash, json ->> '$.mode' AS mode, deleted FROM files
  LEFT JOIN file_iterations USING (path, iteration) LEFT JOIN events USING (seq)`;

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
  readonly #storage: Storage;
  readonly #sessionId: string;
  readonly #workspace: string;
  readonly #project: ProjectRef;
  readonly #isInPlace: boolean;
  readonly #blobs: VersionBlobs;
  readonly #pack: BaselinePack;
  readonly #tracked: TrackedFiles;
  #known: Map<string, KnownFile> | undefined;
  /** The latest listing of the workspace, without the `TrackedFiles`; undefined if there is none, or if it is outdated. */
  #listing: PresentFiles | undefined;
  /** Result of `fileSystemTime` at the start of the latest turn. */
  #turnStartedAt: Promise<number> = Promise.resolve(0);
  #hasRunTurns: boolean;
  /** Whether the last turn has left changes that the next one has to report; undefined if only the log has the answer. */
  #hasUnreported: boolean | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(storage: Storage, sessionId: string, { isNew, hasRunTurns, project = {}, checkpoints }: FileVersionsOptions) {
    const { inPlaceFolder = null } = project;
    this.#project = project;
    this.#storage = storage;
    this.#sessionId = sessionId;
    this.#workspace = inPlaceFolder ?? storage.layout.workspace(sessionId);
    this.#isInPlace = inPlaceFolder !== null;
    this.#blobs = new VersionBlobs(storage.layout, sessionId, checkpoints);
    this.#pack = new BaselinePack(storage.layout, sessionId);
    this.#tracked = new TrackedFiles({ storage, sessionId, workspace: this.#workspace, checkpoints, blobs: this.#blobs });
    this.#hasRunTurns = hasRunTurns;
    if (!hasRunTurns) this.#hasUnreported = false;
    if (isNew) this.#known = new Map();
  }

  /** Whether `prepareForAgent` no longer records the content of files. */
  get hasRunTurns(): boolean {
    return this.#hasRunTurns;
  }

  /** Records the start of a turn. Files from before it are not its own. */
  noteTurnStart(): void {
    const { layout } = this.#storage;
    this.#turnStartedAt = fileSystemTime(layout.session(this.#sessionId), layout.hasLocalFiles);
  }

  /** Records which files exist, and their content unless a turn has run. Call it before an agent starts. No-op in a repository. */
  prepareForAgent(stop: AbortSignal): Promise<void> {
    return this.#serialize(async () => {
      if (await this.#isRepository()) return;
      if (!this.#hasRunTurns || this.#tracked.mayExist) return this.#recordFolder("", this.#limited(stop));
      if (this.#listing !== undefined) return;
      const listing = await this.#list();
      this.#listing = listing;
      // Versions without a recorded mode have that of their file, so that a turn's change of it is noticed.
      for (const [path, file] of await this.#knownFiles()) {
        const mode = listing.present.get(path)?.mode;
        if (mode !== undefined && mode !== "link") file.mode ??= mode;
      }
    });
  }

  /**
   * Records what has changed since the last turn, without events, so that a rewind of the next one keeps it.
   *
   * @param reading the checkpoint before the turn; null if there is none
   * @param hasUsersEdits whether a user may have edited files, in a project or a terminal
   */
  beforeTurn(reading: CheckpointReading | null, hasUsersEdits: boolean, stop: AbortSignal): Promise<void> {
    return this.#serialize(async () => {
      if (reading !== null) return this.#recordCheckpoint(reading, hasUsersEdits, stop);
      if (stop.aborted) return;
      const lacksEntries = this.#tracked.mayExist || (this.#tracked.tree === undefined && (await this.#isRepository()));
      if (lacksEntries) return this.#recordFolder("", this.#limited(stop));
      if (!hasUsersEdits) return;
      const known = await this.#knownFiles();
      const earlier = this.#listing;
      const listing = await this.#list();
      this.#listing = listing;
      const edited = changedFiles(listing, known).filter(([path]) => known.has(path) || earlier?.present.has(path) === false);
      await this.#addToBaseline(edited, await this.#removedFiles(listing), stop);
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
    return this.#serialize(async () => {
      const start = normalizePath(folder);
      await resolveInside(this.#workspace, start);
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
    return this.#serialize(async () => {
      this.#hasUnreported = true;
      const known = await this.#knownFiles();
      const earlier = await this.#earlierState();
      const before = await this.#tracked.treeOfTurn();
      const reading = before === null ? null : await taken;
      if (before === null || !reading) {
        if (before !== null && stop.aborted) return report.skipped({ reason: "stopped", count: 1 });
        this.#listing = undefined;
        if (before !== null) await this.#tracked.addAllEntries(before, known, await this.#ignoredFolders());
        if (before !== null) await this.#writeIndex();
        return this.#captureListed(await this.#list(), earlier, new Map(), stop, report);
      }
      this.#tracked.tree = reading.tree;
      const comparison = await this.#tracked.compare(before, reading, known);
      const listing = await this.#list(comparison.candidates);
      const paths = [...listing.present.keys(), ...(await this.#tracked.deleted(comparison, known, await this.#ignoredFolders()))];
      const added = await this.#tracked.addEntries(before, paths, known, comparison.differences);
      await this.#captureListed(listing, earlier, comparison.differences, stop, report);
      // Of the files that have not changed after all, only the private ones keep their entry.
      const unchanged = [...added].flatMap(([path, entry]) => (known.get(path) === entry ? [path] : []));
      const needless = unchanged.filter((path) => !this.#hasUnreported && listing.present.get(path)?.permissions === undefined);
      for (const path of needless) for (const files of [known, listing.present]) files.delete(path);
      if (needless.length < unchanged.length) await this.#writeIndex();
    });
  }

  /** Stores the new version of a file. Returns null if the file is unchanged or ignored, or is left to the end of the turn. */
  captureOne(given: string): Promise<FileChange | null> {
    return this.#serialize(async () => {
      const stored = await new Spellings(this.#workspace).of(normalizePath(given));
      const found = await withEntry(this.#workspace, stored, {}, async ({ path, facts }) => ({ path, facts }));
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
    return this.#serialize(async () => {
      const known = await this.#knownFiles();
      const before = reading && (await this.#tracked.treeOfTurn());
      const comparison = reading && before ? await this.#tracked.compare(before, { ...reading, touched: [] }, known) : undefined;
      const listing = await this.#list(comparison?.candidates);
      const paths = comparison ? await this.#tracked.deleted(comparison, known, await this.#ignoredFolders()) : [];
      for (const [path] of changedFiles(listing, known)) {
        const file = await openVersion(this.#workspace, path);
        if (file === null) continue;
        // Only files with the size of their version are read: a command can create terabytes of holes or hard links.
        const hasSameSize = known.get(path)?.size === file.size;
        if (!hasSameSize) await file.close();
        if (!hasSameSize || !isNewest(known.get(path), { hash: await hashContent(file), mode: file.mode })) paths.push(path);
      }
      return [...paths, ...(await this.#removedFiles(listing))];
    });
  }

  /**
   * Restores stored versions of files. Content that they replace gets a version if it has none.
   *
   * @param commit records the restore. `left` has the paths whose version is not stored. If it throws, nothing is changed.
   */
  restore(
    given: readonly RestoreTarget[],
    options: RestoreOptions,
    commit: (changes: RestoredFile[], left: string[]) => Promise<void>,
    logger: Logger,
  ): Promise<void> {
    return this.#serialize(async () => {
      const known = await this.#knownFiles();
      const targets = withRemovedLinks(given, known);
      const place = { sessionId: this.#sessionId, workspace: this.#workspace };
      const staged = await StagedRestore.stage(this.#storage.layout, place, targets, options, this.#blobs);
      const restored: RestoredFile[] = [];
      for (const target of staged.targets) {
        const last = known.get(target.path);
        const baseline = await this.#keepUnrecorded(target, last);
        const file = restoredVersion(
          target,
          baseline ? { ...baseline, iteration: nextUnreported(last), deleted: false, stamp: null } : last,
        );
        if (file !== null) restored.push({ ...file, ...(baseline ? { baseline } : await this.#reportBaseline(last)) });
      }
      const stagedTargets = new Set(staged.targets);
      const left = targets.flatMap((target) => (stagedTargets.has(target) ? [] : [target.path]));
      try {
        await commit(restored, left);
      } catch (error) {
        await staged.discard();
        throw error;
      }
      for (const { path, iteration, size, hash, mode, change } of restored) {
        known.set(path, { iteration, size, hash, ...modeField(mode), deleted: change === "deleted", stamp: null });
      }
      await staged.apply(logger);
      // Without a listing, the next turn only records less about the files that it creates.
      if (!(await this.#isRepository())) this.#listing = await this.#list().catch(() => undefined);
    });
  }

  /**
   * Writes a user's content to a file, and stores it as a version. Content that it replaces gets a version if it has none. The file is
   * written before it is reported: after a crash in between, it counts as edited by hand.
   *
   * @throws GatewayError see `findTarget`
   */
  save(save: FileSave, report: SaveReport): Promise<SaveResult> {
    return this.#serialize(async () => {
      const known = await this.#knownFiles();
      const target = await findTarget(this.#workspace, save);
      const { path } = target;
      if (target.version === save.hash) return { path, version: save.hash };
      if (report.isInTurn()) await this.#captureForTurn(path, report);
      const last = known.get(path);
      const baseline = await this.#keepUnrecorded({ path, size: 0, hash: null }, last);
      const reported = baseline ? { baseline } : await this.#reportBaseline(last);
      const { size, hash } = await this.#blobs.keep(await openSource(save));
      const replaced = baseline ?? last;
      await Promise.all([this.#blobs.sync(hash), replaced && this.#blobs.sync(replaced.hash)]);
      await writeTarget(this.#workspace, target, save);
      const version = { size, hash, mode: target.mode };
      const iteration = (baseline ? nextUnreported(last) : (last?.iteration ?? 0)) + 1;
      known.set(path, { ...version, iteration, deleted: false, stamp: null });
      report.saved({ path, iteration, ...version, change: baseline || last?.deleted === false ? "modified" : "created", ...reported });
      return saveResult(this.#workspace, target, save);
    });
  }

  /** Reports the running turn's change of a file now. As the baseline of a save, a rewind would take it for the state before the turn. */
  async #captureForTurn(path: string, report: SaveReport): Promise<void> {
    const known = await this.#knownFiles();
    const [facts, earlier] = [await statWorkspaceEntry(this.#workspace, path), await this.#earlierState()];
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
    const known = await this.#knownFiles();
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
    const known = await this.#knownFiles();
    this.#listing = listing;
    const skipped = new SkippedCount();
    if (!listing.isWhole) skipped.add("files");
    let changed = changedFiles(listing, known);
    // The user also edits a project between turns.
    const isUsers = (file: PresentFile) => this.#isInPlace && earlier?.isUntouched(file);
    changed = changed.filter(([path, file]) => known.has(path) || !isUsers(file));
    // A file that only came into view is not a change of the turn. If it cannot be recorded as a baseline, it is reported after all.
    // Neither is a link from before links had versions.
    const isOldLink = (path: string, file: PresentFile) =>
      file.mode === "link" && !known.has(path) && !differences.has(path) && earlier?.isUntouched(file);
    const uncovered = changed.filter(([path, file]) => isUsers(file) || isOldLink(path, file) || earlier?.isUncovered(path, file));
    const recorded = await this.#addToBaseline(uncovered, [], stop, newFiles(differences)).catch((error) => void skipReason(error));
    changed = changed.filter(([path, file]) => !recorded?.has(path) && !isUsers(file));
    const capture = ([path, file]: ListedFile) =>
      this.#capture(path, file, earlier, differences.get(path)?.after?.object, differences.get(path)?.isMoved).catch(skipReason);
    let bytes = 0;
    for (let at = 0; at < changed.length; at += CONCURRENCY) {
      if (stop.aborted) skipped.add("stopped", changed.length - at);
      else if (bytes > LIMITS.turnVersionBytes) skipped.add("bytes", changed.length - at);
      if (stop.aborted || bytes > LIMITS.turnVersionBytes) break;
      for (const outcome of await Promise.all(changed.slice(at, at + CONCURRENCY).map(capture))) {
        if (typeof outcome === "string") skipped.add(outcome);
        else if (outcome !== null) report.changed(outcome);
        if (outcome !== null && typeof outcome !== "string") bytes += outcome.size;
      }
    }
    for (const [path, file] of known) {
      if (file.deleted || !(await this.#isDeleted(path, listing))) continue;
      report.changed({ ...(await this.#captureDeletion(path, file)), ...earlier?.notePermissions(path, undefined) });
    }
    for (const files of skipped.all) report.skipped(files);
    this.#hasUnreported = skipped.all.some(({ reason }) => reason !== "files" && reason !== "unreadable");
  }

  /** Records all files of a folder without events. */
  async #recordFolder(start: string, stop: AbortSignal): Promise<void> {
    const known = await this.#knownFiles();
    const listing = await this.#list(start);
    this.#listing = start === "" ? listing : undefined;
    if (start === "") this.#tracked.tree = null;
    await this.#addToBaseline(changedFiles(listing, known), await this.#removedFiles(listing, start), stop);
  }

  /** Continues from the checkpoint before a turn, and records the files that it does not describe without events. */
  async #recordCheckpoint(reading: CheckpointReading, hasUsersEdits: boolean, stop: AbortSignal): Promise<void> {
    const { tree } = reading;
    const known = await this.#knownFiles();
    const before = this.#listing && this.#tracked.tree;
    const leavesChanges = !hasUsersEdits && (await this.#hasUnreportedChanges());
    if (before && leavesChanges) return;
    this.#tracked.tree = tree;
    if (!before) await this.#tracked.dropEntries(tree, known);
    const { differences, outside, candidates } = await this.#tracked.compare(before ?? tree, reading, known);
    const listing = await this.#list(candidates);
    this.#listing = listing;
    if (leavesChanges) return;
    // The user's git may have converted files with settings and filters that the gateway's lacks, which only their sizes show.
    const found = this.#isInPlace && !this.#hasRunTurns ? await this.#list() : listing;
    for (const [path, file] of listing.present) found.present.set(path, file);
    const unsure = changedFiles(found, known).flatMap(([path]) => (before && known.has(path) ? [] : [path]));
    const objects = new Map([...newFiles(differences), ...(await this.#tracked.sift(tree, unsure, found, known, outside))]);
    for (const [path, file] of found.present) listing.present.set(path, file);
    const { edited = [], added = [] } = Object.groupBy(changedFiles(found, known), ([path]) => (known.has(path) ? "edited" : "added"));
    await this.#addToBaseline(edited, await this.#removedFiles(listing), stop, objects);
    await this.#addToBaseline(added, [], this.#limited(stop), objects);
  }

  async #hasUnreportedChanges(): Promise<boolean> {
    const query = () => this.#storage.query<{ code: string | null }>({ kind: "session", sessionId: this.#sessionId }, LAST_END, []);
    if (this.#hasUnreported === undefined) await this.#storage.applyWal({ sessionId: this.#sessionId });
    this.#hasUnreported ??= (await query())[0]?.code === "GATEWAY_RESTARTED";
    return this.#hasUnreported;
  }

  async #isRepository(): Promise<boolean> {
    return (await lstat(join(this.#workspace, ".git")).catch(() => null))?.isDirectory() === true;
  }

  /** Adds the time limit for the first versions of a user's project. */
  #limited(stop: AbortSignal): AbortSignal {
    return this.#isInPlace ? AbortSignal.any([stop, AbortSignal.timeout(PROJECT_BASELINE_MS)]) : stop;
  }

  /** Runs captures one after the other. Concurrent ones could assign two numbers to the same version. */
  #serialize<T>(run: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(() => {
      // Throws if the folder may no longer be used.
      projectFolder(this.#project);
      return run();
    });
    this.#queue = result.catch(() => undefined);
    return result;
  }

  async #knownFiles(): Promise<Map<string, KnownFile>> {
    if (this.#known !== undefined) return this.#known;
    const database = { kind: "session", sessionId: this.#sessionId } as const;
    const rows = await this.#storage.query<FileRow>(database, NEWEST_VERSIONS, []);
    const known = new Map<string, KnownFile>(
      rows.map(({ path, mode, deleted, ...version }) => [path, { ...version, ...modeField(mode), deleted: deleted === 1, stamp: null }]),
    );
    for (const [path, entry] of await this.#pack.readIndex()) if (isUnreported(entry, known.get(path))) known.set(path, entry);
    this.#known = known;
    return known;
  }

  async #list(part: Selection | string = ""): Promise<PresentFiles> {
    const isLocal = this.#storage.layout.hasLocalFiles && !this.#isInPlace;
    return listPresentFiles(this.#workspace, await this.#ignoredFolders(), part, isLocal ? LISTING_BLOCKS_MS : 0);
  }

  async #earlierState(): Promise<EarlierState | undefined> {
    return this.#listing && new EarlierState(this.#listing, await this.#turnStartedAt);
  }

  /**
   * Records versions and removals without events. Returns the versions that it has added, by path.
   *
   * @param objects the files in the newest checkpoint
   */
  async #addToBaseline(
    files: readonly ListedFile[],
    removed: readonly string[],
    stop: AbortSignal,
    objects: ReadonlyMap<string, TreeFile> = new Map(),
  ): Promise<ReadonlyMap<string, unknown>> {
    const known = await this.#knownFiles();
    const unchanged = new Set<string>();
    const isKnown = (path: string, version: Omit<PackedVersion, "size" | "offset">) => {
      if (isNewest(known.get(path), version)) unchanged.add(path);
      return unchanged.has(path);
    };
    // The pack would have a whole copy of these.
    const isUnpacked = ([path, { size }]: ListedFile) => objects.has(path) || (size > WHOLE_BYTES && known.has(path));
    const added = await this.#pack.add(
      files.flatMap((file) => (isUnpacked(file) ? [] : [file[0]])),
      { openFiles: (paths) => openVersions(this.#workspace, paths), isKnown, stop },
    );
    let readBytes = 0;
    for (const [path, { size }] of files.filter(isUnpacked)) {
      if (stop.aborted || readBytes > MAX_READ_BYTES) break;
      readBytes += size;
      const version = await this.#keep(path, known.get(path), objects.get(path)?.object);
      if (version !== null && !isKnown(path, version)) added.set(path, { ...version, offset: null });
    }
    for (const [path, { stamp, mode }] of files) {
      const [version, last] = [added.get(path), known.get(path)];
      // All files of a fork have new stamps. Without this, each scan would read them again.
      if (last !== undefined && unchanged.has(path)) Object.assign(last, { stamp, mode: last.mode ?? mode });
      if (version === undefined || isNewest(last, version)) continue;
      known.set(path, { ...version, iteration: nextUnreported(last), deleted: false, stamp });
    }
    for (const path of removed) forget(known, path);
    if (added.size > 0 || removed.length > 0) await this.#writeIndex(new Set(removed));
    return added;
  }

  /** Stores the entries that no event has reported. Keeps those that events have replaced: forks from before a change need them. */
  async #writeIndex(removed: ReadonlySet<string> = new Set()): Promise<void> {
    const known = await this.#knownFiles();
    const replaced = [...(await this.#pack.readIndex())].filter(([path]) => !removed.has(path) && known.get(path)?.offset === undefined);
    await this.#pack.writeIndex([...replaced, ...[...known].flatMap(toPackEntry)]);
  }

  #keep(path: string, last: KnownFile | undefined, object: string | undefined): ReturnType<VersionBlobs["keepFile"]> {
    return this.#blobs.keepFile(this.#workspace, path, { last: last?.deleted ? undefined : last?.hash, object });
  }

  async #ignoredFolders(): Promise<IgnoredFolders> {
    const placed = await readPlacedSkills(this.#storage.layout, this.#sessionId);
    return new IgnoredFolders(
      this.#workspace,
      placed.map(({ folder }) => folder),
    );
  }

  /** Returns the files of a folder that have a version and no longer exist. */
  async #removedFiles(listing: PresentFiles, start = ""): Promise<string[]> {
    const removed: string[] = [];
    for (const [path, file] of await this.#knownFiles()) {
      const isInFolder = start === "" || path.startsWith(`${start}/`);
      if (isInFolder && !file.deleted && (await this.#isDeleted(path, listing))) removed.push(path);
    }
    return removed;
  }

  /** Whether a file no longer exists. One that a listing has left out may still be there. */
  async #isDeleted(path: string, listing: PresentFiles): Promise<boolean> {
    const reason = unlistedReason(listing, path);
    if (reason === "excluded") return !isVersioned(await statWorkspaceEntry(this.#workspace, path));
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
    const files = await this.#knownFiles();
    const known = files.get(path);
    const { stamp } = found;
    const kept = await this.#keep(path, known, object);
    if (kept === null) {
      // The file may also have been deleted meanwhile.
      return !state?.isUntouched(found) && (await statWorkspaceEntry(this.#workspace, path))?.isFile() ? "unreadable" : null;
    }
    if (known !== undefined && isNewest(known, kept) && !state?.isExposed(path, found)) {
      known.mode = kept.mode;
      known.stamp = stamp;
      return null;
    }
    const iteration = (known?.iteration ?? 0) + 1;
    const change = known === undefined || known.deleted ? "created" : "modified";
    const reported = await this.#reportBaseline(known);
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
    const reported = await this.#reportBaseline(file);
    this.#known?.set(path, { iteration, size, hash, deleted: true, stamp: null });
    return { path, iteration, size: 0, hash, change: "deleted", ...reported };
  }

  /** Stores the content that a restore would destroy, such as an edit by hand after the last turn. Returns null if there is none. */
  async #keepUnrecorded({ path, hash, mode }: RestoreTarget, last: KnownFile | undefined): Promise<FileChange["baseline"] | null> {
    const file = await openVersion(this.#workspace, path);
    if (file === null) return null;
    const kept = await this.#blobs.keep(file, last?.deleted ? undefined : last?.hash);
    return (kept.hash === hash && isSameMode(kept.mode, mode)) || isNewest(last, kept) ? null : kept;
  }

  /** Stores the version of a file that no event has reported, and returns it for the event of the file's next change. */
  async #reportBaseline(file: KnownFile | undefined): Promise<Pick<FileChange, "baseline">> {
    if (file?.offset === undefined || file.deleted) return {};
    const { size, hash, mode, offset } = file;
    const content = await this.#pack.read({ size, hash, offset });
    if (content !== null) await this.#blobs.keepBytes(content);
    return { baseline: { size, hash, ...modeField(mode) } };
  }
}

/** Adds a deletion for each link with a version that is in the way of a target. */
function withRemovedLinks(targets: readonly RestoreTarget[], known: ReadonlyMap<string, KnownFile>): RestoreTarget[] {
  const links = new Set(targets.flatMap(({ obstacles = [] }) => obstacles.filter((path) => known.get(path)?.deleted === false)));
  for (const { path } of targets) links.delete(path);
  return [...[...links].map((path) => ({ path, size: 0, hash: null })), ...targets];
}

/** Returns the files of a listing that may differ from their newest version. */
function changedFiles({ present }: PresentFiles, known: ReadonlyMap<string, KnownFile>): ListedFile[] {
  return [...present].filter(([path, { stamp }]) => stamp === null || known.get(path)?.stamp !== stamp);
}

/** Returns the files that the later of two trees has at the paths in which they differ. */
function newFiles(differences: Comparison["differences"]): Map<string, TreeFile> {
  return new Map([...differences].flatMap(([path, { after }]) => (after === undefined ? [] : [[path, after] as const])));
}

/** Counts the files whose version could not be stored, by reason. */
class SkippedCount {
  readonly #counts = new Map<string, number>();

  add(reason: string, count = 1): void {
    this.#counts.set(reason, (this.#counts.get(reason) ?? 0) + count);
  }

  get all(): SkippedFiles[] {
    return [...this.#counts].map(([reason, count]) => ({ reason, count }));
  }
}

/** Returns the reason why a file version could not be stored. Rethrows errors that do not come from the file system. */
function skipReason(error: NodeJS.ErrnoException): "unreadable" | "storage" {
  if (error.syscall === undefined && error.errno === undefined) throw error;
  return error.code === "EACCES" || error.code === "EPERM" ? "unreadable" : "storage";
}
