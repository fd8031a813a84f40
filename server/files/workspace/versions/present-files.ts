import type { Stats } from "node:fs";
import { join } from "node:path";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { FileMode } from "../../../../generated/gateway/types.ts";
import type { OpenFolder } from "../../../core/util/open-folder.ts";
import { isVersioned, modeOf, privatePermissions } from "../file-mode.ts";
import type { IgnoredFolders } from "../ignored-folders.ts";
import { foldCase } from "../spellings.ts";
import { foldersAbove, isWithin, nullIfMissing } from "../workspace-path.ts";
import { FolderReader } from "./folder-reader.ts";

/** Coarsest resolution of timestamps in common file systems. */
const TIME_STEP_MS = 2000;
/** Number of files whose metadata is read concurrently. */
const CONCURRENCY = 16;
/** Maximum number of folders that are listed. Empty ones do not count towards `workspaceFiles`. */
const MAX_FOLDERS = 2 * LIMITS.workspaceFiles;
/** Maximum length of an absolute path on Linux, in bytes. Through an open folder, longer ones can be reached. */
const PATH_BYTES = 4095;

/** Metadata of a regular file or symlink. */
export interface PresentFile {
  /** Value that changes when the file changes; null if the last change is so recent that another one could have the same timestamp. */
  readonly stamp: string | null;
  readonly mode: FileMode;
  /** See `privatePermissions`. */
  readonly permissions?: number | undefined;
  /** Permissions of a file that is read-only, or that everybody may write. */
  readonly unusualPermissions?: number | undefined;
  readonly inode: number;
  /** Size in bytes. */
  readonly size: number;
  /** Creation time in milliseconds, which a move keeps; null if the file system does not record it. */
  readonly createdAt: number | null;
  /** Time of the last change of the content, in milliseconds. */
  readonly modifiedAt: number;
  /** Time of the last change of content, name or mode, in milliseconds. */
  readonly changedAt: number;
}

/**
 * Reason why a path, and everything below it, is not listed.
 * - `excluded`: it is an ignored folder, or lies beyond `workspaceFiles`.
 * - `special`: it is a pipe, a socket or a device, or was replaced while it was listed.
 */
export type UnlistedReason = "excluded" | "special" | "unreadable";

/** Listing of a workspace, or of a `Selection` of it. A selected path that neither map covers does not exist. */
export interface PresentFiles {
  readonly present: Map<string, PresentFile>;
  readonly unlisted: Map<string, UnlistedReason>;
  /** The `privatePermissions` of the listed folders. Their paths end with a slash. */
  readonly folders?: Map<string, number | undefined>;
  /** False if there are more than `workspaceFiles`, or too many folders. */
  isWhole: boolean;
}

/** A part of a workspace: some files, and some folders with all that is in them. Ignores case, as the file system may. */
export class Selection {
  readonly #paths: ReadonlySet<string>;
  /** The folders above the paths. */
  readonly #ways: ReadonlySet<string>;

  /** @param paths those of folders may end with a slash */
  constructor(paths: Iterable<string>) {
    this.#paths = new Set([...paths].map((path) => foldCase(path.replace(/\/$/, ""))));
    this.#ways = foldersAbove(this.#paths);
  }

