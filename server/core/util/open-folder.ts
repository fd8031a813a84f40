import { closeSync, constants, existsSync, lstatSync, open, openSync, readlinkSync, realpathSync, type Stats } from "node:fs";
import { lstat, realpath } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { type BytePath, locate } from "./byte-path.ts";

const DESCRIPTORS = "/proc/self/fd";
/** Whether paths can lead through descriptors. Node has no `openat`; on Linux, these paths take its place. */
const HAS_DESCRIPTORS = process.platform === "linux" && existsSync(DESCRIPTORS);
/** Linux's flag for a descriptor that only names a file. It needs no read permission, and closing it never blocks. */
const O_PATH = 0o10000000;
const FLAGS = O_PATH | constants.O_DIRECTORY;

const openDescriptor = promisify(open);

/**
 * A folder that another process may move, or replace by a symlink, while it is in use. On Linux it is held by a descriptor: `path` is the
 * kernel's statement of what was opened, and `entry` leads into that folder whatever happens to its name. Other systems only have the path.
 */
export class OpenFolder {
  /** Absolute path at the time of opening, without symlinks. */
  readonly path: string;
  readonly #descriptor: number | null;
  #isClosed = false;

  private constructor(path: string, descriptor: number | null) {
    this.path = path;
    this.#descriptor = descriptor;
  }

  /** Opens a folder. Fails with ENOTDIR if the last name of the path is a symlink. */
  static async openUnlessLink(path: string | Buffer): Promise<OpenFolder> {
    if (HAS_DESCRIPTORS) return OpenFolder.#held(await openDescriptor(path, FLAGS | constants.O_NOFOLLOW));
    if (!(await lstat(path)).isDirectory()) throw notFolder();
    return new OpenFolder(await realpath(path), null);
  }

  /** Like `openUnlessLink`, for worker threads. */
  static openUnlessLinkSync(path: string | Buffer): OpenFolder {
    if (HAS_DESCRIPTORS) return OpenFolder.#held(openSync(path, FLAGS | constants.O_NOFOLLOW));
    if (!lstatSync(path).isDirectory()) throw notFolder();
    return new OpenFolder(realpathSync.native(path), null);
  }

  static #held(descriptor: number): OpenFolder {
    try {
      return new OpenFolder(readlinkSync(`${DESCRIPTORS}/${descriptor}`), descriptor);
    } catch (error) {
      closeSync(descriptor);
      throw error;
    }
  }

  /** Path for system calls on the folder itself. Valid until `close`. */
  get location(): string {
    // The number of a closed descriptor may belong to another folder by now.
    if (this.#isClosed) throw new Error("The folder is closed.");
    return this.#descriptor === null ? this.path : `${DESCRIPTORS}/${this.#descriptor}`;
  }

  /**
   * Returns the path for system calls on an entry. Valid until `close`. Use only calls that do not follow a symlink in the entry's place:
   * `lstat`, `mkdir`, `rename`, `unlink`, `rmdir`, and `open` with `O_NOFOLLOW` or `O_EXCL`.
   */
  entry(name: string): string {
    return this.#descriptor === null ? join(this.location, name) : `${this.location}/${name}`;
  }

  /** Opens a folder in this one. Fails with ENOTDIR if it is a symlink. */
  async child(name: string): Promise<OpenFolder> {
    return this.#ownChild(await OpenFolder.openUnlessLink(this.entry(name)));
  }

  /** Like `child`, but synchronous, and for a name in bytes. */
  childSync(name: BytePath): OpenFolder {
    return this.#ownChild(OpenFolder.openUnlessLinkSync(locate(this.location, name)));
  }

  #ownChild(child: OpenFolder): OpenFolder {
    if (this.#descriptor === null && dirname(child.path) !== this.path) throw notFolder();
    return child;
  }

  /** On systems without descriptors, fails with ENOTDIR if a symlink has entered the path since the folder was opened. */
  assertInPlace(): void {
    if (this.#descriptor === null && realpathSync.native(this.path) !== this.path) throw notFolder();
  }

  /** Like `assertInPlace`, but also fails if a file that was opened by the path of an entry is not that entry. */
  assertOpened(location: string | Buffer, opened: Stats): void {
    if (this.#descriptor !== null) return;
    this.assertInPlace();
    const { ino, dev } = lstatSync(location);
    this.assertInPlace();
    if (ino !== opened.ino || dev !== opened.dev) throw notFolder();
  }

  /** Runs a function, and closes the folder. */
  async use<Result>(work: (folder: OpenFolder) => Promise<Result>): Promise<Result> {
    try {
      return await work(this);
    } finally {
      this.close();
    }
  }

  close(): void {
    if (!this.#isClosed && this.#descriptor !== null) closeSync(this.#descriptor);
    this.#isClosed = true;
  }
}

export function notFolder(): NodeJS.ErrnoException {
  return Object.assign(new Error("ENOTDIR: not a directory"), { code: "ENOTDIR", syscall: "open" });
}
