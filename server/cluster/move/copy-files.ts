import { createWriteStream, type Stats } from "node:fs";
import { chmod, lstat, lutimes, mkdir, open, readdir, readlink, realpath, stat, symlink } from "node:fs/promises";
import { dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { StorageError, toStorageError } from "../../../packages/event-log/storage-error.ts";
import { isOperatorsPlace, moveTreatment } from "../../core/storage/data-folder/folder-rules.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { syncDisk } from "../../core/util/durable-files.ts";
import { syncPath } from "../../core/util/files.ts";
import { OpenFolder } from "../../core/util/open-folder.ts";
import { OpenFile } from "../../files/workspace/open-file.ts";
import { PERMISSIONS } from "../../files/workspace/workspace.ts";
import { nullIfMissing, READ_ENTRY } from "../../files/workspace/workspace-path.ts";

/**
 * Copies files between a data folder and a shared folder, as the rules of `folder-rules.ts` decide. Skips sockets and pipes. Follows only
 * links of the operator, even if an agent that has outlived its gateway puts one in the place of a folder, and keeps others as they are.
 *
 * @throws StorageError
 */
export async function copyFiles(from: string, to: string): Promise<void> {
  const names = (await readdir(from)).sort();
  await mkdir(to, { recursive: true });
  for (const name of names.filter((each) => moveTreatment(each) === "copy")) {
    // An operator may have put the target on another disk.
    await copyEntry(join(from, name), (await realpath(join(to, name)).catch(nullIfMissing)) ?? join(to, name), name);
  }
}

/** Reports the entries of a folder that the operator has to transfer. */
export async function reportLeft(folder: string, report: (line: string) => void): Promise<void> {
  const left = (await readdir(folder)).sort().filter((name) => moveTreatment(name) === "report");
  if (left.length > 0) report(`Not moved: ${left.join(", ")}. Copy them yourself if the gateways need them.`);
}

/** Waits until the target of a move is on the disk, with those of its entries that are on other disks. @throws StorageError */
export async function syncTarget(folder: string): Promise<void> {
  try {
    await syncDisk(folder);
    await syncPath(dirname(folder));
    const { dev } = await stat(folder);
    for (const name of (await readdir(folder)).filter((each) => moveTreatment(each) === "copy")) {
      const path = join(folder, name);
      const facts = await lstat(path).catch(nullIfMissing);
      if (facts !== null && (facts.isSymbolicLink() || facts.dev !== dev)) await syncDisk(path);
    }
  } catch (error) {
    throw toStorageError(error);
  }
}

/** @param path relative to the data folder */
async function copyEntry(entry: string, target: string, path: string): Promise<void> {
  if (moveTreatment(path) !== "copy") return;
  try {
    const source = isOperatorsPlace(path) ? await realpath(entry) : entry;
    const facts = await lstat(source);
    const present = await lstat(target).catch(nullIfMissing);
    // Both folders may lead to the same place, which must not be removed.
    if (present?.dev === facts.dev && present.ino === facts.ino) return;
    // An earlier attempt may have left something.
    if (present !== null && !(present.isDirectory() && facts.isDirectory())) await removeTree(target);
    if (facts.isDirectory()) await copyFolder(source, target, path, facts);
    else if (facts.isSymbolicLink()) await symlink(await readlink(source, "buffer"), target);
    else if (facts.isFile()) await copyFile(source, target);
  } catch (error) {
    if (error instanceof StorageError) throw error;
    throw new StorageError("failed", `${path} cannot be copied (${(error as NodeJS.ErrnoException).code}).`);
  }
}

async function copyFolder(source: string, target: string, path: string, { mode }: Stats): Promise<void> {
  await mkdir(target, { recursive: true });
  await (await OpenFolder.openUnlessLink(source)).use(async (from) =>
    (await OpenFolder.openUnlessLink(target)).use(async (to) => {
      await chmod(to.location, 0o700 | mode);
      for (const name of await readdir(from.location)) await copyEntry(from.entry(name), to.entry(name), `${path}/${name}`);
      await chmod(to.location, mode);
    }),
  );
}

async function copyFile(source: string, target: string): Promise<void> {
  const file = await open(source, READ_ENTRY);
  try {
    const facts = await file.stat();
    if (!facts.isFile()) return;
    await pipeline(new OpenFile(file, facts).pieces(), createWriteStream(target, { flags: "wx", mode: 0o600 }));
    await chmod(target, facts.mode & PERMISSIONS);
    await lutimes(target, facts.atime, facts.mtime);
  } finally {
    await file.close();
  }
}
