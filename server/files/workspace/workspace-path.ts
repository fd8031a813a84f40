import { constants, type Stats } from "node:fs";
import { type FileHandle, lstat, mkdir, open, realpath } from "node:fs/promises";
import { basename, dirname, isAbsolute, join, posix, relative, sep } from "node:path";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { OpenFolder } from "../../core/util/open-folder.ts";

/** Flags for reading an entry of an open folder. Without O_NONBLOCK, opening a named pipe blocks until another process writes to it. */
export const READ_ENTRY: number = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;
/** Maximum number of times that one operation finds a link in the place of its file. */
const MAX_LINKS = 8;

/** A name in an open folder of a workspace. */
export interface WorkspaceEntry {
  readonly folder: OpenFolder;
  /** Path for system calls. See `OpenFolder.entry`. */
  readonly location: string;
  /** Path relative to the workspace, without links in its folders. */
  readonly path: string;
  /** Result of `lstat`; null if nothing has this name. */
  readonly facts: Stats | null;
}

/** Parameters of `withEntry`. */
export interface EntryOptions {
  /** Links to follow: all (the default), only those that lead to the entry's folder, or none. */
  readonly follows?: "all" | "folders" | "none";
  /** Whether missing folders are created. */
  readonly createsFolders?: boolean;
}

/**
 * Normalizes a path from a client or an agent: relative, separated by `/`, without `.` and empty parts.
 *
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE if it is absolute or contains NUL or `..`
 */
export function normalizePath(path: string): string {
  const parts = path.split("/").filter((part) => part !== "" && part !== ".");
  if (isAbsolute(path) || path.startsWith("/") || path.includes("\0") || parts.includes("..")) throw outside();
  if (sep === "\\" && path.includes(sep)) throw outside();
  return parts.join("/");
}

/**
 * Converts a path from an agent, which may be absolute, to one relative to the workspace.
 *
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE if it is outside of the workspace
 */
export function relativeToWorkspace(workspace: string, path: string): string {
  const found = isAbsolute(path) ? relative(workspace, path) : path;
  return normalizePath(found.split(sep).join("/"));
}

/**
 * Opens the folder of a path, and calls a function with the entry in it. Every operation on a workspace goes through this function or
 * `withFolder`: a command may replace any part of a path by a link at any time, so the check applies to the open folder, not to a name.
 *
 * @param path a normalized path
 * @returns null if the folder does not exist, or lies behind a link that is not followed
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE if a link leads out of the workspace, or to nothing
 */
export async function withEntry<Result>(
  workspace: string,
  path: string,
  { follows = "all", createsFolders = false }: EntryOptions,
  use: (entry: WorkspaceEntry) => Promise<Result>,
): Promise<Result | null> {
  const root = await rootOf(workspace, createsFolders);
  if (root === null) return null;
  for (let at = path, links = 0; links < MAX_LINKS; links++) {
    const name = posix.basename(at);
    const folder = await openFolder(root, posix.dirname(at), createsFolders);
    if (folder === null) return null;
    try {
      const real = relativePath(root, join(folder.path, name));
      if (name === "" || (follows === "none" && real !== path)) return null;
      const location = folder.entry(name);
      const facts = await lstat(location).catch(nullIfMissing);
      if (follows !== "all" || !facts?.isSymbolicLink()) return await use({ folder, location, path: real, facts });
      at = await targetOf(root, location);
    } finally {
      folder.close();
    }
  }
  throw outside();
}

/**
 * Opens a folder of a workspace, and calls a function with it and its path without links. Otherwise like `withEntry`.
 *
 * @returns null if the folder does not exist
 */
export async function withFolder<Result>(
  workspace: string,
  path: string,
  { createsFolders = false }: Pick<EntryOptions, "createsFolders">,
  use: (folder: OpenFolder, path: string) => Promise<Result>,
): Promise<Result | null> {
  const root = await rootOf(workspace, createsFolders);
  const folder = root === null ? null : await openFolder(root, path, createsFolders);
  return root === null || folder === null ? null : folder.use(() => use(folder, relativePath(root, folder.path)));
}

/**
 * Opens a regular file of the workspace for reading.
 *
 * @returns null if it does not exist or has another type
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE
 */
