import { constants, type Stats } from "node:fs";
import { chmod, copyFile, lstat, mkdir, readlink, rmdir, symlink, unlink, utimes } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { TreeChange } from "../../sessions/changes/tree-diff.ts";
import { decodePath, GitError, type GitExit, gitFailure } from "../../sessions/git/git.ts";
import { FolderFiles, withParents } from "./folder-files.ts";
import { fileDetails, type Staging } from "./staging.ts";

export interface FolderWrite {
  readonly changes: readonly TreeChange[];
  /** Runs the git command that writes them. */
  readonly write: (signal: AbortSignal) => Promise<GitExit>;
  /** Whether the command has had its whole effect, although it was stopped. */
  readonly isComplete?: () => Promise<boolean>;
  /** Reverts what the command may have changed besides working files. */
  readonly revert?: () => Promise<unknown>;
}

/** Reasons that git gives before it writes. Files that differ from the backup then have the user's own changes. */
const NOT_BEGUN = /^(error|fatal): .*(would (be overwritten|be removed|lose)|not uptodate|index\.lock|Not possible to fast-forward)/;

/**
 * Writes all changes to the working files of the folder, or none. Git by itself stops halfway if a filter fails, or a file cannot be
 * created.
 *
 * @throws GitError; GatewayError INVALID_STATE if the earlier files cannot be restored either
 */
export async function writeFolder({ folder, scratch }: Staging, { changes, write, isComplete, revert }: FolderWrite): Promise<void> {
  const paths = changes.map(({ bytes }) => bytes);
  const backup = await FolderBackup.take(folder, paths, scratch);
  const signal = AbortSignal.timeout(LIMITS.commitTimeout);
  const { exitCode, lines } = await write(signal).catch((error: unknown) => {
    if (signal.aborted) return { exitCode: null, lines: [`fatal: It took longer than ${LIMITS.commitTimeout / 60_000} minutes.`] };
    if (error instanceof GitError) return { exitCode: null, lines: [`fatal: ${error.message}`] };
    throw error;
  });
  if (exitCode === 0 || (await isComplete?.())) return new FolderFiles(folder, changes).restoreCase(changes);
  if (!lines.some((line) => NOT_BEGUN.test(line))) {
    const left = await backup.restore();
    await revert?.();
    if (left.length > 0) {
      const summary = "The files cannot be written, and some could not be restored. Check them with git status.";
      throw new GatewayError("INVALID_STATE", gitFailure(summary, lines), { details: fileDetails("/how", left) });
    }
  }
  throw new GitError(gitFailure("The files cannot be written. Nothing was changed.", lines));
}

/** A file, symlink or folder as it was. */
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
    const changed = paths.map((bytes) => ({ bytes }));
    const files = new FolderFiles(folder, changed);
    const entries = new Map<string, SavedEntry | null>();
    for (const path of new Set(paths.flatMap((bytes) => withParents(bytes.toString("latin1"))))) {
      const copy = join(scratch, `${entries.size}.saved`);
      entries.set(path, (await files.kindAt(path)) === "absent" ? null : await save(files.absolute(path), copy));
    }
    return new FolderBackup(folder, entries);
  }

  /** Restores what has changed, and follows no symlink. Returns the paths for which that has failed. */
  async restore(): Promise<string[]> {
    const failed = new Set<string>();
    const changed = [...this.#entries.keys()].map((path) => ({ bytes: Buffer.from(path, "latin1") }));
    const written = new FolderFiles(this.#folder, changed);
    for (const [path, saved] of [...this.#entries].reverse()) await removeNew(written, path, saved).catch(() => failed.add(path));
    for (const [path, saved] of this.#entries) {
      if (saved !== null) await createMissing(new FolderFiles(this.#folder), path, saved).catch(() => failed.add(path));
    }
    return [...failed].map((path) => decodePath(Buffer.from(path, "latin1")));
  }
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
