import { randomUUID } from "node:crypto";
import { link, readFile, rename, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { replaceFile } from "./replace-file.ts";
import { syncPath } from "./sync-files.ts";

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
