import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { FileMode } from "../../../../generated/gateway/types.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { isSameMode, modeOf } from "../../../files/workspace/file-mode.ts";
import { BaselinePack, type PackEntry } from "../../../files/workspace/versions/baseline-pack.ts";
import { listIgnoredFolder, ownFolders } from "../../../files/workspace/versions/ignored-copies.ts";
import { isUnreported } from "../../../files/workspace/versions/known-file.ts";
import { PrivatePaths } from "../../../files/workspace/versions/private-paths.ts";
import { removeFile } from "../../../files/workspace/versions/staged-restore.ts";
import { hashContent, openVersion } from "../../../files/workspace/versions/version-blobs.ts";
import { restorePermissions, writeVersion } from "../../../files/workspace/versions/write-version.ts";
import { statWorkspaceEntry } from "../../../files/workspace/workspace.ts";
import { nullIfMissing, nullIfOutside, readInside } from "../../../files/workspace/workspace-path.ts";
import { versionBlobs } from "../../git/checkpoint-files.ts";
import { listWorkspace, nullIfUnreadable } from "../../reduction/rebuildable.ts";
import { SetupFiles } from "../../reduction/setup-files.ts";
import { type SessionRecord, workspaceOf } from "../../session-record.ts";
import type { ForkedLog } from "./forked-log.ts";

type NewestVersion = Omit<PackEntry, "stamp">;
type CopiedLog = Pick<ForkedLog, "files" | "kept">;

/** Returns the ignored folders of a session that its fork lacks, or has with other files. */
export async function missingFolders(layout: Layout, original: SessionRecord, forkId: string): Promise<string[]> {
  const [from, to] = [workspaceOf(layout, original), layout.workspace(forkId)];
  const sizeOf = async (workspace: string, path: string) => (await statWorkspaceEntry(workspace, path).catch(() => null))?.size;
  const isMissing = async (folder: string) => {
    if ((await sizeOf(to, folder)) === undefined) return true;
    for (const path of (await listIgnoredFolder(from, folder)).files)
      if ((await sizeOf(from, path)) !== (await sizeOf(to, path))) return true;
    return false;
  };
  const missing: string[] = [];
  for (const folder of await ownFolders(layout, original.id, (await listWorkspace(from)).folders)) {
    if (missing.length < LIMITS.rewindPreviewPaths && (await isMissing(folder))) missing.push(folder);
  }
  return missing;
}

/** The file versions that a fork gets from its original. */
export class ForkedFiles {
  readonly #layout: Layout;
  readonly #original: SessionRecord;
  readonly #forkId: string;
  readonly #log: CopiedLog;
  readonly #baseline: ReadonlyMap<string, PackEntry>;
  readonly #newest = new Map<string, NewestVersion>();

