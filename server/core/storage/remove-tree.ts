import { randomUUID } from "node:crypto";
import { chmod, lstat, readdir, rename, rmdir, unlink } from "node:fs/promises";
import { join } from "node:path";
import { OpenFolder } from "../util/open-folder.ts";

/** Folders at this depth are moved to the top before they are emptied. A path may have 4,096 bytes, and each name in it 255. */
const DEPTH = 8;

/**
 * Removes a folder with its content, including read-only folders, which some tools create for their caches. Follows no link, even if
 * a process that is still running puts one in the place of a folder. Runs one system call at a time, so that a large tree does not delay
 * other users of the thread pool.
 *
 * @throws the first error if something could not be removed; everything else is removed
 */
export async function removeTree(root: string): Promise<void> {
  const removal = new Removal(root);
  // The folder may have been replaced by a link.
  const isLink = await removal.attempt(async () => (await lstat(root)).isSymbolicLink());
  do {
    removal.movedUp = 0;
    if (!isLink) await removal.empty(OpenFolder.openUnlessLink(root), 1);
  } while (removal.movedUp > 0);
  await removal.attempt(() => (isLink ? unlink(root) : rmdir(root)));
  if (removal.failure !== undefined) throw removal.failure;
}

class Removal {
  readonly #root: string;
  /** Number of folders that were moved to the top in this pass and are not empty yet. */
  movedUp = 0;
  failure: unknown;

  constructor(root: string) {
    this.#root = root;
  }

  async empty(opening: Promise<OpenFolder>, depth: number): Promise<void> {
    await this.attempt(() =>
      withWritable(opening, async (folder) => {
        for (const entry of await readdir(folder.location, { withFileTypes: true })) {
          const path = folder.entry(entry.name);
          if (!entry.isDirectory()) {
            await this.attempt(() => unlink(path));
          } else if (depth < DEPTH) {
            await this.empty(folder.child(entry.name), depth + 1);
            await this.attempt(() => rmdir(path));
          } else {
            await this.attempt(() => this.#moveUp(folder, entry.name));
          }
        }
      }),
    );
  }

  /** Runs an operation. Ignores missing files, and remembers the first error. */
  async attempt<Result>(operation: () => Promise<Result>): Promise<Result | undefined> {
    try {
      return await operation();
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "ENOENT") this.failure ??= error;
      return undefined;
    }
  }

  async #moveUp(parent: OpenFolder, name: string): Promise<void> {
    // Moving a folder requires write permission for it.
    await withWritable(parent.child(name), () => rename(parent.entry(name), join(this.#root, randomUUID())));
    this.movedUp++;
  }
}

/** Gives the owner of a folder all permissions, calls a function with the folder, and closes it. */
async function withWritable(opening: Promise<OpenFolder>, use: (folder: OpenFolder) => Promise<void>): Promise<void> {
  await (await opening).use(async (folder) => {
    // Ignore a failure: the next call reports it if it matters.
    await chmod(folder.location, 0o700).catch(() => undefined);
    await use(folder);
  });
}
