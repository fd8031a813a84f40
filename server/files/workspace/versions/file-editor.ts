import type { FileRestored, FileSaved } from "../../../../generated/gateway/types.ts";
import type { LogBody } from "../../../../generated/runtime/handler-types.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import { isSameMode, modeField } from "../file-mode.ts";
import type { FileVersions, TurnReport } from "./file-versions.ts";
import { isNewest, type KnownFile, nextUnreported, restoredVersion } from "./known-file.ts";
import { type FileSave, findTarget, openSource, type SaveResult, saveResult, writeTarget } from "./save-file.ts";
import { type RestoreOptions, type RestoreTarget, StagedRestore } from "./staged-restore.ts";
import { openVersion } from "./version-blobs.ts";

/** A restored file: the event `file_restored` without its user. */
export type RestoredFile = Omit<LogBody<FileRestored>, "type" | "userId">;

/** Connection of a save to the log of its session. */
export interface SaveReport extends TurnReport {
  saved(file: Omit<LogBody<FileSaved>, "type" | "userId">): void;
}

/** Restores and saves files of a workspace for users. Each change is a new version. */
export class FileEditor {
  readonly #versions: FileVersions;

  constructor(versions: FileVersions) {
    this.#versions = versions;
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
    const { newest, places } = this.#versions;
    const { storage, sessionId, workspace, blobs } = places;
    return this.#versions.exclusively(async () => {
      const known = await newest.all();
      const targets = withRemovedLinks(given, known);
      const staged = await StagedRestore.stage(storage.layout, { sessionId, workspace }, targets, options, blobs);
      const restored: RestoredFile[] = [];
      for (const target of staged.targets) {
        const last = known.get(target.path);
        const baseline = await this.#keepUnrecorded(target, last);
        const file = restoredVersion(
          target,
          baseline ? { ...baseline, iteration: nextUnreported(last), deleted: false, stamp: null } : last,
        );
        if (file !== null) restored.push({ ...file, ...(baseline ? { baseline } : await newest.reportBaseline(last)) });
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
      await this.#versions.noteRestore();
    });
  }

  /**
   * Writes a user's content to a file, and stores it as a version. Content that it replaces gets a version if it has none. The file is
   * written before it is reported: after a crash in between, it counts as edited by hand.
   *
   * @throws GatewayError see `findTarget`
   */
  save(save: FileSave, report: SaveReport): Promise<SaveResult> {
    const { newest, places } = this.#versions;
    const { workspace, blobs } = places;
    return this.#versions.exclusively(async () => {
      const known = await newest.all();
      const target = await findTarget(workspace, save);
      const { path } = target;
      if (target.version === save.hash) return { path, version: save.hash };
      if (report.isInTurn()) await this.#versions.captureForTurn(path, report);
      const last = known.get(path);
      const baseline = await this.#keepUnrecorded({ path, size: 0, hash: null }, last);
      const reported = baseline ? { baseline } : await newest.reportBaseline(last);
      const { size, hash } = await blobs.keep(await openSource(save));
      const replaced = baseline ?? last;
      await Promise.all([blobs.sync(hash), replaced && blobs.sync(replaced.hash)]);
      await writeTarget(workspace, target, save);
      const version = { size, hash, mode: target.mode };
      const iteration = (baseline ? nextUnreported(last) : (last?.iteration ?? 0)) + 1;
      known.set(path, { ...version, iteration, deleted: false, stamp: null });
      report.saved({ path, iteration, ...version, change: baseline || last?.deleted === false ? "modified" : "created", ...reported });
      return saveResult(workspace, target, save);
    });
  }

  /** Stores the content that a restore would destroy, such as an edit by hand after the last turn. Returns null if there is none. */
  async #keepUnrecorded({ path, hash, mode }: RestoreTarget, last: KnownFile | undefined): Promise<RestoredFile["baseline"] | null> {
    const { workspace, blobs } = this.#versions.places;
    const file = await openVersion(workspace, path);
    if (file === null) return null;
    const kept = await blobs.keep(file, last?.deleted ? undefined : last?.hash);
    return (kept.hash === hash && isSameMode(kept.mode, mode)) || isNewest(last, kept) ? null : kept;
  }
}

/** Adds a deletion for each symlink with a version that is in the way of a target. */
function withRemovedLinks(targets: readonly RestoreTarget[], known: ReadonlyMap<string, KnownFile>): RestoreTarget[] {
  const links = new Set(targets.flatMap(({ obstacles = [] }) => obstacles.filter((path) => known.get(path)?.deleted === false)));
  for (const { path } of targets) links.delete(path);
  return [...[...links].map((path) => ({ path, size: 0, hash: null })), ...targets];
}
