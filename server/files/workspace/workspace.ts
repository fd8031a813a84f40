import { createHash, randomUUID } from "node:crypto";
import { constants, type Stats } from "node:fs";
import { chmod, copyFile, lstat, mkdir, open, readdir, rename, rmdir, unlink, writeFile } from "node:fs/promises";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { FileContents, FileEntry } from "../../../generated/gateway/types.ts";
import { tryDecode } from "../../../packages/text-files/decode-text.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import type { OpenFolder } from "../../core/util/open-folder.ts";
import { whenNotHeld } from "../../core/util/work-guard.ts";
import {
  type EntryOptions,
  normalizePath,
  nullIfMissing,
  nullIfOutside,
  openInside,
  READ_ENTRY,
  withEntry,
  withFolder,
} from "./workspace-path.ts";

/** Bits of a mode that a new file takes from another one. Without set-user-ID, because the gateway owns the new file. */
export const PERMISSIONS = 0o777;

/** Creates the folder of a session and its own workspace, which may be elsewhere, unless they exist. */
export async function createWorkspace(layout: Layout, sessionId: string): Promise<void> {
  for (const folder of [layout.session(sessionId), layout.workspace(sessionId)]) await mkdir(folder, { recursive: true });
}

/**
 * Lists a folder of a workspace, sorted by path. Does not follow symlinks.
 *
 * @param limit maximum number of entries
 * @param opens whether to list the contents of a folder; its path is relative to the workspace
 * @throws GatewayError FILE_NOT_FOUND, PATH_OUTSIDE_WORKSPACE
 */
export async function listFolder(
  workspace: string,
  given: string,
  depth: number,
  limit: number,
  opens: OpensFolder = async () => true,
): Promise<FileEntry[]> {
  const path = normalizePath(given);
  const entries: FileEntry[] = [];
  const listed = await withFolder(workspace, path, {}, (folder) => walk(folder, path, depth, { limit, opens }, entries));
  // The workspace is created when the agent starts. Until then it counts as empty.
  if (listed === null && path !== "") throw fileNotFound();
  return entries.sort((left, right) => (left.path < right.path ? -1 : 1));
}

type OpensFolder = (path: string) => Promise<boolean>;

/** Adds the entries of a folder to `entries`, recursively. */
async function walk(
  folder: OpenFolder,
  prefix: string,
  depth: number,
  options: { limit: number; opens: OpensFolder },
  entries: FileEntry[],
): Promise<void> {
  const names = ((await readdir(folder.location).catch(nullIfMissing)) ?? []).sort();
  for (const name of names) {
    if (entries.length >= options.limit) return;
    const path = prefix === "" ? name : `${prefix}/${name}`;
    const facts = await lstat(folder.entry(name)).catch(nullIfMissing);
    if (facts === null) continue;
    const type = facts.isDirectory() ? "directory" : facts.isSymbolicLink() ? "link" : "file";
    entries.push({ path, type, size: type === "directory" ? 0 : facts.size, modifiedAt: facts.mtime.toISOString() });
    const isOpened = type === "directory" && depth > 1 && (await options.opens(path));
    const inner = isOpened ? await folder.child(name).catch(nullIfMissing) : null;
    await inner?.use(() => walk(inner, path, depth - 1, options, entries));
  }
}

/** Returns the metadata of an entry of a workspace; null if it does not exist, or lies behind a symlink. */
export function statWorkspaceEntry(workspace: string, path: string): Promise<Stats | null> {
  return withEntry(workspace, path, { follows: "none" }, async ({ facts }) => facts).catch(nullIfOutside);
}

/**
 * Reads the current content of a workspace file.
 *
 * @throws GatewayError FILE_NOT_FOUND, FILE_TOO_LARGE, PATH_OUTSIDE_WORKSPACE
 */
export async function readWorkspaceFile(workspace: string, given: string): Promise<FileContents> {
  return fileContents(normalizePath(given), await readWorkspaceBytes(workspace, given));
}

/** Returns the bytes of a workspace file. Otherwise like `readWorkspaceFile`. */
export async function readWorkspaceBytes(workspace: string, given: string): Promise<Buffer> {
  const path = normalizePath(given);
  const file = path === "" ? null : await openInside(workspace, path);
  if (file === null) throw fileNotFound();
  if (file.size <= LIMITS.fileBytes) return file.read(LIMITS.fileBytes);
  await file.close();
  throw tooLarge();
}

/**
 * Returns the content of a file as sent to clients: text, or base64 for binary files and for text that is longer than base64 after JSON
 * escaping.
 */
export function fileContents(path: string, bytes: Buffer): FileContents {
  const decoded = bytes.includes(0) ? null : tryDecode(bytes, "utf-8", { ignoreBOM: true });
  const text = decoded !== null && isShortAsJson(decoded, bytes.length) ? decoded : null;
  return {
    path,
    content: text ?? bytes.toString("base64"),
    encoding: text === null ? "base64" : "utf8",
    size: bytes.length,
    hash: createHash("sha256").update(bytes).digest("hex"),
  };
}