  private constructor(layout: Layout, original: SessionRecord, forkId: string, log: CopiedLog, baseline: ReadonlyMap<string, PackEntry>) {
    this.#layout = layout;
    this.#original = original;
    this.#forkId = forkId;
    this.#log = log;
    this.#baseline = baseline;
    for (const event of log.files) this.#newest.set(event.path, { ...event, deleted: event.change === "deleted", offset: null });
    for (const [path, entry] of baseline) if (!entry.deleted && isUnreported(entry, this.#newest.get(path))) this.#newest.set(path, entry);
  }

  static async read(layout: Layout, original: SessionRecord, forkId: string, log: CopiedLog): Promise<ForkedFiles> {
    return new ForkedFiles(layout, original, forkId, log, await new BaselinePack(layout, original.id).readIndex());
  }

  /** Paths of the files that have versions. */
  get paths(): string[] {
    return [...this.#newest.keys()];
  }

  /** Copies all stored versions. Call it when the fork has its checkpoints. */
  async copyVersions(): Promise<void> {
    const [layout, from, to] = [this.#layout, this.#original.id, this.#forkId];
    const reported = this.#log.files.flatMap(({ hash, baseline }) => (baseline === undefined ? [hash] : [hash, baseline.hash]));
    const unpacked = [...this.#baseline.values()].flatMap(({ hash, offset }) => (offset === null ? [hash] : []));
    const hashes = new Set([...reported, ...this.#log.kept, ...unpacked]);
    await versionBlobs(layout, from).copyTo(versionBlobs(layout, to), hashes, existsSync(layout.checkpoints(to)));
    if (this.#baseline.size === 0) return;
    await new BaselinePack(layout, from).copyTo(new BaselinePack(layout, to), this.#baseline);
    await mkdir(layout.workspace(to), { recursive: true });
  }

  /** Returns those of some files that the fork's workspace has with another content or mode than their newest version. */
  async differing(paths: readonly string[]): Promise<string[]> {
    const differing: string[] = [];
    for (const [path, { hash, mode, deleted }] of this.#versionsOf(paths)) {
      const file = await openVersion(this.#layout.workspace(this.#forkId), path);
      if (file !== null && ((await hashContent(file)) !== hash || deleted || !isSameMode(file.mode, mode))) differing.push(path);
    }
    return differing;
  }

  /** Gives files of the fork's workspace their newest version, if it is stored. */
  async write(paths: readonly string[]): Promise<void> {
    const [layout, workspace] = [this.#layout, this.#layout.workspace(this.#forkId)];
    const { deleted = [], existing = [] } = Object.groupBy(this.#versionsOf(paths), ([, one]) => (one.deleted ? "deleted" : "existing"));
    // Deletions come first, because a folder may have taken the place of a file.
    for (const [path] of deleted) await removeFile(workspace, path);
    const pack = new BaselinePack(layout, this.#original.id);
    const unpacked = existing.flatMap(([, { hash, offset }]) => (offset === null ? [hash] : []));
    await versionBlobs(layout, this.#original.id).withFiles(unpacked, async (contents) => {
      for (const [path, version] of existing) {
        const [content, mode] = [(await pack.read(version)) ?? contents.get(version.hash), version.mode ?? (await this.#presentMode(path))];
        if (content !== undefined) await writeVersion(workspace, path, content, mode).catch(nullIfMissing);
      }
    });
  }

  /**
   * Keeps the edits of files that the set-up command writes, such as `.env`.
   *
   * @param isPresent whether the fork begins at the present state, whose ignored files may have no version yet
   */
  async keepSetupEdits(isPresent: boolean): Promise<void> {
    const layout = this.#layout;
    const edited = await new SetupFiles(layout, this.#original.id).edited();
    for (const path of isPresent ? edited : []) {
      const mode = await this.#presentMode(path).catch(nullIfOutside).catch(nullIfUnreadable);
      if (!mode) continue;
      const content = await readInside(layout.workspace(this.#original.id), path, LIMITS.fileBytes).catch(nullIfUnreadable);
      if (content !== null) await writeVersion(layout.workspace(this.#forkId), path, content, mode).catch(nullIfMissing);
    }
    await new SetupFiles(layout, this.#forkId).inherit(edited);
  }

  /**
   * Gives private, read-only and world-writable files, and private folders, their permissions. Call it when all are written.
   *
   * @param former the permissions that files had before the changes which the fork lacks
   */
  async keepPrivate(former: ReadonlyMap<string, number>): Promise<void> {
    const layout = this.#layout;
    const paths = PrivatePaths.empty(layout, this.#forkId);
    paths.update([...(await PrivatePaths.current(layout, this.#original.id, workspaceOf(layout, this.#original))), ...former]);
    await paths.save();
    await restorePermissions(layout.workspace(this.#forkId), paths.all);
  }

  #versionsOf(paths: readonly string[]): [path: string, version: NewestVersion][] {
    const wanted = new Set(paths);
    return [...this.#newest].filter(([path]) => wanted.has(path));
  }

  /** Returns the mode of a regular file of the original, for a version of it whose mode was not recorded. */
  async #presentMode(path: string): Promise<FileMode | undefined> {
    const facts = await statWorkspaceEntry(workspaceOf(this.#layout, this.#original), path);
    return facts?.isFile() ? modeOf(facts) : undefined;
  }
}
