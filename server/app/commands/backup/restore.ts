import {
  chmodSync,
  closeSync,
  existsSync,
  ftruncateSync,
  lstatSync,
  lutimesSync,
  mkdirSync,
  openSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
  writeSync,
} from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { makePrivateFolder } from "../../../../packages/event-log/folder-access.ts";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import type { BucketTarget } from "../../../cluster/move/restore-database.ts";
import { type KeyRing, readKeyRing } from "../../../core/config/environment.ts";
import { lockFolder } from "../../../core/storage/data-folder/folder-lock.ts";
import { isStaying, KEY_VARIABLE_FILE, mayHaveKeys, REPLACED, UNPACKED } from "../../../core/storage/data-folder/folder-rules.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../../core/storage/data-folder/remove-tree.ts";
import { pathBytes, toBytePath } from "../../../core/util/byte-path.ts";
import { syncDisk } from "../../../core/util/durable-files.ts";
import { readIfExists, syncUpTo, syncUpToBlocking } from "../../../core/util/files.ts";
import { identifyRestoredFolder } from "../../../files/uploads/objects/bucket-owner.ts";
import { socketFolderOf } from "../../../sessions/hosting/host-sockets.ts";
import { CommandFailure } from "../command-failure.ts";
import { readArchive } from "./archive-reader.ts";
import type { DataPlace } from "./back-up.ts";
import type { Entry } from "./entry.ts";
import type { Manifest } from "./manifest.ts";
import { type OmittedKey, prepareData } from "./prepare-data.ts";

const ZEROS = Buffer.alloc(1024 * 1024);

export interface RestoreOptions extends DataPlace {
  readonly file: string;
  /** Whether the folder may have data. */
  readonly replaces: boolean;
  readonly signal: AbortSignal;
}

export interface Restored {
  readonly manifest: Manifest;
  readonly keys: readonly OmittedKey[];
  /** Folder with what the data folder had before; null if that was nothing. */
  readonly replaced: string | null;
  /** Entries that were links, and are none now. */
  readonly links: readonly string[];
}

/**
 * Replaces the data of a folder by a backup. It is unpacked beside the data, which is then moved aside: the data folder itself may be a
 * mount point. A failure leaves the data as it was, and a gateway does not start after a kill during the moves. In a cluster, the
 * databases of the backup go into PostgreSQL.
 *
 * @throws CommandFailure
 */
export async function restore({ dataDir, databaseUrl, transfer, file, replaces, signal }: RestoreOptions): Promise<Restored> {
  if (databaseUrl && transfer) return restoreWithBucket({ databaseUrl, transfer, filesDir: resolve(dataDir), replaces, signal }, file);
  const layout = new Layout(resolve(dataDir));
  const { root } = layout;
  // Checking the folder first spares the wait for a large archive.
  if (existsSync(root)) checkOwner(root);
  if (existsSync(join(root, "gateway.lock"))) lock(root)();
  // For a cluster, the message about its database comes first, because `--replace` deletes those rows.
  if (databaseUrl === undefined) checkMayReplace(layout, file, replaces);
  await readArchive(file, signal);
  const target = databaseUrl === undefined ? null : { databaseUrl, filesDir: root, replaces, signal };
  const cluster = target && { target, ...(await import("../../../cluster/move/restore-database.ts")) };
  await cluster?.checkRestoreTarget(cluster.target);
  makePrivateFolder(root);
  const unlock = lock(root);
  const unpacked = join(root, UNPACKED);
  try {
    checkMayReplace(layout, file, replaces);
    await removeTree(unpacked);
    mkdirSync(unpacked, 0o700);
    const manifest = await unpack(file, unpacked, signal);
    // An earlier restore, which may have been killed, has moved keys aside.
    const earlier = readdirSync(root).filter((name) => name.startsWith(REPLACED));
    const keys = await prepareData(
      unpacked,
      manifest,
      [
        root,
        ...earlier
          .sort()
          .reverse()
          .map((name) => join(root, name)),
      ],
      signal,
    );
    const install = async () => {
      await syncDisk(unpacked);
      signal.throwIfAborted();
      return swap(layout, unpacked, relative(realpathSync(root), realpathSync(file)));
    };
    const moved = await (cluster === null ? install() : cluster.restoreDatabase(cluster.target, unpacked, install));
    await identifyRestoredFolder(layout);
    rmSync(layout.unfinishedRestore);
    await syncUpTo(root, dirname(root));
    // Agents that have outlived the gateway belong to the replaced data.
    await removeTree(socketFolderOf(root));
    return { manifest, keys, ...moved };
  } finally {
    await removeTree(unpacked);
    unlock();
  }
}

/** Nothing of the archive stays in the folder, except the value of `ENCRYPTION_KEYS` if it has further keys. */
async function restoreWithBucket(target: BucketTarget, file: string): Promise<Restored> {
  const { filesDir: root, transfer, signal } = target;
  const { restoreIntoBucket } = await import("../../../cluster/move/restore-database.ts");
  const scratch = join(root, UNPACKED);
  const [dataDir, keysDir] = [join(scratch, "data"), join(scratch, "keys")];
  if (existsSync(dirname(root))) checkOwner(dirname(root));
  await readArchive(file, signal);
  makePrivateFolder(root);
  const unlock = lock(root);
  try {
    await removeTree(scratch);
    mkdirSync(dataDir, { recursive: true, mode: 0o700 });
    const { keyRing, ...restored } = await restoreIntoBucket(target, { dataDir, keysDir }, async () => {
      const manifest = await unpack(file, dataDir, signal);
      const keys = await prepareData(dataDir, manifest, [keysDir, root], signal);
      return { manifest, keys, replaced: null, links: [], keyRing: await neededKeyRing(dataDir, transfer.keys) };
    });
    if (keyRing !== transfer.keys) renameSync(join(dataDir, KEY_VARIABLE_FILE), join(root, KEY_VARIABLE_FILE));
    return restored;
  } finally {
    await removeTree(scratch);
    unlock();
  }
}

