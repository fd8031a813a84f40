import { createHash, randomUUID } from "node:crypto";
import { constants } from "node:fs";
import { chmod, copyFile, type FileHandle, lstat, mkdir, readdir, rename, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { LIMITS } from "../../generated/gateway/limits.ts";
import type { FileContents, FileEntry } from "../../generated/gateway/types.ts";
import { whenNotHeld } from "../foundation/work-guard.ts";
import { GatewayError } from "../request/gateway-error.ts";
import { descriptorPath, normalizePath, nullIfMissing, openExactly, openInside, resolveInside } from "./workspace-path.ts";

/**
 * Lists a folder of a workspace, sorted by path. Does not follow links.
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
  const folder = await openInside(workspace, path, "folder");
  if (folder === null) {
    // The workspace is created when the agent starts. Until then it counts as empty.
    if (path === "") return [];
    throw notFound();
  }
  const entries: FileEntry[] = [];
  await walk({ handle: folder, location: join(workspace, path) }, path, depth, { limit, opens }, entries);
  return entries.sort((left, right) => (left.path < right.path ? -1 : 1));
}

type OpensFolder = (path: string) => Promise<boolean>;

/** An open folder and its path. */
interface OpenFolder {
  handle: FileHandle;
  location: string;
}

/** Adds the entries of a folder to `entries`, recursively. Closes the folder. */
async function walk(
  folder: OpenFolder,
  prefix: string,
  depth: number,
  options: { limit: number; opens: OpensFolder },
  entries: FileEntry[],
): Promise<void> {
  const { handle } = folder;
  const location = descriptorPath(handle) ?? folder.location;
  try {
    const names = ((await readdir(location).catch(nullIfMissing)) ?? []).sort();
    for (const name of names) {
      if (entries.length >= options.limit) return;
      const path = prefix === "" ? name : `${prefix}/${name}`;
      const facts = await lstat(join(location, name)).catch(nullIfMissing);
      if (facts === null) continue;
      const type = facts.isDirectory() ? "directory" : facts.isSymbolicLink() ? "link" : "file";
      entries.push({ path, type, size: type === "directory" ? 0 : facts.size, modifiedAt: facts.mtime.toISOString() });
      const isOpened = type === "directory" && depth > 1 && (await options.opens(path));
      const inner = isOpened ? await openExactly(join(location, name), "folder") : null;
      if (inner !== null) await walk({ handle: inner, location: join(folder.location, name) }, path, depth - 1, options, entries);
    }
  } finally {
    await handle.close();
  }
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
  if (file === null) throw notFound();
  try {
    if ((await file.stat()).size > LIMITS.fileBytes) throw tooLarge();
    // Read up to one byte more than the limit, because the file may grow in the meantime.
    const buffer = Buffer.allocUnsafe(LIMITS.fileBytes + 1);
    let length = 0;
    for (;;) {
      const { bytesRead } = await file.read(buffer, length, buffer.length - length, length);
      if (bytesRead === 0) break;
      length += bytesRead;
      if (length > LIMITS.fileBytes) throw tooLarge();
    }
    return Buffer.from(buffer.subarray(0, length));
  } finally {
    await file.close();
  }
}

/**
 * Returns the content of a file as sent to clients: text, or base64 for binary files and for text that is longer than base64 after JSON
 * escaping.
 */
export function fileContents(path: string, bytes: Buffer): FileContents {
  const decoded = bytes.includes(0) ? null : decodeUtf8(bytes);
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
export function copyToWorkspace(workspace: string, given: string, source: string): Promise<void> {
  return replaceFile(workspace, given, async (temporary, mode) => {
    await copyFile(source, temporary, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE);
    if (mode !== undefined) await chmod(temporary, mode);
  });
}

/**
 * Moves a file into the workspace. No-op if it is missing, because it was moved before. Otherwise like `writeWorkspaceFile`.
 *
 * @param source a file on the same file system
 */
export async function moveToWorkspace(workspace: string, given: string, source: string): Promise<void> {
  if ((await lstat(source).catch(nullIfMissing)) === null) return;
  await replaceFile(workspace, given, async (temporary, mode) => {
    if (mode !== undefined) await chmod(source, mode);
    await rename(source, temporary);
  });
}

/** @param write creates a temporary file, with the mode of the file that it replaces */
async function replaceFile(
  workspace: string,
  given: string,
  write: (temporary: string, mode: number | undefined) => Promise<void>,
): Promise<void> {
  const path = normalizePath(given);
  if (path === "") throw notFound();
  await whenNotHeld();
  const existing = await resolveInside(workspace, path);
  const target = existing ?? join(await folderFor(workspace, path), path.slice(path.lastIndexOf("/") + 1));
  const temporary = join(dirname(target), `.${randomUUID()}.tmp`);
  try {
    await write(temporary, existing === null ? undefined : (await lstat(existing)).mode);
    await whenNotHeld();
    await rename(temporary, target);
  } catch (error) {
    await rm(temporary, { force: true });
    throw error;
  }
}

/** Returns the resolved path of the folder for a new file, creating it if necessary. */
async function folderFor(workspace: string, path: string): Promise<string> {
  const folder = dirname(path);
  await resolveInside(workspace, folder);
  await mkdir(join(workspace, folder), { recursive: true });
  const real = await resolveInside(workspace, folder);
  if (real === null) throw notFound();
  return real;
}

/**
 * Whether a text is no longer than base64 after JSON escaping, which can need six bytes per character. Skips the check for texts that
 * fit into `sendBufferBytes` in any case.
 */
function isShortAsJson(text: string, bytes: number): boolean {
  return bytes * 6 < LIMITS.sendBufferBytes || Buffer.byteLength(JSON.stringify(text)) <= (bytes * 4) / 3;
}

function decodeUtf8(bytes: Buffer): string | null {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

function notFound(): GatewayError {
  return new GatewayError("FILE_NOT_FOUND", "File not found in the workspace of the session.");
}

function tooLarge(): GatewayError {
  return new GatewayError("FILE_TOO_LARGE", `The file exceeds the maximum size of ${LIMITS.fileBytes} bytes.`);
}
