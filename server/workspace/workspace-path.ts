import { constants, existsSync } from "node:fs";
import { type FileHandle, lstat, open, readlink, realpath } from "node:fs/promises";
import { basename, dirname, isAbsolute, join, relative, sep } from "node:path";
import { GatewayError } from "../request/gateway-error.ts";

/** Folder with links to the open files of the process, if the system has one. */
const DESCRIPTORS = existsSync("/proc/self/fd") ? "/proc/self/fd" : null;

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
 * Resolves all links of a path in the workspace.
 *
 * @returns null if the path does not exist
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE if a link leads out of the workspace
 */
export async function resolveInside(workspace: string, path: string): Promise<string | null> {
  const root = await rootOf(workspace);
  if (root === null) return null;
  const real = await realpathOrNull(join(root, path));
  if (real === null) {
    await rejectDanglingLink(root, path);
    return null;
  }
  if (!isWithin(root, real)) throw outside();
  return real;
}

/**
 * Opens a regular file or a folder of the workspace for reading. Checks its location again after opening, in case it was replaced by a
 * link in the meantime.
 *
 * @returns null if it does not exist or has the wrong type
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE if a link leads out of the workspace
 */
export async function openInside(workspace: string, path: string, kind: "file" | "folder" = "file"): Promise<FileHandle | null> {
  const real = await resolveInside(workspace, path);
  const file = real === null ? null : await openExactly(real, kind);
  if (real === null || file === null) return null;
  try {
    const opened = await file.stat();
    const isOfKind = kind === "file" ? opened.isFile() : opened.isDirectory();
    if (isOfKind && (await isStillInside(workspace, file, real))) return file;
  } catch (error) {
    await file.close();
    throw error;
  }
  await file.close();
  return null;
}

/** Returns a path that refers to an open folder even if the folder is moved; null if the system does not support it. */
export function descriptorPath(file: Pick<FileHandle, "fd">): string | null {
  return DESCRIPTORS === null ? null : `${DESCRIPTORS}/${file.fd}`;
}

/** Whether an open file is in the workspace. Asks the kernel if possible; otherwise resolves the path again. */
async function isStillInside(workspace: string, file: FileHandle, real: string): Promise<boolean> {
  const root = await rootOf(workspace);
  const descriptor = descriptorPath(file);
  if (root === null) return false;
  if (descriptor !== null) {
    if (!isWithin(root, await readlink(descriptor))) throw outside();
    return true;
  }
  const [opened, current] = [await file.stat(), await lstat(real).catch(nullIfMissing)];
  return (await realpathOrNull(real)) === real && current?.ino === opened.ino && current.dev === opened.dev;
}

/** Opens a file or folder without following a link at the end of the path. Returns null if it cannot be opened. */
export async function openExactly(path: string, kind: "file" | "folder"): Promise<FileHandle | null> {
  // Without O_NONBLOCK, opening a named pipe would block until another process writes to it.
  const flags = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;
  return open(path, kind === "folder" ? flags | constants.O_DIRECTORY : flags).catch(nullIfMissing);
}

/**
 * Returns the real path of the workspace; null if it does not exist.
 *
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE if the workspace was replaced by a link
 */
async function rootOf(workspace: string): Promise<string | null> {
  const parent = await realpathOrNull(dirname(workspace));
  const root = join(parent ?? "", basename(workspace));
  const facts = parent === null ? null : await lstat(root).catch(nullIfMissing);
  if (facts?.isSymbolicLink()) throw outside();
  return facts === null ? null : root;
}

/** Whether a resolved path is the root or below it. */
function isWithin(root: string, real: string): boolean {
  return real === root || real.startsWith(root + sep);
}

async function realpathOrNull(path: string): Promise<string | null> {
  return realpath(path).catch(nullIfMissing);
}

/** Rejects links to missing targets outside of the workspace: writing through them would create a file there. */
async function rejectDanglingLink(root: string, path: string): Promise<void> {
  let at = root;
  for (const part of path.split("/").filter((name) => name !== "")) {
    at = join(at, part);
    const found = await lstat(at).catch(nullIfMissing);
    if (found === null) return;
    if (!found.isSymbolicLink()) continue;
    const target = await realpathOrNull(at);
    if (target === null || !isWithin(root, target)) throw outside();
  }
}

const ABSENT = new Set(["ENOENT", "ENOTDIR", "ELOOP", "ENAMETOOLONG", "ENXIO", "EACCES"]);

/** Handler for file system errors: returns null if the file is missing or inaccessible, and rethrows other errors. */
export function nullIfMissing(error: NodeJS.ErrnoException): null {
  if (ABSENT.has(error.code ?? "")) return null;
  throw error;
}

function outside(): GatewayError {
  return new GatewayError(
    "PATH_OUTSIDE_WORKSPACE",
    'The path is outside of the session\'s workspace. Use a path relative to the workspace, without "..".',
  );
}