  /** Whether a path is selected, or is a folder above one that is. */
  includes(given: string): boolean {
    const path = foldCase(given);
    for (let end = path.length; end > 0; end = path.lastIndexOf("/", end - 1)) if (this.#paths.has(path.slice(0, end))) return true;
    return this.#ways.has(path);
  }
}

/**
 * Lists the files and symlinks of a workspace, except those in ignored folders. Shallow files come first.
 *
 * @param part a selection, or the path of a folder
 * @param blockingMs see `FolderReader`
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE if the workspace was replaced by a symlink
 */
export async function listPresentFiles(
  workspace: string,
  ignored: IgnoredFolders,
  part: Selection | string = "",
  blockingMs = 0,
): Promise<PresentFiles> {
  const [start, selection] = typeof part === "string" ? [part, undefined] : ["", part];
  const listing: PresentFiles = { present: new Map(), unlisted: new Map(), folders: new Map(), isWhole: true };
  if (start !== "" && (await ignored.containsFile(`${start}/file`))) {
    listing.unlisted.set(start, "excluded");
    return listing;
  }
  const reader = new FolderReader(blockingMs);
  const listed = await reader.withRoot(workspace, async (root) => {
    const folders = [start];
    const scan = { listing, ignored, reader, folders, selection };
    const add = async (path: string) => {
      if (path === "") return addFolder(scan, root, path);
      const folder = await reader.open(join(root.path, path));
      await folder.use(async () => {
        if (isWithin(root.path, folder.path)) await addFolder(scan, folder, path);
        else listing.unlisted.set(path, "special");
      });
    };
    for (const path of folders) {
      if (listing.isWhole) await add(path).catch((error: NodeJS.ErrnoException) => noteFailure(listing, path, error));
      else listing.unlisted.set(path, "excluded");
    }
  });
  if (listed === null) listing.unlisted.set("", "excluded");
  return listing;
}

/** A listing in progress. */
interface Scan {
  readonly listing: PresentFiles;
  readonly ignored: IgnoredFolders;
  readonly reader: FolderReader;
  readonly folders: string[];
  readonly selection: Selection | undefined;
}

/** Adds the entries of a folder to a listing, and its folders to `folders`. */
async function addFolder({ listing, ignored, reader, folders, selection }: Scan, folder: OpenFolder, at: string): Promise<void> {
  const { present, unlisted } = listing;
  const children = await reader.children(folder);
  ignored.noteListing(at, children);
  if (at !== "") listing.folders?.set(`${at}/`, privatePermissions(await reader.lstat(`${folder.location}/.`)));
  const pathOf = (name: string) => (at === "" ? name : `${at}/${name}`);
  const nameBytes = PATH_BYTES - Buffer.byteLength(folder.path) - 1;
  const files: string[] = [];
  for (const child of selection ? children.filter(({ name }) => selection.includes(pathOf(name))) : children) {
    const path = pathOf(child.name);
    if (Buffer.byteLength(child.name) > nameBytes) unlisted.set(path, "unreadable");
    else if (child.isFile() || child.isSymbolicLink()) files.push(child.name);
    else if (!child.isDirectory()) unlisted.set(path, "special");
    else if (await ignored.has(path)) unlisted.set(path, "excluded");
    else if (folders.length < MAX_FOLDERS) folders.push(path);
    else {
      listing.isWhole = false;
      unlisted.set(at, "excluded");
    }
  }
  const room = LIMITS.workspaceFiles - present.size;
  if (files.length > room) listing.isWhole = false;
  // The names of the remaining files could fill the memory, so that many count as their folder.
  if (files.length > room + LIMITS.workspaceFiles) unlisted.set(at, "excluded");
  else for (const name of files.slice(room)) unlisted.set(pathOf(name), "excluded");
  for (let from = 0; from < Math.min(files.length, room); from += CONCURRENCY) {
    const names = files.slice(from, Math.min(from + CONCURRENCY, room));
    const facts = await Promise.all(
      names.map((name) => reader.lstat(folder.entry(name)).catch((error) => noteFailure(listing, pathOf(name), error))),
    );
    for (const [index, name] of names.entries()) {
      const found = facts[index];
      if (isVersioned(found)) present.set(pathOf(name), presentFile(found));
    }
  }
}

function noteFailure({ unlisted }: PresentFiles, path: string, error: NodeJS.ErrnoException): null {
  if (error.code !== "ENOENT") unlisted.set(path, error.code === "ENOTDIR" ? "special" : "unreadable");
  return nullIfMissing(error);
}

/** Returns why a listing says nothing about a path; undefined if it does. */
export function unlistedReason({ present, unlisted }: PresentFiles, path: string): UnlistedReason | undefined {
  if (present.has(path)) return undefined;
  for (let end = path.length; end > 0; end = path.lastIndexOf("/", end - 1)) {
    const reason = unlisted.get(path.slice(0, end));
    if (reason !== undefined) return reason;
  }
  return unlisted.get("");
}

export function presentFile(facts: Stats): PresentFile {
  const { ino, size, mtimeMs, ctimeMs, birthtimeMs } = facts;
  const isRecent = Date.now() - Math.max(mtimeMs, ctimeMs) < TIME_STEP_MS;
  // macOS moves the creation time back when a program such as tar sets an earlier modification time.
  const isBackdated = process.platform === "darwin" && birthtimeMs === mtimeMs;
  return {
    stamp: isRecent ? null : `${ino}:${size}:${mtimeMs}:${ctimeMs}`,
    mode: modeOf(facts),
    permissions: privatePermissions(facts),
    unusualPermissions: facts.isFile() && (facts.mode & 0o202) !== 0o200 ? facts.mode & 0o777 : undefined,
    inode: ino,
    size,
    createdAt: birthtimeMs > 0 && !isBackdated ? birthtimeMs : null,
    modifiedAt: mtimeMs,
    changedAt: ctimeMs,
  };
}
