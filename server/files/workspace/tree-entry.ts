import { closeSync, fstatSync, lstatSync, openSync, readdirSync, readlinkSync, realpathSync, type Stats } from "node:fs";
import { isOperatorsPlace } from "../../core/storage/data-folder/folder-rules.ts";
import { type BytePath, locate } from "../../core/util/byte-path.ts";
import { OpenFolder } from "../../core/util/open-folder.ts";
import { READ_ENTRY } from "./workspace-path.ts";

/** An open regular file, with its metadata at the time of opening. */
interface TreeFile extends Disposable {
  readonly descriptor: number;
  readonly stats: Stats;
}

interface ListingOptions {
  /** The only name to yield. It need not exist. */
  readonly only?: BytePath;
  /** A name to yield after all others. */
  readonly last?: BytePath;
  /** Called in place of an error if the folder is gone or unreadable. */
  readonly onUnreadable?: () => void;
}

/**
 * An entry of a folder tree that an agent may change while it is walked. Backups, exports, moves and the bucket read through it. It follows
 * no symlink of an agent, even one that replaces a folder meanwhile, and never waits for a pipe. Its methods throw the system's errors.
 */
export class TreeEntry {
  readonly path: BytePath;
  readonly #name: string;
  readonly #parent: OpenFolder | null;
  #stats: Stats | undefined;

  private constructor(parent: OpenFolder | null, name: string, path: BytePath) {
    this.#parent = parent;
    this.#name = name;
    this.path = path;
  }

  /** Starts a walk at a location whose parent folders no agent can replace. @param path prefix of the paths of all entries */
  static root(location: string, path: BytePath = ""): TreeEntry {
    return new TreeEntry(null, location, path);
  }

  /** Metadata of the entry itself, as of the first access. */
  get stats(): Stats {
    this.#stats ??= lstatSync(this.#location);
    return this.#stats;
  }

  get #location(): string | Buffer {
    return this.#parent === null ? this.#name : locate(this.#parent.location, this.#name);
  }

  /** Yields the entries of a folder, sorted by name. They are valid until the loop ends. */
  *children({ only, last, onUnreadable }: ListingOptions = {}): Generator<TreeEntry> {
    let folder: OpenFolder | undefined;
    try {
      folder = this.#parent?.childSync(this.#name) ?? OpenFolder.openUnlessLinkSync(this.#name);
      const names = only === undefined ? readdirSync(folder.location, "latin1").sort() : [only];
      if (last !== undefined) names.sort((left, right) => Number(left === last) - Number(right === last));
      for (const name of names) yield new TreeEntry(folder, name, this.path === "" ? name : `${this.path}/${name}`);
    } catch (error) {
      if (onUnreadable === undefined || !isUnreadable(error)) throw error;
      onUnreadable();
    } finally {
      folder?.close();
    }
  }

  readLink(): BytePath {
    return readlinkSync(this.#location, "latin1");
  }

  /** Returns the target if this is a symlink of the operator, and otherwise this entry. `path` must be relative to the data folder. */
  followOperatorsLink(): TreeEntry {
    const isFollowed = this.stats.isSymbolicLink() && isOperatorsPlace(this.path);
    return isFollowed ? TreeEntry.root(realpathSync.native(this.#location), this.path) : this;
  }

  /** Opens a regular file. @param below the names, from an earlier walk, that lead from this folder to the file */
  open(below: readonly BytePath[] = []): TreeFile {
    if (below[0] !== undefined) for (const child of this.children({ only: below[0] })) return child.open(below.slice(1));
    const descriptor = openSync(this.#location, READ_ENTRY);
    try {
      const stats = fstatSync(descriptor);
      if (!stats.isFile()) throw Object.assign(new Error("EINVAL: not a regular file"), { code: "EINVAL" });
      this.#parent?.assertOpened(this.#location, stats);
      return { descriptor, stats, [Symbol.dispose]: () => closeSync(descriptor) };
    } catch (error) {
      closeSync(descriptor);
      throw error;
    }
  }
}

/** Whether an error means that an entry was removed or replaced since its folder was listed. */
export function isGone(error: unknown): boolean {
  return /^E(NOENT|NOTDIR|LOOP|INVAL|NXIO)$/.test((error as NodeJS.ErrnoException).code ?? "");
}

function isUnreadable(error: unknown): boolean {
  return isGone(error) || /^E(ACCES|PERM|NAMETOOLONG)$/.test((error as NodeJS.ErrnoException).code ?? "");
}

/** Runs a call on an entry. Returns null if the entry is gone or unreadable. */
export function unlessUnreadable<Result>(call: () => Result): Result | null {
  try {
    return call();
  } catch (error) {
    if (isUnreadable(error)) return null;
    throw error;
  }
}
