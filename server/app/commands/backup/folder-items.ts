import { fstatSync, realpathSync } from "node:fs";
import type { BytePath } from "../../../core/util/byte-path.ts";
import { PIECE_BYTES, readPieces } from "../../../core/util/file-pieces.ts";
import { isGone, TreeEntry } from "../../../files/workspace/tree-entry.ts";
import { CommandFailure } from "../command-failure.ts";
import type { Item } from "./archive-writer.ts";
import { displayPath, storedFacts } from "./entry.ts";

export interface FolderItemsOptions {
  readonly includes: (path: BytePath) => boolean;
  /** Receives a sentence about something that the archive lacks. */
  readonly onProblem: (problem: string) => void;
  /** Receives a file that was changed while it was read. */
  readonly onChanged: (path: BytePath) => void;
}

/** Leaves room for the path of the folder into which the backup is restored. */
const MAX_PATH_BYTES = process.platform === "linux" ? 3500 : 800;

/** Turns files that a gateway and its agents are changing into the items of an archive. */
export class FolderItems {
  readonly #options: FolderItemsOptions;

  constructor(options: FolderItemsOptions) {
    this.#options = options;
  }

  /** Yields the content of a folder that only the gateway can replace. @param path of the folder; empty for the data folder */
  *contentOf(location: string, path: BytePath): Generator<Item> {
    try {
      yield* this.#content(TreeEntry.root(realpathSync(location), path));
    } catch (error) {
      this.#failed(path, error);
    }
  }

  /** Yields a file, a symlink, or a folder with its content. Sockets and pipes have no data, and are skipped. */
  entry(location: string, path: BytePath): Generator<Item> {
    return this.#items(TreeEntry.root(location, path));
  }

  *#items(found: TreeEntry): Generator<Item> {
    try {
      if (found.path.length > MAX_PATH_BYTES) throw Object.assign(new Error(), { code: "ENAMETOOLONG" });
      const entry = found.stats.isSymbolicLink() ? linkTarget(found) : found;
      const item = { path: entry.path, ...storedFacts(entry.stats), size: 0, target: "" };
      if (entry.stats.isSymbolicLink()) yield { ...item, type: "symlink", target: entry.readLink() };
      else if (entry.stats.isFile()) yield* this.#file(entry);
      else if (entry.stats.isDirectory()) {
        yield { ...item, type: "directory" };
        yield* this.#content(entry);
      }
    } catch (error) {
      this.#failed(found.path, error);
    }
  }

  *#content(folder: TreeEntry): Generator<Item> {
    // Git writes objects before the refs and indexes that name them, so they are read afterwards.
    for (const child of folder.children({ last: "objects" })) if (this.#options.includes(child.path)) yield* this.#items(child);
  }

  *#file(entry: TreeEntry): Generator<Item> {
    using file = entry.open();
    const { descriptor, stats } = file;
    // A small file is read before its size is written, so that it needs no padding if it has shrunk.
    const whole = stats.size <= PIECE_BYTES ? Buffer.concat([...readPieces(descriptor, stats.size)]) : null;
    const content = whole === null ? paddedPieces(descriptor, stats.size) : [whole];
    const hasChanged = () => {
      const { size, mtimeMs } = fstatSync(descriptor);
      return size !== stats.size || mtimeMs !== stats.mtimeMs;
    };
    const isTorn = whole !== null && hasChanged();
    yield { path: entry.path, type: "file", ...storedFacts(stats), size: whole?.length ?? stats.size, target: "", content };
    if (whole === null ? hasChanged() : isTorn) this.#options.onChanged(entry.path);
  }

  #failed(path: BytePath, error: unknown): void {
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    if (!isGone(error)) this.#options.onProblem(`${displayPath(path.slice(0, 300))} cannot be read (${code}).`);
  }
}

/** Like `followOperatorsLink`. @throws CommandFailure if the disk of the target is missing */
export function linkTarget(link: TreeEntry): TreeEntry {
  try {
    return link.followOperatorsLink();
  } catch {
    throw new CommandFailure(
      `${displayPath(link.path)} in the data folder is a link that leads nowhere. Mount its disk, or remove the link.`,
    );
  }
}

/** Yields exactly `size` bytes: zeros for what the file no longer has. */
function* paddedPieces(file: number, size: number): Generator<Buffer> {
  for (let at = 0; at < size; at += PIECE_BYTES) {
    const length = Math.min(size - at, PIECE_BYTES);
    const pieces = [...readPieces(file, length, at)];
    yield pieces.length === 0 ? Buffer.alloc(length) : Buffer.concat(pieces, length);
  }
}
