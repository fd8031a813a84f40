import { constants, type Stats } from "node:fs";
import { chmod, copyFile, lstat, mkdir, readlink, rmdir, symlink, unlink, utimes } from "node:fs/promises";
import { join } from "node:path";
import { decodePath } from "../../../sessions/git/git-text.ts";
import { FolderFiles } from "./folder-files.ts";

/** A file, link or folder as it was. */
interface SavedEntry {
  readonly stats: Stats;
  /** Creates it again. */
  readonly create: (path: Buffer) => Promise<void>;
}

/** Copies of some paths of a user's folder. They are restored without git, whose filters may be what has failed. */
export class FolderBackup {
  readonly #folder: string;
  /** By path as in `FolderFiles`, each folder before its content. Null if the path did not exist. */
  readonly #entries: ReadonlyMap<string, SavedEntry | null>;

  private constructor(folder: string, entries: ReadonlyMap<string, SavedEntry | null>) {
    this.#folder = folder;
    this.#entries = entries;
  }

  /** Saves paths and the folders above them. @param scratch folder that takes the copies */
  static async take(folder: string, paths: readonly Buffer[], scratch: string): Promise<FolderBackup> {
    const files = new FolderFiles(folder);
    const entries = new Map<string, SavedEntry | null>();
    for (const path of new Set(paths.flatMap((bytes) => withParents(bytes.toString("latin1"))))) {
      const copy = join(scratch, `${entries.size}.saved`);
      entries.set(path, (await files.kindAt(path)) === "absent" ? null : await save(files.absolute(path), copy));
    }
    return new FolderBackup(folder, entries);
  }

  /** Puts back what has changed, and follows no link. Returns the paths for which that has failed. */
  async restore(): Promise<string[]> {
    const failed = new Set<string>();
    const written = new FolderFiles(this.#folder);
    for (const [path, saved] of [...this.#entries].reverse()) await removeNew(written, path, saved).catch(() => failed.add(path));
    for (const [path, saved] of this.#entries) {
      if (saved !== null) await createMissing(new FolderFiles(this.#folder), path, saved).catch(() => failed.add(path));
    }
    return [...failed].map((path) => decodePath(Buffer.from(path, "latin1")));
  }
}

function withParents(path: string): string[] {
  return path.split("/").map((_, depth, names) => names.slice(0, depth + 1).join("/"));
}

async function save(source: Buffer, copy: string): Promise<SavedEntry> {
  const stats = await lstat(source);
  if (stats.isSymbolicLink()) {
    const target = await readlink(source, "buffer");
    return { stats, create: (path) => symlink(target, path) };
  }
  if (stats.isFile()) await copyFile(source, copy, constants.COPYFILE_FICLONE);
  const create = async (path: Buffer) => {
    await (stats.isDirectory() ? mkdir(path) : copyFile(copy, path, constants.COPYFILE_EXCL));
    await chmod(path, stats.mode);
    await utimes(path, stats.atime, stats.mtime);
  };
  return { stats, create };
}

async function removeNew(files: FolderFiles, path: string, saved: SavedEntry | null): Promise<void> {
  const kind = await files.kindAt(path);
  if (kind === "folder" && !saved?.stats.isDirectory()) return rmdir(files.absolute(path));
  if (kind !== "file") return;
  const { ino, ctimeMs } = await lstat(files.absolute(path));
  if (ino !== saved?.stats.ino || ctimeMs !== saved.stats.ctimeMs) await unlink(files.absolute(path));
}

async function createMissing(files: FolderFiles, path: string, saved: SavedEntry): Promise<void> {
  if ((await files.kindAt(path)) !== "absent") return;
  const parent = withParents(path).at(-2);
  if (parent !== undefined && (await files.kindAt(parent)) !== "folder") throw new Error("The folder of the file is missing.");
  await saved.create(files.absolute(path));
}