export function openInside(workspace: string, path: string, options: Pick<EntryOptions, "follows"> = {}): Promise<FileHandle | null> {
  return withEntry(workspace, path, options, async ({ folder, location, facts }) => {
    const file = facts?.isFile() ? await open(location, READ_ENTRY).catch(nullIfMissing) : null;
    if (file === null) return null;
    try {
      const opened = await file.stat();
      folder.assertOpened(location, opened);
      if (opened.isFile()) return file;
    } catch (error) {
      await file.close();
      return nullIfMissing(error as NodeJS.ErrnoException);
    }
    await file.close();
    return null;
  });
}

/**
 * Resolves all links of a path in the workspace. The result can be outdated at once: never read or write by it.
 *
 * @returns the absolute path; null if it does not exist
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE
 */
export async function resolveInside(workspace: string, path: string): Promise<string | null> {
  const file = await withEntry(workspace, path, {}, async ({ folder, location, facts }) =>
    facts === null ? null : join(folder.path, basename(location)),
  );
  // The workspace itself is not an entry of one of its folders.
  return file ?? withFolder(workspace, path, {}, async (folder) => folder.path);
}

/** Whether a resolved path is the root or below it. */
export function isWithin(root: string, real: string): boolean {
  return real === root || real.startsWith(root + sep);
}

/** Returns the path of the workspace with the links above it resolved, which are the operator's; null if its parent does not exist. */
async function rootOf(workspace: string, creates: boolean): Promise<string | null> {
  const parent = await realpath(dirname(workspace)).catch(nullIfMissing);
  if (parent !== null) return join(parent, basename(workspace));
  if (!creates) return null;
  await mkdir(dirname(workspace), { recursive: true });
  return rootOf(workspace, false);
}

async function openFolder(root: string, path: string, creates: boolean): Promise<OpenFolder | null> {
  const whole = await OpenFolder.open(join(root, path)).catch(nullIfMissing);
  if (whole !== null) return checked(root, whole);
  // Find the name at which the path ends, and continue from there.
  let folder = await openStep(root, root, creates);
  for (const name of path === "." || path === "" ? [] : path.split("/")) {
    if (folder === null) break;
    folder = await folder.use((parent) => openStep(root, parent.entry(name), creates));
  }
  return folder;
}

async function openStep(root: string, location: string, creates: boolean): Promise<OpenFolder | null> {
  const folder = await OpenFolder.open(location).catch(nullIfMissing);
  if (folder !== null) return checked(root, folder);
  if ((await lstat(location).catch(nullIfMissing))?.isSymbolicLink()) await targetOf(root, location);
  if (!creates) return null;
  await mkdir(location).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== "EEXIST") throw error;
  });
  return checked(root, await OpenFolder.open(location));
}

/** Returns a folder if it is in the workspace; otherwise closes it and throws. */
function checked(root: string, folder: OpenFolder): OpenFolder {
  if (isWithin(root, folder.path)) return folder;
  folder.close();
  throw outside();
}

/** Returns the target of a link, relative to the workspace. Rejects a missing target, which may lie anywhere. */
async function targetOf(root: string, link: string): Promise<string> {
  const real = await realpath(link).catch(nullIfMissing);
  if (real === null || !isWithin(root, real)) throw outside();
  return relativePath(root, real);
}

function relativePath(root: string, real: string): string {
  return real
    .slice(root.length + 1)
    .split(sep)
    .join("/");
}

const ABSENT = new Set(["ENOENT", "ENOTDIR", "ELOOP", "ENAMETOOLONG", "ENXIO", "EACCES"]);

/** Handler for file system errors: returns null if the file is missing or inaccessible, and rethrows other errors. */
export function nullIfMissing(error: NodeJS.ErrnoException): null {
  if (ABSENT.has(error.code ?? "")) return null;
  throw error;
}

/** Handler for errors of operations on a workspace: returns null if the path leads out of it, and rethrows other errors. */
export function nullIfOutside(error: unknown): null {
  if (error instanceof GatewayError && error.code === "PATH_OUTSIDE_WORKSPACE") return null;
  throw error;
}

function outside(): GatewayError {
  return new GatewayError(
    "PATH_OUTSIDE_WORKSPACE",
    'The path is outside of the session\'s workspace. Use a path relative to the workspace, without "..".',
  );
}
