import { mkdir, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { replaceFile } from "../../../core/util/durable-files.ts";
import { privatePermissions } from "../file-mode.ts";
import { IgnoredFolders } from "../ignored-folders.ts";
import { statWorkspaceEntry } from "../workspace.ts";
import { foldersAbove, nullIfMissing, nullIfOutside } from "../workspace-path.ts";
import { listPresentFiles, type PresentFiles } from "./present-files.ts";
import type { PathPermissions } from "./write-version.ts";

/**
 * The last known permissions of the private files and folders of a workspace, also of deleted ones. Neither checkpoints nor versions have
 * them, and events lack those of folders, and of changes that no turn has reported.
 */
export class PrivatePaths {
  readonly #file: string;
  readonly #bits: Map<string, number>;
  #isSaved = true;

  private constructor(file: string, permissions: PathPermissions) {
    this.#file = file;
    this.#bits = new Map(permissions);
  }

  static async read(layout: Layout, sessionId: string): Promise<PrivatePaths> {
    const text = await readFile(fileOf(layout, sessionId), "utf8").catch(nullIfMissing);
    return new PrivatePaths(fileOf(layout, sessionId), text === null ? [] : (JSON.parse(text) as PathPermissions));
  }

  /** Returns an empty record, for a new session. */
  static empty(layout: Layout, sessionId: string): PrivatePaths {
    return new PrivatePaths(fileOf(layout, sessionId), []);
  }

  /** Returns the stored permissions, corrected by those that the workspace has now, and the `unusualPermissions` of its files. */
  static async current(layout: Layout, sessionId: string, workspace: string): Promise<PathPermissions> {
    const paths = await PrivatePaths.read(layout, sessionId);
    const listing = await listPresentFiles(workspace, new IgnoredFolders(workspace, [])).catch(nullIfOutside);
    if (listing === null) return paths.all;
    paths.update(permissionsIn(listing));
    paths.add(listing.present.entries().map(([path, file]) => [path, file.unusualPermissions]));
    return paths.all;
  }

  /** The permissions, sorted by path. */
  get all(): PathPermissions {
    return [...this.#bits].sort(([one], [other]) => (one < other ? -1 : 1));
  }

  /** Records private paths that have no entry yet. */
  add(found: FoundPermissions): void {
    this.update([...found].filter(([path, bits]) => bits !== undefined && !this.#bits.has(path)));
  }

  /** Records permissions, and removes the paths that are no longer private. */
  update(found: FoundPermissions): void {
    for (const [path, bits] of found) {
      if (this.#bits.get(path) === bits) continue;
      if (bits === undefined) this.#bits.delete(path);
      else this.#bits.set(path, bits);
      this.#isSaved = false;
    }
  }

  /** Stores the changes, if there are any. */
  async save(): Promise<void> {
    if (this.#isSaved) return;
    await mkdir(dirname(this.#file), { recursive: true });
    await replaceFile(this.#file, JSON.stringify(this.all));
    this.#isSaved = true;
  }
}

/** Like `PathPermissions`, with undefined for the paths that everybody may read. */
type FoundPermissions = Iterable<readonly [path: string, bits: number | undefined]>;

/** Yields the permissions of the files and folders of a listing. */
export function* permissionsIn({ present, folders = new Map() }: PresentFiles): FoundPermissions {
  for (const [path, { permissions }] of present) yield [path, permissions];
  yield* folders;
}

/** Returns the permissions of the private ones among some files and their folders, for `restorePermissions`. */
export async function privateAmong(workspace: string, files: readonly string[]): Promise<PathPermissions> {
  const paths = new Set([...files, ...foldersAbove(files)]);
  const permissions: [string, number][] = [];
  for (const path of paths) {
    const facts = await statWorkspaceEntry(workspace, path);
    const bits = facts === null ? undefined : privatePermissions(facts);
    if (bits !== undefined) permissions.push([facts?.isDirectory() ? `${path}/` : path, bits]);
  }
  return permissions;
}

function fileOf(layout: Layout, sessionId: string): string {
  return join(layout.baseline(sessionId), "private.json");
}