/**
 * Writes a workspace file atomically, and creates its folders.
 *
 * @param newMode mode of a file that does not exist yet
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE
 */
export function writeWorkspaceFile(workspace: string, given: string, content: string | Uint8Array, newMode?: number): Promise<void> {
  return replaceFile(workspace, given, (temporary, mode = newMode) =>
    writeFile(temporary, content, { flag: "wx", ...(mode === undefined ? {} : { mode }) }),
  );
}

/** Copies a file into the workspace, sharing its blocks if the file system supports it. Otherwise like `writeWorkspaceFile`. */
export function copyToWorkspace(workspace: string, given: string, source: string, newMode?: number): Promise<void> {
  return replaceFile(workspace, given, async (temporary, mode = newMode) => {
    await copyFile(source, temporary, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE);
    if (mode === undefined) return;
    // `chmod` would follow a symlink that has taken the place of the file.
    const file = await open(temporary, READ_ENTRY);
    await file.chmod(mode).finally(() => file.close());
  });
}

/**
 * Moves a file or folder into the workspace. No-op if it is missing, because it was moved before. Otherwise like `writeWorkspaceFile`.
 *
 * @param source a path on the same file system, outside of every workspace
 */
export async function moveToWorkspace(workspace: string, given: string, source: string): Promise<void> {
  if ((await lstat(source).catch(nullIfMissing)) === null) return;
  await withTarget(workspace, given, async (_folder, mode, place) => {
    if (mode !== undefined) await chmod(source, mode);
    await place(source);
  });
}

const NOT_REMOVED: ReadonlySet<string> = new Set(["ENOTEMPTY", "EEXIST", "ENOENT", "ENOTDIR", "EISDIR"]);

/**
 * Removes a file, a symlink or an empty folder. Returns false if the path has nothing of this kind.
 *
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE
 */
export async function removeFromWorkspace(
  workspace: string,
  path: string,
  kind: "file" | "link" | "folder",
  follows: NonNullable<EntryOptions["follows"]>,
): Promise<boolean> {
  const removed = await withEntry(workspace, path, { follows }, async ({ folder, location, facts }) => {
    if (!{ file: facts?.isFile(), link: facts?.isSymbolicLink(), folder: facts?.isDirectory() }[kind]) return false;
    await whenNotHeld();
    try {
      folder.assertInPlace();
      await (kind === "folder" ? rmdir(location) : unlink(location));
      return true;
    } catch (error) {
      if (NOT_REMOVED.has((error as NodeJS.ErrnoException).code ?? "")) return false;
      throw error;
    }
  });
  return removed === true;
}

/**
 * Removes a file, a symlink, or a folder with its content. No-op if the path does not exist.
 *
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE if a symlink to its folder leads out of the workspace
 */
export async function removeTreeInside(workspace: string, given: string): Promise<void> {
  await whenNotHeld();
  await withEntry(workspace, normalizePath(given), { follows: "folders" }, ({ folder, location }) => {
    folder.assertInPlace();
    return removeTree(location);
  });
}

/** @param write creates a temporary file exclusively, with the mode of the file that it replaces */
function replaceFile(
  workspace: string,
  given: string,
  write: (temporary: string, mode: number | undefined) => Promise<void>,
): Promise<void> {
  return withTarget(workspace, given, async (folder, mode, place) => {
    const temporary = folder.entry(`.${randomUUID()}.tmp`);
    try {
      await write(temporary, mode);
      await place(temporary);
    } catch (error) {
      await unlink(temporary).catch(nullIfMissing);
      throw error;
    }
  });
}

/** Creates the folder of a file. Calls `write` with it, the mode of the present file, and a function that moves a file into its place. */
async function withTarget(
  workspace: string,
  given: string,
  write: (folder: OpenFolder, mode: number | undefined, place: (source: string) => Promise<void>) => Promise<void>,
): Promise<void> {
  const path = normalizePath(given);
  if (path === "") throw fileNotFound();
  await whenNotHeld();
  const written = await withEntry(workspace, path, { createsFolders: true }, ({ folder, location, facts }) =>
    write(folder, facts?.isFile() ? facts.mode & PERMISSIONS : undefined, async (source) => {
      await whenNotHeld();
      folder.assertInPlace();
      await rename(source, location);
    }),
  );
  if (written === null) throw fileNotFound();
}

/**
 * Whether a text is no longer than base64 after JSON escaping, which can need six bytes per character. Skips the check for texts that
 * fit into `sendBufferBytes` in any case.
 */
function isShortAsJson(text: string, bytes: number): boolean {
  return bytes * 6 < LIMITS.sendBufferBytes || Buffer.byteLength(JSON.stringify(text)) <= (bytes * 4) / 3;
}

export function fileNotFound(): GatewayError {
  return new GatewayError("FILE_NOT_FOUND", "File not found in the workspace of the session.");
}

function tooLarge(): GatewayError {
  return new GatewayError("FILE_TOO_LARGE", `The file exceeds the maximum size of ${LIMITS.fileBytes} bytes.`);
}
