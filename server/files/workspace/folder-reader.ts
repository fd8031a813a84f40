import { type Dirent, lstatSync, lstat as lstatWithCallback, readdirSync, type Stats, statSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { promisify } from "node:util";
import { OpenFolder } from "../../core/util/open-folder.ts";
import { withFolder } from "./workspace-path.ts";

/** Maximum size of a folder that is read on the event loop, in bytes. A larger one may have millions of entries. */
const SMALL_FOLDER_BYTES = 4096;

/** Takes less CPU time than the `lstat` of `node:fs/promises`. */
const lstat = promisify(lstatWithCallback);

/**
 * The system calls of one listing. The first ones run on the event loop, because waking a thread costs several times as much as a call that
 * the kernel answers from its cache. A large workspace or a slow disk uses up that time, and the rest runs in the thread pool.
 */
export class FolderReader {
  readonly #blocksUntil: number;

  /** @param blockingMs must be 0 for a folder that may be on a network file system */
  constructor(blockingMs: number) {
    this.#blocksUntil = performance.now() + blockingMs;
  }

  /** Like `withFolder` for the workspace itself. */
  async withRoot<Result>(workspace: string, use: (root: OpenFolder) => Promise<Result>): Promise<Result | null> {
    const root = await this.open(workspace).catch(() => null);
    // `withFolder` distinguishes a missing workspace from a link.
    return root === null ? withFolder(workspace, "", {}, use) : root.use(use);
  }

  async open(path: string): Promise<OpenFolder> {
    return this.#mayBlock ? OpenFolder.openUnlessLinkSync(path) : OpenFolder.openUnlessLink(path);
  }

  async children({ location }: OpenFolder): Promise<Dirent[]> {
    const isQuick = this.#mayBlock && statSync(location).size <= SMALL_FOLDER_BYTES;
    return isQuick ? readdirSync(location, { withFileTypes: true }) : readdir(location, { withFileTypes: true });
  }

  async lstat(location: string): Promise<Stats> {
    return this.#mayBlock ? lstatSync(location) : lstat(location);
  }

  get #mayBlock(): boolean {
    return performance.now() < this.#blocksUntil;
  }
}
