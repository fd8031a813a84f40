import { hash } from "node:crypto";
import { closeSync, type Dirent, fsyncSync, openSync } from "node:fs";
import { type FileHandle, open, opendir, readdir, readFile } from "node:fs/promises";
import { dirname, resolve, sep } from "node:path";

/** Errors for a path that is gone, for a folder that may only be traversed, and of file systems that cannot sync folders. */
const NOTHING_TO_SYNC = new Set(["ENOENT", "ENOTDIR", "EACCES", "EPERM", "EINVAL", "ENOTSUP", "EROFS"]);

/** Turns the error for a file that does not exist into null, and throws all others. */
export function nullIfAbsent(error: NodeJS.ErrnoException): null {
  if (error.code !== "ENOENT") throw error;
  return null;
}

/** Returns the names in a folder; none if it does not exist. */
export async function namesIn(folder: string): Promise<string[]> {
  return (await readdir(folder).catch(nullIfAbsent)) ?? [];
}

/** Returns the entries of a folder and its subfolders. Unlike a recursive `readdir`, it does not enter symlinks. */
export async function entriesBelow(folder: string): Promise<Dirent[]> {
  return Array.fromAsync(await opendir(folder, { recursive: true }));
}

/** Returns the text of a file; null if there is none. */
export function readIfExists(path: string): Promise<string | null> {
  return readFile(path, "utf8").catch(nullIfAbsent);
}

/**
 * Waits until the content of a file, or the entries of a folder, are on the disk. Never pass a database that this process has open:
 * closing any descriptor of it releases SQLite's locks.
 */
export async function syncPath(path: string | Buffer): Promise<void> {
  try {
    const file = await open(path, "r");
    await file.sync().finally(() => file.close());
  } catch (error) {
    throwIfSyncFailed(error);
  }
}

/** Syncs a folder with all its files and folders, one by one. Follows no symlink. */
export async function syncTree(folder: Buffer): Promise<void> {
  for (const entry of (await readdir(folder, { withFileTypes: true, encoding: "buffer" }).catch(throwIfSyncFailed)) ?? []) {
    const path = Buffer.concat([folder, Buffer.from(sep), entry.name]);
    if (entry.isDirectory()) await syncTree(path);
    else if (entry.isFile()) await syncPath(path);
  }
  await syncPath(folder);
}

/** Syncs a path and its folders up to `top`, inclusive. A power cut can otherwise remove a new file despite its synced content. */
export async function syncUpTo(path: string, top: string): Promise<void> {
  for (const each of pathsUpTo(path, top)) await syncPath(each);
}

/** Like `syncUpTo`, and blocks the thread. */
export function syncUpToBlocking(path: string, top: string): void {
  for (const each of pathsUpTo(path, top)) {
    let file: number | undefined;
    try {
      file = openSync(each, "r");
      fsyncSync(file);
    } catch (error) {
      throwIfSyncFailed(error);
    } finally {
      if (file !== undefined) closeSync(file);
    }
  }
}

function pathsUpTo(path: string, top: string): string[] {
  const own = resolve(path);
  return own.startsWith(resolve(top) + sep) ? [own, ...pathsUpTo(dirname(own), top)] : [own];
}

function throwIfSyncFailed(error: unknown): undefined {
  if (!NOTHING_TO_SYNC.has((error as NodeJS.ErrnoException).code ?? "")) throw error;
}

/** Returns the SHA-256 of the content of a file, in hexadecimal. */
export function sha256(content: Uint8Array): string {
  return hash("sha256", content);
}

/** Writes all of a piece. One write to an almost full disk may stop early. */
export async function writeAt(file: FileHandle, piece: Uint8Array, position: number): Promise<void> {
  for (let at = 0; at < piece.length;) at += (await file.write(piece, at, piece.length - at, position + at)).bytesWritten;
}
