import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { link, open, readFile, rename, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { syncPath, syncTree } from "./files.ts";
import { whenNotHeld } from "./work-guard.ts";

/** Makes SQLite sync each transaction. Without `fullfsync`, macOS leaves it in the cache of the drive. */
export const SYNC_EACH_COMMIT = "PRAGMA synchronous = FULL; PRAGMA fullfsync = ON";

/** Replaces a file atomically, or creates it. Only its owner can read it. The text is on the disk when the promise resolves. */
export async function replaceFile(path: string, text: string, temporary = `${path}.new`): Promise<void> {
  await whenNotHeld();
  const file = await open(temporary, "w", 0o600);
  try {
    await file.writeFile(text);
    await file.sync();
  } finally {
    await file.close();
  }
  await whenNotHeld();
  await rename(temporary, path);
}

/**
 * Creates a file unless it exists, also if several processes try at the same time. Only its owner can read it. Returns the text that the
 * file has.
 */
export async function createFileOnce(path: string, text: string): Promise<string> {
  const own = `${path}.${randomUUID()}`;
  try {
    await replaceFile(own, text);
    await link(own, path).catch(async ({ code }: NodeJS.ErrnoException) => {
      // A file system without hard links suits a single gateway, which has no competitor.
      if (code !== "EEXIST") await rename(own, path);
    });
  } finally {
    await rm(own, { force: true });
  }
  await syncPath(dirname(path));
  return readFile(path, "utf8");
}

/** Waits until a large folder is on the disk. The program `sync` is faster, but may be missing, and waits only on Linux. */
export async function syncDisk(folder: string): Promise<void> {
  const isSynced =
    process.platform === "linux" &&
    (await new Promise<boolean>((done) => execFile("sync", ["-f", folder], (error) => done(error === null))));
  if (!isSynced) await syncTree(Buffer.from(folder));
}
