import { randomBytes } from "node:crypto";
import { chmod, lstat, mkdir, readlink, realpath, rename, stat, symlink } from "node:fs/promises";
import { join, resolve } from "node:path";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { nullIfAbsent } from "../../../core/util/files.ts";
import { CommandFailure } from "../command-failure.ts";

/** Folder of macOS that every user can write. The only such folder of Linux is `/var/tmp`, whose old files some systems delete. */
const SHARED_FOLDER = "/Users/Shared";

/** Creates a folder unless it exists, and closes it to other users. @throws CommandFailure if it belongs to one of them */
export async function ensurePrivateFolder(folder: string): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  // In a shared folder, another user can have put a symlink in its place.
  for (const { uid } of [await lstat(folder), await stat(folder)]) {
    if (uid !== process.geteuid?.())
      throw new CommandFailure(`${folder} belongs to another user. Run the command as that user, or remove it.`);
  }
  await chmod(folder, 0o700);
}

/**
 * Gives new workspaces a path without spaces, as make and node-gyp need. If the data folder has one, it gets the symlink `workspaces` to a
 * folder elsewhere. Earlier sessions stay in place, because agents find their conversations by the path. No gateway may be running.
 *
 * @returns a sentence for the user; null if there is nothing to report
 */
export async function placeWorkspaces(dataDir: string, home: string): Promise<string | null> {
  const link = new Layout(dataDir).workspaces;
  if ((await lstat(link).catch(nullIfAbsent))?.isSymbolicLink()) {
    await ensurePrivateFolder(resolve(dataDir, await readlink(link)));
    return null;
  }
  if (!/\s/.test(await realpath(dataDir))) return null;
  // After the restore of a backup, the folder has content.
  await mkdir(link, { recursive: true });
  await chmod(link, 0o700);
  const own = join(home, ".local/share");
  if (!/\s/.test(home)) await mkdir(own, { recursive: true }).catch(() => undefined);
  for (const parent of [own, SHARED_FOLDER]) {
    const target = await moveInto(link, parent).catch(() => null);
    if (target === null) continue;
    await symlink(target, link);
    return `New workspaces are in ${target}, because builds fail in a path with a space.`;
  }
  return `Some builds fail in ${dataDir}, because its path has a space. Replace ${link} by a link to another folder of the same disk.`;
}

/** Fails for another disk, to which the gateway could not move files either. Returns the new path; null if it would have a space. */
async function moveInto(folder: string, parent: string): Promise<string | null> {
  const target = join(await realpath(parent), `diminuendo-workspaces-${randomBytes(4).toString("hex")}`);
  if (/\s/.test(target)) return null;
  await rename(folder, target);
  return target;
}
