import { type Dirent, lstatSync, lstat as lstatWithCallback, readdirSync, type Stats, statSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { promisify } from "node:util";
import { OpenFolder } from "../../../core/util/open-folder.ts";
import { directOrPooled } from "../direct-call.ts";
import { withFolder } from "../workspace-path.ts";

/** Maximum size of a folder that is read on the event loop, in bytes. A larger one may have millions of entries. */
const SMALL_FOLDER_BYTES = 4096;

/** Takes less CPU time than the `lstat` of `node:fs/promises`. */
const lstat = promisify(lstatWithCallback);

/** The system calls of one listing. The first ones run on the event loop, and the rest of a large workspace in the thread pool. */
export class FolderReader {
  readonly #blocksUntil: number;

  /** @param blockingMs must be 0 for a folder that may be on a network file system */
  constructor(blockingMs: number) {
    this.#blocksUntil = performance.now() + blockingMs;
  }

  /** Like `withFolder` for the workspace itself. */
  async withRoot<Result>(workspace: string, use: (root: OpenFolder) => Promise<Result>): Promise<Result | null> {
    const root = await this.open(workspace).catch(() => null);
    // `withFolder` distinguishes a missing workspace from a symlink.
    return root === null ? withFolder(workspace, "", {}, use) : root.use(use);
  }

  open(path: string): Promise<OpenFolder> {
    const direct = () => OpenFolder.openUnlessLinkSync(path);
    return directOrPooled(this.#mayBlock, direct, () => OpenFolder.openUnlessLink(path));
  }

  async children({ location }: OpenFolder): Promise<Dirent[]> {
    const direct = () => (statSync(location).size <= SMALL_FOLDER_BYTES ? readdirSync(location, { withFileTypes: true }) : null);
    const pooled = () => readdir(location, { withFileTypes: true });
    return (await directOrPooled(this.#mayBlock, direct, pooled)) ?? pooled();
  }

  lstat(location: string): Promise<Stats> {
    const direct = () => lstatSync(location);
    return directOrPooled(this.#mayBlock, direct, () => lstat(location));
  }

  get #mayBlock(): boolean {
    return performance.now() < this.#blocksUntil;
  }
}
