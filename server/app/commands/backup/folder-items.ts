import { closeSync, constants, fstatSync, lstatSync, openSync, readdirSync, readlinkSync, readSync, realpathSync } from "node:fs";
import { isOperatorsPlace } from "../../../core/storage/data-folder/folder-rules.ts";
import { OpenFolder } from "../../../core/util/open-folder.ts";
import { CommandFailure } from "../command-failure.ts";
import type { Item } from "./archive-writer.ts";
import { type BytePath, displayPath, pathBytes, storedFacts, toBytePath } from "./entry.ts";

export interface FolderWalkOptions {
  readonly includes: (path: BytePath) => boolean;
  /** Receives a sentence about something that the archive lacks. */
  readonly onProblem: (problem: string) => void;
  /** Receives a file that was changed while it was read. */
  readonly onChanged: (path: BytePath) => void;
}

const PIECE_BYTES = 1024 * 1024;
/** Longest path, in bytes. With the folder of a restore before it, the system still has to accept it. */
const PATH_BYTES = process.platform === "linux" ? 3500 : 800;
/** Errors of an entry that was removed or replaced since its folder was listed. */
const GONE = new Set(["ENOENT", "ENOTDIR", "ELOOP", "EINVAL", "ENXIO"]);

/** Reads files that a gateway and its agents are changing. Follows no link of an agent, even if it replaces a folder meanwhile. */
export class FolderWalk {
  readonly #options: FolderWalkOptions;

  constructor(options: FolderWalkOptions) {
    this.#options = options;
  }

  /** Yields the content of a folder that only the gateway can replace. @param path of the folder; empty for the data folder */
  *contentOf(location: string, path: BytePath): Generator<Item> {
    try {
      yield* this.#content(OpenFolder.openUnlessLinkSync(realpathSync(location)), path);
    } catch (error) {
      this.#failed(path, error);
    }
  }

  /** Yields a file, a link, or a folder with its content. Sockets and pipes have no data, and are skipped. */
  *entry(location: string | Buffer, path: BytePath): Generator<Item> {
    try {
      if (path.length > PATH_BYTES) throw Object.assign(new Error(), { code: "ENAMETOOLONG" });
      const facts = lstatSync(location);
      const entry = { path, ...storedFacts(facts), size: 0, target: "" };
      if (facts.isSymbolicLink() && isOperatorsPlace(path)) yield* this.entry(linkTarget(location, path), path);
      else if (facts.isSymbolicLink()) yield { ...entry, type: "symlink", target: readlinkSync(location, "latin1") };
      else if (facts.isFile()) yield* this.#file(location, path);
      else if (facts.isDirectory()) {
        yield { ...entry, type: "directory" };
        yield* this.#content(OpenFolder.openUnlessLinkSync(location), path);
      }
    } catch (error) {
      this.#failed(path, error);
    }
  }

  *#content(folder: OpenFolder, path: BytePath): Generator<Item> {
    try {
      const prefix = toBytePath(`${folder.location}/`);
      // Git writes objects before the refs and indexes that name them, so they are read afterwards.
      const names = readdirSync(folder.location, "latin1").sort();
      for (const name of names.sort((left, right) => Number(left === "objects") - Number(right === "objects"))) {
        const child = path === "" ? name : `${path}/${name}`;
        if (this.#options.includes(child)) yield* this.entry(pathBytes(prefix + name), child);
      }
    } finally {
      folder.close();
    }
  }

  *#file(location: string | Buffer, path: BytePath): Generator<Item> {
    const file = openSync(location, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
    try {
      const before = fstatSync(file);
      if (!before.isFile()) return;
      // A small file is read before its size is written, so that it needs no padding if it has shrunk.
      const whole = before.size <= PIECE_BYTES ? readPiece(file, before.size) : null;
      const content = whole === null ? piecesOf(file, before.size) : [whole];
      const hasChanged = () => {
        const { size, mtimeMs } = fstatSync(file);
        return size !== before.size || mtimeMs !== before.mtimeMs;
      };
      const isTorn = whole !== null && hasChanged();
      yield { path, type: "file", ...storedFacts(before), size: whole?.length ?? before.size, target: "", content };
      if (whole === null ? hasChanged() : isTorn) this.#options.onChanged(path);
    } finally {
      closeSync(file);
    }
  }

  #failed(path: BytePath, error: unknown): void {
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    if (!GONE.has(code)) this.#options.onProblem(`${displayPath(path.slice(0, 300))} cannot be read (${code}).`);
  }
}

/** Returns where a link of the operator leads. @throws CommandFailure if its disk is missing */
export function linkTarget(link: string | Buffer, path: BytePath): string {
  try {
    return realpathSync.native(link);
  } catch {
    throw new CommandFailure(`${displayPath(path)} in the data folder is a link that leads nowhere. Mount its disk, or remove the link.`);
  }
}

function readPiece(file: number, size: number): Buffer {
  const piece = Buffer.allocUnsafe(size);
  let length = 0;
  for (let read = 1; read > 0 && length < size; length += read) read = readSync(file, piece, length, size - length, null);
  return piece.subarray(0, length);
}

/** Yields exactly `size` bytes: zeros for what the file no longer has. */
function* piecesOf(file: number, size: number): Generator<Buffer> {
  for (let left = size; left > 0; left -= PIECE_BYTES) {
    const wanted = Math.min(left, PIECE_BYTES);
    const piece = readPiece(file, wanted);
    yield piece.length === wanted ? piece : Buffer.concat([piece], wanted);
  }
}
