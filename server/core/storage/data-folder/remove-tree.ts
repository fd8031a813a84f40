import { isUtf8 } from "node:buffer";
import { randomUUID } from "node:crypto";
import { chmod, lstat, readdir, rename, rmdir, unlink } from "node:fs/promises";
import { sep } from "node:path";
import { nullIfAbsent } from "../../util/files.ts";
import { OpenFolder } from "../../util/open-folder.ts";
import type { Layout } from "./layout.ts";

/** Folders at this depth are moved to the top before they are emptied. A path may have 4,096 bytes, and each name in it 255. */
const DEPTH = 8;

/**
 * Removes a folder with its content, including read-only folders, which some tools create for their caches. Follows no symlink, even if
 * a process that is still running puts one in the place of a folder. Runs one system call at a time, so that a large tree does not delay
 * other users of the thread pool.
 *
 * @param root a folder, a file or a symlink. Symlinks above it are followed; see `removeTreeInside`.
 * @throws the first error if something could not be removed; everything else is removed
 */
export async function removeTree(root: string | Buffer): Promise<void> {
  const removal = new Removal();
  await removal.attempt(async () => {
    if (!(await lstat(root)).isDirectory()) return unlink(root);
    await withWritable(OpenFolder.openUnlessLink(root), (top) => removal.emptyTop(top));
    await rmdir(root);
  });
  if (removal.failure !== undefined) throw removal.failure;
}

/** Like `removeTree`, but first gives the path a random suffix, so that nobody finds a part of it, also after a kill. */
export async function removeAside(path: string): Promise<void> {
  const moved = `${path.replace(/\.[\da-f-]{36}$/, "")}.${randomUUID()}`;
  await rename(path, moved).catch(nullIfAbsent);
  await removeTree(moved);
}

/** Removes the files of a session. Its own folder is last, because sweeps find the rest by it. */
export async function removeSessionFiles(
  layout: Layout,
  sessionId: string,
  remove: (path: string) => Promise<void> = removeTree,
): Promise<void> {
  const separate = layout.separateWorkspace(sessionId);
  if (separate !== null) await remove(separate);
  await remove(layout.session(sessionId));
}

class Removal {
  /** Number of folders that were moved to the top in this pass and are not empty yet. */
  #movedUp = 0;
  failure: unknown;

  async emptyTop(top: OpenFolder): Promise<void> {
    do {
      this.#movedUp = 0;
      await this.#empty(top, top, 1);
    } while (this.#movedUp > 0);
  }

  /** Runs an operation. Ignores missing files, and remembers the first error. */
  async attempt(operation: () => Promise<void>): Promise<void> {
    try {
      await operation();
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "ENOENT") this.failure ??= error;
    }
  }

  async #empty(top: OpenFolder, folder: OpenFolder, depth: number): Promise<void> {
    for (const entry of await readdir(folder.location, { withFileTypes: true, encoding: "buffer" })) {
      await this.attempt(async () => {
        const name = await textName(folder, entry.name);
        if (!entry.isDirectory()) return unlink(folder.entry(name));
        if (depth < DEPTH) {
          await withWritable(folder.child(name), (child) => this.#empty(top, child, depth + 1));
          return rmdir(folder.entry(name));
        }
        // Moving a folder requires write permission for it.
        await withWritable(folder.child(name), () => rename(folder.entry(name), top.entry(randomUUID())));
        this.#movedUp++;
      });
    }
  }
}

/** Returns the name of an entry as text. Renames the entry if its name is not UTF-8, because no string leads to it. */
async function textName(folder: OpenFolder, name: Buffer): Promise<string> {
  if (isUtf8(name)) return name.toString();
  const renamed = randomUUID();
  await rename(Buffer.concat([Buffer.from(folder.location + sep), name]), folder.entry(renamed));
  return renamed;
}

/** Gives the owner of a folder all permissions, calls a function with the folder, and closes it. */
async function withWritable(opening: Promise<OpenFolder>, use: (folder: OpenFolder) => Promise<void>): Promise<void> {
  await (await opening).use(async (folder) => {
    // Ignore a failure: the next call reports it if it matters.
    await chmod(folder.location, 0o700).catch(() => undefined);
    await use(folder);
  });
}
