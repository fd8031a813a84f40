import { randomUUID } from "node:crypto";
import { constants, type Stats } from "node:fs";
import { copyFile, lstat, open, readFile, readlink, rename, symlink, unlink, writeFile } from "node:fs/promises";
import { dirname, join, posix } from "node:path";
import type { FileMode } from "../../../../generated/gateway/types.ts";
import { syncPath } from "../../../core/util/files.ts";
import { notFolder } from "../../../core/util/open-folder.ts";
import { whenNotHeld } from "../../../core/util/work-guard.ts";
import { modeOf, ownerMayRead } from "../file-mode.ts";
import type { WorkspaceEntry } from "../path-walk.ts";
import { PERMISSIONS } from "../workspace.ts";
import { foldersAbove, normalizePath, nullIfMissing, nullIfOutside, READ_ENTRY, withEntry } from "../workspace-path.ts";

/** Path of a stored version outside of every workspace, or its bytes. */
type VersionContent = string | Buffer;

/** Permission bits of files and folders, by path. That of a folder ends with a slash. */
export type PathPermissions = readonly (readonly [path: string, bits: number])[];

interface WriteOptions {
  /** Called with the present file just before it is replaced. If it throws, the file stays. */
  readonly check?: (present: Stats | null) => void;
  /** Whether to wait until the file and its folders are on the disk. */
  readonly syncs?: boolean;
}

/**
 * Writes a version of a file or symlink into a workspace atomically, with its folders. Follows no symlink: one at the path is replaced.
 * Fails with the code `ENOTDIR` if a file or symlink is in the place of a folder.
 *
 * @param mode undefined if it was not recorded; the file then keeps its permissions
 */
export async function writeVersion(
  workspace: string,
  path: string,
  content: VersionContent,
  mode: FileMode | undefined,
  options: WriteOptions = {},
): Promise<void> {
  await withPlace(workspace, path, async (entry) => {
    const temporary = entry.folder.entry(`.${randomUUID()}.tmp`);
    try {
      await createVersion(temporary, content, mode);
      await place(temporary, entry, mode, options);
    } catch (error) {
      await unlink(temporary).catch(nullIfMissing);
      throw error;
    }
  });
  if (options.syncs) await syncFolders(workspace, path);
}

/** Like `syncUpTo` for the folders of a file. Follows no symlink in the workspace. */
async function syncFolders(workspace: string, path: string): Promise<void> {
  for (let entry = normalizePath(path); entry !== "."; entry = posix.dirname(entry)) {
    await withEntry(workspace, entry, { follows: "none" }, ({ folder }) => syncPath(`${folder.location}/.`));
  }
  await syncPath(dirname(workspace));
}

/** Creates a file or symlink that does not exist yet. A copy shares its blocks if the file system supports it. */
export async function createVersion(location: string, content: VersionContent, mode: FileMode | undefined): Promise<void> {
  if (mode === "link") await symlink(typeof content === "string" ? await readFile(content) : content, location);
  else if (typeof content === "string") await copyFile(content, location, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE);
  else await writeFile(location, content, { flag: "wx" });
}

/** Moves the result of `createVersion` into a workspace on the same file system, or copies it to another. Otherwise like `writeVersion`. */
export async function moveVersion(workspace: string, path: string, source: string, mode: FileMode | undefined): Promise<void> {
  try {
    await withPlace(workspace, path, (entry) => place(source, entry, mode));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EXDEV") throw error;
    const content = (await lstat(source)).isSymbolicLink() ? await readlink(source, "buffer") : source;
    await writeVersion(workspace, path, content, mode);
    await unlink(source);
  }
}

/** Gives regular files and folders the permissions that they once had. Skips those that their owner cannot read. Follows no symlink. */
export async function restorePermissions(workspace: string, permissions: PathPermissions): Promise<void> {
  for (const [path, bits] of permissions) {
    // With a strict umask all files are private, and few differ. A symlink on the way can only lead to a wrong guess.
    const guess = await lstat(join(workspace, path)).catch(() => null);
    if (guess === null || restoredBits(guess, bits) === (guess.mode & PERMISSIONS)) continue;
    await changePermissions(workspace, path, (facts) => restoredBits(facts, bits));
  }
}

/** Makes the read-only folders above some files writable while a function replaces or deletes these files. Follows no symlink. */
export async function withWritableFolders(workspace: string, files: readonly string[], change: () => Promise<unknown>): Promise<void> {
  const folders = [...foldersAbove(files)];
  const guesses = await Promise.all(folders.map((folder) => lstat(join(workspace, folder)).catch(() => null)));
  const readOnly = folders.filter((_, index) => guesses[index]?.isDirectory() && (guesses[index].mode & constants.S_IWUSR) === 0);
  const changeAll = async (bitsOf: (facts: Stats) => number): Promise<void> => {
    // This fails for a folder of another user, which the function may not need to write.
    for (const folder of readOnly) await changePermissions(workspace, `${folder}/`, bitsOf).catch(() => undefined);
  };
  await changeAll(({ mode }) => mode | constants.S_IWUSR);
  await change().finally(() => changeAll(({ mode }) => mode & ~constants.S_IWUSR));
}

/** @param path that of a folder ends with a slash */
async function changePermissions(workspace: string, path: string, bitsOf: (facts: Stats) => number): Promise<void> {
  await whenNotHeld();
  await withEntry(workspace, path.replace(/\/$/, ""), { follows: "none" }, async ({ folder, location, facts }) => {
    if (facts === null || !(path.endsWith("/") ? facts.isDirectory() : facts.isFile()) || !ownerMayRead(facts)) return;
    const file = await open(location, READ_ENTRY).catch(nullIfMissing);
    if (file === null) return;
    try {
      folder.assertInPlace();
      await file.chmod(bitsOf(facts));
    } finally {
      await file.close();
    }
  }).catch(nullIfOutside);
}

/** Returns the permissions that an entry gets for its earlier ones. A file stays executable or not, and the owner is never locked out. */
function restoredBits(facts: Stats, bits: number): number {
  if (facts.isDirectory()) return bits | 0o700;
  const access = ownerMayRead({ mode: bits }) ? bits & 0o666 : (bits & 0o066) | 0o600;
  return access | (modeOf(facts) === "executable" ? 0o100 | ((bits & 0o044) >> 2) : 0);
}

async function withPlace(workspace: string, path: string, write: (entry: WorkspaceEntry) => Promise<void>): Promise<void> {
  await whenNotHeld();
  if ((await withEntry(workspace, normalizePath(path), { follows: "none", createsFolders: true }, write)) === null) throw notFolder();
}

async function place(
  source: string,
  { folder, location, facts }: WorkspaceEntry,
  mode: FileMode | undefined,
  { check, syncs }: WriteOptions = {},
): Promise<void> {
  if (mode !== "link") {
    // `chmod` would follow a symlink that has taken the place of the file.
    const file = await open(source, READ_ENTRY);
    try {
      await file.chmod(permissionBits(facts?.isFile() ? facts : await file.stat(), mode));
      if (syncs) await file.sync();
    } finally {
      await file.close();
    }
  }
  await whenNotHeld();
  check?.(await lstat(location).catch(nullIfMissing));
  folder.assertInPlace();
  await rename(source, location);
}

/** Returns the permissions of a file for a mode. As in git, whoever may read an executable may run it. */
function permissionBits(facts: Stats, mode: FileMode | undefined): number {
  const bits = facts.mode & PERMISSIONS;
  if (mode === undefined || mode === modeOf(facts)) return bits;
  return mode === "executable" ? bits | 0o100 | ((bits & 0o044) >> 2) : bits & ~0o111;
}
