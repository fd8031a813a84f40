import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { privateAmong } from "../../files/workspace/versions/private-paths.ts";
import { restorePermissions } from "../../files/workspace/versions/write-version.ts";
import { removeTreeInside, statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { nullIfOutside, readInside } from "../../files/workspace/workspace-path.ts";
import type { TreeChange, TreeFile } from "../../sessions/changes/tree-diff.ts";
import { setIndexEntries } from "../../sessions/changes/trees.ts";
import { NO_DRIVERS, runsFilter } from "../../sessions/git/drivers.ts";
import { type Git, joinRecords } from "../../sessions/git/git.ts";
import type { GitPlace } from "../../sessions/git/git-sandboxes.ts";
import { fields, LARGE_FILES_MARK, OWN_GIT, openWorkTree } from "../../sessions/git/work-tree.ts";
import { FolderFiles } from "../deliveries/folder-files.ts";
import { copyAs } from "../git-commands.ts";

/** Changes some working files of a workspace, with git in its sandbox. It runs no program of the workspace. */
export class WorkspaceEdit {
  readonly #place: GitPlace;
  readonly #store: Git;
  readonly #git: Git;
  readonly #signal = AbortSignal.timeout(LIMITS.checkpointTimeout);

  private constructor(place: GitPlace, store: Git, git: Git) {
    this.#place = place;
    this.#store = store;
    this.#git = git;
  }

  /** @param store git on the store that has the contents */
  static async open(place: GitPlace, store: Git): Promise<WorkspaceEdit> {
    return new WorkspaceEdit(place, store, await openWorkTree(place));
  }

  /** Applies the difference between two contents to a third one. Returns the ID of the result; null if they conflict or are not text. */
  async merge(present: TreeFile, before: TreeFile, after: TreeFile): Promise<string | null> {
    const { scratch } = this.#place;
    const paths: string[] = [];
    for (const [name, { id }] of Object.entries({ present, before, after })) {
      if (Number(await this.#store.text(["cat-file", "-s", id])) > LIMITS.fileBytes) return null;
      await writeWorkspaceFile(scratch, `merge/${name}`, await this.#store.bytes(["cat-file", "blob", id]));
      paths.push(join(scratch, "merge", name));
    }
    const { exitCode, output } = await this.#git.run(["merge-file", "--stdout", ...paths], { signal: this.#signal });
    return exitCode === 0 ? storeContent(this.#store, output) : null;
  }

  /** Whether git would ignore a file that is not in the index. */
  async isIgnored({ bytes }: TreeChange): Promise<boolean> {
    // This command rejects literal paths. The prefix keeps a colon from having a meaning.
    const git = this.#git.with({ GIT_LITERAL_PATHSPECS: "0" });
    const input = joinRecords([Buffer.concat([Buffer.from("./"), bytes])]);
    return (await git.run(["check-ignore", "--no-index", "-z", "--stdin"], { input, signal: this.#signal })).exitCode === 0;
  }

  /**
   * Rejects files whose stored content is the output of a filter that the session does not run, because only that filter can write them.
   *
   * @param isInPlace whether the global settings of a user may define filters
   * @throws GatewayError INVALID_STATE
   */
  async expectUnfiltered(changes: readonly TreeChange[], isInPlace: boolean): Promise<void> {
    const { workspace, drivers = NO_DRIVERS } = this.#place;
    const input = joinRecords(changes.flatMap(({ bytes, after }) => (after === null ? [] : [bytes])));
    const attributes = fields(await this.#git.bytes(["check-attr", "-z", "--stdin", "filter"], { input, signal: this.#signal }));
    const config = String(await readInside(workspace, ".git/config", LIMITS.fileBytes).catch(nullIfOutside));
    const runsLfs = drivers.hasLfs || (await statWorkspaceEntry(workspace, LARGE_FILES_MARK)) !== null;
    for (const filter of attributes.filter((_, index) => index % 3 === 2)) {
      if (/^(unspecified|unset|set)$/.test(filter) || (filter === "lfs" && runsLfs) || runsFilter(drivers, filter)) continue;
      if (!isInPlace && !drivers.withheld.has(`filter.${filter}`) && !config.includes(`[filter "${filter}"]`)) continue;
      throw new GatewayError(
        "INVALID_STATE",
        "The file has a git filter that the gateway does not run. Use git restore, or ask the agent.",
      );
    }
  }

  /**
   * Replaces working files, and entries of the index.
   *
   * @param files `before` is the file in the newest checkpoint
   * @throws GatewayError INVALID_STATE if that would destroy content which the checkpoint lacks; GitError
   */
  async write(files: readonly TreeChange[], staged: readonly Pick<TreeChange, "bytes" | "after">[]): Promise<void> {
    const { workspace } = this.#place;
    const signal = this.#signal;
    const own = this.#git.with({ GIT_OBJECT_DIRECTORY: join(workspace, ".git/objects"), GIT_INDEX_FILE: join(workspace, ".git/index") });
    const revisions = [...files.flatMap(({ before, after }) => [before, after]), ...staged.map(({ after }) => after)].flatMap(
      (file) => file?.id ?? [],
    );
    await copyAs("loose", { from: this.#store, to: own, revisions, signal });
    const tree = await (await this.#indexOf(files)).text(["write-tree"], { signal });
    const git = await this.#indexOf(files.map(({ bytes, before }) => ({ bytes, after: before })));
    const lineEndings = await this.#matchingLineEndings(git);
    if (lineEndings === null || (await new FolderFiles(workspace, files).obstacles(files)).length > 0) {
      const summary =
        "A file is in the way whose content no checkpoint has, such as an ignored or a very large one. Move it, or ask the agent.";
      throw new GatewayError("INVALID_STATE", summary);
    }
    // First, because another git may have locked the index.
    if (staged.length > 0) {
      await setIndexEntries(own, staged).catch(async (error: unknown) => {
        if ((await statWorkspaceEntry(workspace, ".git/index.lock")) === null) throw error;
        const advice = "Try again when it has ended. If none is running, delete .git/index.lock.";
        throw new GatewayError("INVALID_STATE", `Another git command is using the repository, so nothing was changed. ${advice}`);
      });
    }
    const permissions = await privateAmong(
      workspace,
      files.map(({ path }) => path),
    );
    await git.bytes(["-c", lineEndings, "read-tree", "--reset", "-u", tree], { signal });
    await restorePermissions(workspace, permissions);
  }

  /** Returns git with a temporary index that has only some files. */
  async #indexOf(entries: readonly Pick<TreeChange, "bytes" | "after">[]): Promise<Git> {
    const { scratch } = this.#place;
    await removeTreeInside(scratch, `${OWN_GIT}/edited`);
    const git = this.#git.with({ GIT_INDEX_FILE: join(scratch, OWN_GIT, "edited") });
    await setIndexEntries(git, entries);
    return git;
  }

  /** Returns the setting under which the working files equal an index; null if there is none. A user's git may have written CRLF. */
  async #matchingLineEndings(git: Git): Promise<string | null> {
    for (const setting of ["core.autocrlf=false", "core.autocrlf=true"]) {
      if ((await git.run(["-c", setting, "update-index", "--refresh"], { signal: this.#signal })).exitCode === 0) return setting;
    }
    return null;
  }
}

/** Adds the content of a file to a store, and returns its ID. */
export function storeContent(store: Git, input: Buffer): Promise<string> {
  return store.text(["hash-object", "-w", "--no-filters", "--stdin"], { input });
}
