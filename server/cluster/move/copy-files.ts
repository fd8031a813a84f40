import { chmod, lstat, mkdir, open, readdir, realpath, stat, symlink, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { makePrivateFolder } from "../../../packages/event-log/folder-access.ts";
import { StorageError, toStorageError } from "../../../packages/event-log/storage-error.ts";
import { moveTreatment } from "../../core/storage/data-folder/folder-rules.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { locate, pathBytes } from "../../core/util/byte-path.ts";
import { syncDisk } from "../../core/util/durable-files.ts";
import { readPieces } from "../../core/util/file-pieces.ts";
import { syncPath } from "../../core/util/files.ts";
import { OpenFolder } from "../../core/util/open-folder.ts";
import { TreeEntry } from "../../files/workspace/tree-entry.ts";
import { PERMISSIONS } from "../../files/workspace/workspace.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import { type Omissions, selectOmissions, splitSessionPath } from "../../sessions/reduction/omissions.ts";

type OmissionsOf = (sessionId: string) => Promise<Omissions>;

/**
 * Copies files between a data folder and a shared folder, as `folder-rules.ts` and `selectOmissions` decide. Skips sockets and pipes.
 * Follows the operator's symlinks, and keeps others as they are.
 *
 * @throws StorageError
 */
export async function copyFiles(from: string, to: string): Promise<void> {
  const [root, layout] = [TreeEntry.root(await realpath(from)), new Layout(from)];
  const selected = new Map<string, Omissions>();
  const omissionsOf: OmissionsOf = async (sessionId) => {
    const omissions = selected.get(sessionId) ?? (await selectOmissions(layout, sessionId));
    selected.set(sessionId, omissions);
    return omissions;
  };
  makePrivateFolder(to);
  for (const entry of root.children().filter(({ path }) => moveTreatment(path) === "copy")) {
    // An operator may have put the target on another disk.
    const target = join(to, entry.path);
    await copyEntry(entry, (await realpath(target).catch(nullIfMissing)) ?? target, omissionsOf);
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

async function copyEntry(entry: TreeEntry, target: string | Buffer, omissionsOf: OmissionsOf): Promise<void> {
  if (moveTreatment(entry.path) !== "copy") return;
  try {
    const source = entry.followOperatorsLink();
    const { stats } = source;
    const present = await lstat(target).catch(nullIfMissing);
    // Both folders may lead to the same place, which must not be removed.
    if (present?.dev === stats.dev && present.ino === stats.ino) return;
    const { sessionId, inner = "" } = splitSessionPath(entry.path) ?? {};
    const omissions = sessionId === undefined ? undefined : await omissionsOf(sessionId);
    const isOmitted = omissions?.paths.has(inner);
    // An earlier attempt may have left something.
    if (present !== null && (isOmitted || !(present.isDirectory() && stats.isDirectory()))) await removeTree(target);
    if (isOmitted) return;
    if (stats.isDirectory()) await copyFolder(source, target, omissionsOf);
    else if (stats.isSymbolicLink()) await symlink(pathBytes(source.readLink()), target);
    else if (stats.isFile()) await copyFile(source, target, inner === "setup-files.json" ? omissions?.record : undefined);
  } catch (error) {
    if (error instanceof StorageError) throw error;
    throw new StorageError("failed", `${pathBytes(entry.path)} cannot be copied (${(error as NodeJS.ErrnoException).code}).`);
  }
}

async function copyFolder(source: TreeEntry, target: string | Buffer, omissionsOf: OmissionsOf): Promise<void> {
  await mkdir(target, { recursive: true });
  await OpenFolder.openUnlessLinkSync(target).use(async ({ location }) => {
    await chmod(location, 0o700 | source.stats.mode);
    for (const child of source.children()) await copyEntry(child, locate(location, basename(child.path)), omissionsOf);
    await chmod(location, source.stats.mode);
  });
}

async function copyFile(source: TreeEntry, target: string | Buffer, replacement: string | undefined): Promise<void> {
  using file = source.open();
  await using copy = await open(target, "wx", 0o600);
  await writeFile(copy, replacement ?? readPieces(file.descriptor, file.stats.size));
  await copy.chmod(file.stats.mode & PERMISSIONS);
  await copy.utimes(file.stats.atime, file.stats.mtime);
}