/** Returns the `ENCRYPTION_KEYS` of an unpacked archive, unless the present ones include them. */
async function neededKeyRing(dataDir: string, present: KeyRing): Promise<KeyRing> {
  const line = (await readIfExists(join(dataDir, KEY_VARIABLE_FILE))) ?? "";
  const archived = readKeyRing({ ENCRYPTION_KEYS: line.slice(line.indexOf("=") + 1).trim() }, []);
  const isKnown = archived.encryptionKeys.every((key) => present.encryptionKeys.some((other) => isDeepStrictEqual(key, other)));
  return isKnown ? present : archived;
}

function checkOwner(root: string): void {
  if (process.getuid?.() === 0 && statSync(root).uid !== 0) {
    throw new CommandFailure(`The gateway could not read files of root. Run the command as the owner of ${root}.`);
  }
}

function lock(root: string): () => void {
  try {
    return lockFolder(root);
  } catch (error) {
    if (!(error instanceof StorageError)) throw error;
    throw new CommandFailure(`A gateway or another restore is using ${root}. Stop it, or restore into another folder with --data-dir.`);
  }
}

function checkMayReplace({ root, journal, platform, unfinishedRestore }: Layout, file: string, replaces: boolean): void {
  if (existsSync(unfinishedRestore)) return;
  if (existsSync(journal) || existsSync(platform)) {
    if (replaces) return;
    throw new CommandFailure(`${root} has data of a gateway. Pass --replace to move it aside, or name another folder with --data-dir.`);
  }
  // A mistyped folder, such as a home, must not have its files moved.
  const isExpected = (name: string) => isStaying(name) || mayHaveKeys(name) || join(root, name) === resolve(file);
  const other = (existsSync(root) ? readdirSync(root) : []).find((name) => !isExpected(name));
  if (other !== undefined && !replaces) {
    throw new CommandFailure(`${root} is not empty: it has ${other}. Pass --replace to move everything aside, or name another folder.`);
  }
}

/**
 * Moves the data aside, and the unpacked data into its place. The caller removes the marker `unfinishedRestore`.
 *
 * @param archive path of the backup, relative to the data folder
 */
function swap({ root, unfinishedRestore }: Layout, unpacked: string, archive: string): Pick<Restored, "replaced" | "links"> {
  const replaced = join(root, REPLACED + new Date().toISOString().replace(/[-:.]/g, ""));
  const arriving = readdirSync(unpacked).filter((name) => !isStaying(name));
  const isLeaving = (name: string) => arriving.includes(name) || (!isStaying(name) && name !== archive.split(sep)[0]);
  const leaving = readdirSync(root).filter(isLeaving);
  const links = leaving.filter((name) => arriving.includes(name) && lstatSync(join(root, name)).isSymbolicLink());
  const moves = [...leaving.map((name) => [root, replaced, name] as const), ...arriving.map((name) => [unpacked, root, name] as const)];
  const wasUnfinished = existsSync(unfinishedRestore);
  if (leaving.length > 0) mkdirSync(replaced, 0o700);
  writeFileSync(unfinishedRestore, "");
  // After a power cut, the marker must exist unless all moves or none have reached the disk.
  syncUpToBlocking(unfinishedRestore, root);
  for (const [index, [from, to, name]] of moves.entries()) {
    try {
      renameSync(join(from, name), join(to, name));
    } catch (error) {
      for (const [back, forth, moved] of moves.slice(0, index).reverse()) renameSync(join(forth, moved), join(back, moved));
      if (leaving.length > 0) rmdirSync(replaced);
      if (!wasUnfinished) rmSync(unfinishedRestore);
      const { code } = error as NodeJS.ErrnoException;
      throw new CommandFailure(`${join(from, name)} cannot be moved (${code}). If it is a mount point, restore into a new folder.`);
    }
  }
  syncUpToBlocking(replaced, root);
  return { replaced: leaving.length > 0 ? replaced : null, links };
}

/** Unpacks a backup into an empty folder, with modes, times and links. */
async function unpack(file: string, folder: string, signal: AbortSignal): Promise<Manifest> {
  const prefix = toBytePath(`${folder}/`);
  const folders: Entry[] = [];
  const finish = ({ path, type, mode, mtime }: Entry) => {
    if (type !== "symlink") chmodSync(pathBytes(prefix + path), mode);
    lutimesSync(pathBytes(prefix + path), mtime, mtime);
  };
  const manifest = await readArchive(file, signal, async (entry, content) => {
    const location = pathBytes(prefix + entry.path);
    if (entry.type === "file") await writeSparseFile(location, content);
    else for await (const _piece of content);
    if (entry.type === "symlink") symlinkSync(pathBytes(entry.target), location);
    if (entry.type === "directory") {
      mkdirSync(location, 0o700);
      folders.push(entry);
    } else finish(entry);
  });
  // A read-only folder takes no content.
  for (const entry of folders.reverse()) finish(entry);
  return manifest;
}

/** Creates a file. Leaves holes for zeros, so that a sparse file does not fill the disk. */
async function writeSparseFile(location: Buffer, content: AsyncIterable<Buffer>): Promise<void> {
  const file = openSync(location, "wx", 0o600);
  try {
    let size = 0;
    for await (const piece of content) {
      const isHole = piece.equals(ZEROS.subarray(0, piece.length));
      for (let written = 0; !isHole && written < piece.length;) written += writeSync(file, piece, written, undefined, size + written);
      size += piece.length;
    }
    ftruncateSync(file, size);
  } finally {
    closeSync(file);
  }
}
