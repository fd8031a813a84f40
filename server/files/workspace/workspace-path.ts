import { constants } from "node:fs";
import { open } from "node:fs/promises";
import { isAbsolute, join, relative, sep } from "node:path";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { OpenFolder } from "../../core/util/open-folder.ts";
import { OpenFile } from "./open-file.ts";
import { nullIfMissing, outside, PathWalk, pathSegments, type WorkspaceEntry } from "./path-walk.ts";

/* These functions, and those of `workspace.ts`, work for every folder that a session's programs can change, such as its home. */

export { isWithin, nullIfMissing } from "./path-walk.ts";

/** Flags for reading an entry of an open folder. Without O_NONBLOCK, opening a named pipe blocks until another process writes to it. */
export const READ_ENTRY: number = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;

/** Parameters of `withEntry`. */
export interface EntryOptions {
  /** Symlinks to follow: all (the default), only those that lead to the entry's folder, or none. */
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
 * `withFolder`: a command may replace any part of a path by a symlink at any time, so each folder is opened from its open parent.
 *
 * @param path a normalized path
 * @returns null if the folder does not exist, or lies behind a symlink that is not followed
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE if a symlink leads out of the workspace, or to nothing
 */
export async function withEntry<Result>(
  workspace: string,
  path: string,
  { follows = "all", createsFolders = false }: EntryOptions,
  use: (entry: WorkspaceEntry) => Promise<Result>,
): Promise<Result | null> {
  const walk = await PathWalk.begin(workspace, createsFolders);
  try {
    const names = pathSegments(path);
    const name = names.pop();
    if (walk === null || name === undefined || !(await walk.enter(names, follows !== "none", createsFolders))) return null;
    const entry = await walk.entry(name, follows === "all");
    if (entry !== null) return await use(entry);
    // Rejects a symlink to a folder above the workspace.
    walk.position();
    return null;
  } finally {
    walk?.close();
  }
}

/**
 * Opens a folder of a workspace, and calls a function with it and its path without symlinks. Otherwise like `withEntry`.
 *
 * @returns null if the folder does not exist
 */
export async function withFolder<Result>(
  workspace: string,
  path: string,
  { createsFolders = false }: Pick<EntryOptions, "createsFolders">,
  use: (folder: OpenFolder, path: string) => Promise<Result>,
): Promise<Result | null> {
  const walk = await PathWalk.begin(workspace, createsFolders);
  try {
    if (walk === null || !(await walk.enter(pathSegments(path), true, createsFolders))) return null;
    const position = walk.position();
    return await use(position.folder, position.path);
  } finally {
    walk?.close();
  }
}

/**
 * Opens a regular file of the workspace for reading.
 *
 * @returns null if it does not exist or has another type
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE
 */
export function openInside(workspace: string, path: string, options: Pick<EntryOptions, "follows"> = {}): Promise<OpenFile | null> {
  return withEntry(workspace, path, options, async ({ folder, name, facts }) => (facts?.isFile() ? openInFolder(folder, name) : null));
}

/** Opens an entry of a folder that has been seen to be a regular file. Returns null if it no longer is one. */
export async function openInFolder(folder: OpenFolder, name: string): Promise<OpenFile | null> {
  const location = folder.entry(name);
  const file = await open(location, READ_ENTRY).catch(nullIfMissing);
  if (file === null) return null;
  try {
    const opened = await file.stat();
    folder.assertOpened(location, opened);
    if (opened.isFile()) return new OpenFile(file, opened);
  } catch (error) {
    await file.close();
    return nullIfMissing(error as NodeJS.ErrnoException);
  }
  await file.close();
  return null;
}

/**
 * Reads a regular file of the workspace.
 *
 * @returns null if it does not exist, has another type, or exceeds `maxBytes`
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE
 */
export async function readInside(workspace: string, path: string, maxBytes: number): Promise<Buffer | null> {
  const file = await openInside(workspace, path);
  if (file !== null && file.size <= maxBytes) return file.read(maxBytes);
  await file?.close();
  return null;
}

/**
 * Resolves all symlinks of a path in the workspace. The result can be outdated at once: never read or write by it.
 *
 * @returns the absolute path; null if it does not exist
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE
 */
export async function resolveInside(workspace: string, path: string): Promise<string | null> {
  const file = await withEntry(workspace, path, {}, async ({ folder, name, facts }) => (facts === null ? null : join(folder.path, name)));
  // The workspace itself is not an entry of one of its folders.
  return file ?? withFolder(workspace, path, {}, async (folder) => folder.path);
}

/** Handler for errors of operations on a workspace: returns null if the path leads out of it, and rethrows other errors. */
export function nullIfOutside(error: unknown): null {
  if (error instanceof GatewayError && error.code === "PATH_OUTSIDE_WORKSPACE") return null;
  throw error;
}

/** Returns the folders in which some relative paths lie, with their parents before them. Pure. */
export function foldersAbove(paths: Iterable<string>): Set<string> {
  const folders = new Set<string>();
  for (const path of paths) for (let end = path.indexOf("/"); end > 0; end = path.indexOf("/", end + 1)) folders.add(path.slice(0, end));
  return folders;
}
