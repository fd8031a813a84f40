import { createHash } from "node:crypto";
import { closeSync, fstatSync, lstatSync, openSync, readSync, unlinkSync } from "node:fs";
import { chmod, lstat, open, rename, rm, unlink, writeFile } from "node:fs/promises";
import { posix } from "node:path";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { freeBytes, SPARE_BYTES } from "../../core/util/full-disk.ts";
import type { OpenFolder } from "../../core/util/open-folder.ts";
import { finishAll } from "../../core/util/queues.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";
import { whenNotHeld } from "../../core/util/work-guard.ts";
import { directOrPooled } from "../../files/workspace/direct-call.ts";
import { stampOf } from "../../files/workspace/open-file.ts";
import { unlessUnreadable } from "../../files/workspace/tree-entry.ts";
import { PERMISSIONS, removeFromWorkspace, statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { foldersAbove, nullIfOutside, openInFolder, READ_ENTRY, withEntry, withFolder } from "../../files/workspace/workspace-path.ts";
import { nullIfUnreadable } from "../reduction/rebuildable.ts";
import { expectSuccess, type Git, GitError } from "./git.ts";
import { streamObjects } from "./read-objects.ts";

/* Removes the working files whose bytes a checkpoint has, and writes them again. No filter or attribute of git takes part. */

/** An entry of a checkpoint's tree. `size` is null unless it is a regular file whose content is stored. */
export interface TreeEntry {
  readonly index: number;
  readonly path: string;
  readonly id: string;
  readonly size: number | null;
}

/** Facts about removed entries that a checkpoint lacks. */
export interface Removal {
  readonly files: readonly (readonly [index: number, permissions: number, mtimeMs: number])[];
  /** Parents precede their children. */
  readonly folders: readonly (readonly [path: string, permissions: number])[];
}

/** Files that decide about the others. */
const RULES = /(^|\/)\.git(ignore|attributes|modules)$/;
const UNFINISHED = ".diminuendo-restoring-";
/** Number of files that are handled side by side. */
const BATCH_SIZE = 32;
/** Size up to which a file is held in memory, to be written in a batch. */
const SMALL_BYTES = 256 * 1024;
/** Size up to which a file is hashed in one step. */
const DIRECT_BYTES = 64 * 1024;
const OWNER_BITS = 0o700;
const SPECIAL_BITS = 0o7000;

export async function listTree(store: Git, checkpoint: string): Promise<TreeEntry[]> {
  const pieces: Buffer[] = [];
  const list = ["ls-tree", "-r", "-z", "--long", checkpoint];
  expectSuccess(await store.read(list, {}, (output) => output.forEach((piece: Buffer) => void pieces.push(piece))));
  const entries = String(Buffer.concat(pieces)).matchAll(/(\d+) \w+ (\w+) +(\S+)\t([^\0]+)\0/gy);
  return [...entries].map(([, mode = "", id = "", size = "", path = ""], index) => {
    const isFile = mode.startsWith("100") && /^\d+$/.test(size) && !path.includes("\ufffd");
    return { index, path, id, size: isFile ? Number(size) : null };
  });
}

/** Returns the folders in which entries lie, with their parents before them. Pure. */
export function foldersOf(entries: readonly TreeEntry[]): Set<string> {
  return foldersAbove(entries.map(({ path }) => path));
}

/**
 * Compares the files with a tree. Returns the description of a removal, and the function that carries it out.
 *
 * @param mayBlock see `directOrPooled`
 */
export async function planRemoval(workspace: string, tree: readonly TreeEntry[], signal: AbortSignal, mayBlock: boolean) {
  const same: (TreeEntry & { stamp: string; file: Removal["files"][number] })[] = [];
  const candidates = tree.filter(({ path, size }) => size !== null && !RULES.test(path));
  await forEachFile(workspace, candidates, signal, async (entry, folder, name) => {
    const location = folder.entry(name);
    const facts = await directOrPooled(
      mayBlock,
      () => lstatSync(location),
      () => lstat(location),
    );
    const isPlain = facts.isFile() && facts.nlink === 1 && (facts.mode & SPECIAL_BITS) === 0 && facts.uid === process.getuid?.();
    if (!isPlain || facts.size !== entry.size) return;
    const direct = () => unlessUnreadable(() => blobIdSync(folder, name, facts.size));
    const id = await directOrPooled(mayBlock && facts.size <= DIRECT_BYTES, direct, () => blobId(folder, name, signal));
    if (id !== entry.id) return;
    same.push({ ...entry, stamp: stampOf(facts), file: [entry.index, facts.mode & PERMISSIONS, Math.floor(facts.mtimeMs)] });
  });
  const folders: [string, number][] = [];
  for (const path of foldersOf(same)) {
    const mode = (await statWorkspaceEntry(workspace, path))?.mode ?? 0;
    if ((mode & (SPECIAL_BITS | OWNER_BITS)) === OWNER_BITS) folders.push([path, mode & PERMISSIONS]);
  }
  const remove = async () => {
    await forEachFile(workspace, same, signal, async ({ stamp, size }, folder, name) => {
      await whenNotHeld();
      const location = folder.entry(name);
      await directOrPooled(
        mayBlock && (size ?? 0) <= DIRECT_BYTES,
        () => stampOf(lstatSync(location)) === stamp && unlinkSync(location),
        async () => stampOf(await lstat(location)) === stamp && unlink(location),
      );
    });
    for (const [path] of folders.toReversed()) await removeFromWorkspace(workspace, path, "folder", "none").catch(nullIfUnreadable);
  };
  return { removal: { files: same.map(({ file }) => file), folders } satisfies Removal, remove };
}

/** Returns the ID that git gives to the bytes of a file; null unless it is a regular one. */
async function blobId(folder: OpenFolder, name: string, signal: AbortSignal): Promise<string | null> {
  const file = await openInFolder(folder, name);
  if (file === null) return null;
  const hash = createHash("sha1").update(`blob ${file.size}\0`);
  for await (const piece of file.pieces()) {
    signal.throwIfAborted();
    hash.update(piece);
  }
  return hash.digest("hex");
}

/** Like `blobId`. Returns null unless the file has this size. */
function blobIdSync(folder: OpenFolder, name: string, size: number): string | null {
  const descriptor = openSync(folder.entry(name), READ_ENTRY);
  try {
    const [opened, content] = [fstatSync(descriptor), Buffer.allocUnsafe(size)];
    folder.assertOpened(folder.entry(name), opened);
    if (!opened.isFile() || opened.size !== size || readSync(descriptor, content) !== size) return null;
    return createHash("sha1").update(`blob ${size}\0`).update(content).digest("hex");
  } finally {
    closeSync(descriptor);
  }
}

/** Writes the removed files that are missing. Can be repeated. @throws GitError; StorageError if they would fill the disk */
export async function undoRemoval(workspace: string, store: Git, checkpoint: string, { files, folders }: Removal): Promise<void> {
  const tree = await listTree(store, checkpoint);
  const wanted = files.map(([index, permissions, mtimeMs]) => {
    const entry = tree[index];
    if (entry?.size == null) throw new GitError("The files of the session cannot be restored, because its checkpoint is incomplete.");
    return { ...entry, permissions, time: new Date(mtimeMs) };
  });
  if ((await freeBytes(workspace)) < wanted.reduce((sum, { size }) => sum + (size ?? 0), SPARE_BYTES)) {
    throw new StorageError("full", "The gateway's disk has no room for the files of the session.");
  }
  for (const [path, permissions] of folders) {
    await withFolder(workspace, path, { createsFolders: true }, ({ location }) => chmod(location, permissions)).catch(nullIfUnreadable);
  }
  const write = async (index: number, content: Buffer[] | AsyncIterable<Buffer>, size: number) => {
    const { path, permissions, time } = wanted[index] as (typeof wanted)[number];
    await withEntry(workspace, path, { follows: "none" }, async ({ folder, location, facts }) => {
      // A power cut can leave a new file empty.
      if (facts !== null && !(facts.isFile() && facts.size === 0 && size > 0)) return;
      await whenNotHeld();
      const unfinished = folder.entry(UNFINISHED + index);
      const create = () => open(unfinished, "wx", 0o600);
      await using file = await create().catch(() => rm(unfinished, { force: true }).then(create));
      await writeFile(file, content);
      await Promise.all([file.chmod(permissions), file.utimes(time, time)]);
      await rename(unfinished, location);
    });
  };
  const small: Parameters<typeof write>[] = [];
  const writeSmall = () => finishAll(small.splice(0).map((file) => write(...file)));
  const ids = wanted.map(({ id }) => id);
  await streamObjects(store, ids, async (index, pieces, size) => {
    if (size > SMALL_BYTES) await write(index, pieces, size).then(() => Array.fromAsync(pieces, () => null));
    else if (small.push([index, await Array.fromAsync(pieces), size]) === BATCH_SIZE) await writeSmall();
  });
  await writeSmall();
}

/** Opens each folder once. Skips what lies behind a symlink, or cannot be read or changed. */
async function forEachFile<Entry extends TreeEntry>(
  workspace: string,
  entries: readonly Entry[],
  signal: AbortSignal,
  use: (entry: Entry, folder: OpenFolder, name: string) => Promise<void>,
): Promise<void> {
  for (const group of Map.groupBy(entries, ({ path }) => posix.dirname(path)).values()) {
    const visiting = withEntry(workspace, group[0]?.path ?? "", { follows: "none" }, async ({ folder }) => {
      const visit = (entry: Entry) => use(entry, folder, posix.basename(entry.path)).catch(nullIfUnreadable);
      for (let at = 0; at < group.length; at += BATCH_SIZE) {
        await yieldIfBusy();
        signal.throwIfAborted();
        await finishAll(group.slice(at, at + BATCH_SIZE).map(visit));
      }
    });
    await visiting.catch(nullIfOutside).catch(nullIfUnreadable);
  }
}
