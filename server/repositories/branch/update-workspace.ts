import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { NewBranchUpdate } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { freeBytes, SPARE_BYTES } from "../../core/util/full-disk.ts";
import { removeFromWorkspace, statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { noRepository } from "../../sessions/changes/diffs.ts";
import { objectsAfter, SUBMODULE, type TreeChange } from "../../sessions/changes/tree-diff.ts";
import { absentPaths, type Checkpoint } from "../../sessions/git/checkpoint.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import { NO_HOOKS } from "../../sessions/git/git.ts";
import { objectHeaders } from "../../sessions/git/read-objects.ts";
import { setCheckoutAside, useSpareCheckout } from "../../sessions/git/submodule-checkouts.ts";
import { openWorkTree } from "../../sessions/git/work-tree.ts";
import { RepositoryRewinder } from "../../sessions/restoring/repository-rewinder.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { clonedServers, ownRemoteName } from "../clones/clone-config.ts";
import { FolderFiles } from "../deliveries/folder-files.ts";
import { HookOutput } from "../deliveries/hook-output.ts";
import { hookGit, mayRunHooks } from "../deliveries/workspace-commit.ts";
import { type Author, authorVariables } from "../folders/user-git.ts";
import { copyAs, passiveGit } from "../git-commands.ts";
import type { Tip } from "./branch-tips.ts";
import { findUnfinished, type Unfinished } from "./unfinished.ts";
import type { Committed } from "./update-plan.ts";

export type UpdateWorkspaceOptions = Pick<ModuleContext, "storage" | "logger"> & Pick<SessionParts, "git" | "catalogues" | "sandboxPolicy">;

/** Returns the error for a request that the unfinished operation does not allow. */
export function actionError(message: string): GatewayError {
  return new GatewayError("INVALID_STATE", message, { details: [{ path: "/action", message: "is not possible in this state" }] });
}

/** The clone of a session during one update. Use it between turns. Throws GatewayError, GitError. */
export class UpdateWorkspace {
  readonly #options: UpdateWorkspaceOptions;
  readonly #call: SessionCall;
  readonly #path: string;

  constructor(options: UpdateWorkspaceOptions, call: SessionCall) {
    this.#options = options;
    this.#call = call;
    this.#path = options.storage.layout.workspace(call.session.record.id);
  }

  /** Takes a checkpoint. */
  async read(): Promise<{ store: CheckpointStore; checkpoint: Committed; unfinished: Unfinished | null }> {
    const { checkpoints } = this.#options.git;
    const { session, membership } = this.#call;
    const checkpoint = await checkpoints.take(membership.tenantId, session);
    if (checkpoint === null) throw noRepository();
    const { head } = checkpoint;
    if (head === null) throw new GatewayError("INVALID_STATE", "The branch has no commit yet. Commit first.");
    const store = await checkpoints.storeOf(membership.tenantId, session.record);
    return { store, checkpoint: { ...checkpoint, head }, unfinished: await findUnfinished(store, this.#path, checkpoint) };
  }

  /** Returns the files and folders that a checkpoint lacks, although they exist. */
  async unrecorded({ skipped }: Checkpoint): Promise<string[]> {
    const { session, membership } = this.#call;
    const listed = await this.#options.git.sandboxes.reuse(membership.tenantId, session.record, async (place) => {
      const git = (await openWorkTree(place)).with({ GIT_INDEX_FILE: join(place.workspace, ".git/index") });
      const signal = AbortSignal.timeout(LIMITS.checkpointTimeout);
      return git.records(["ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory"], { signal });
    });
    return [...listed.map((path) => path.replace(/\/$/, "")), ...absentPaths(skipped)];
  }

  /** Returns the files that some changes would overwrite without replacing them, such as ignored ones. */
  obstacles(changes: readonly TreeChange[]): Promise<string[]> {
    return new FolderFiles(this.#path, changes).obstacles(changes);
  }

  /** Rejects changes that do not fit on the disk. Writing them would fail halfway, and so could restoring the files that they replace. */
  async expectRoom({ git }: CheckpointStore, changes: readonly TreeChange[]): Promise<void> {
    const free = await freeBytes(this.#path);
    if (free > LIMITS.cloneBytes) return;
    const written = await objectHeaders(git, objectsAfter(changes));
    if (free >= written.reduce((sum, { size }) => sum + size, SPARE_BYTES)) return;
    throw new GatewayError("INVALID_STATE", "No space left on device for the files of the update, so it has changed nothing.");
  }

  /** Gives the clone a branch as its own `git fetch` would, so that the agent needs no network for it. */
  async fetch(store: CheckpointStore, { name, remote, commit }: Tip, head: string): Promise<void> {
    const { session, membership } = this.#call;
    const servers = await clonedServers(this.#path);
    const source = remote === undefined ? ownRemoteName(servers) : servers.find((server) => server.name === remote)?.name;
    await this.#options.git.sandboxes.reuse(membership.tenantId, session.record, async (place) => {
      const git = passiveGit(place);
      const signal = AbortSignal.timeout(LIMITS.checkpointTimeout);
      await copyAs("pack", { from: store.git, to: git, revisions: [commit, `^${head}`], signal });
      if (source !== undefined) await git.run(["update-ref", "--no-deref", `refs/remotes/${source}/${name}`, commit], { signal });
    });
  }

  /**
   * Calls the function that writes some changes, without the checkouts of the submodules that these remove. They would stay as nested
   * repositories, which cannot be committed. One with uncommitted changes stays.
   */
  async withoutRemovedSubmodules({ skipped }: Checkpoint, changes: readonly TreeChange[], write: () => Promise<void>): Promise<void> {
    const removed: string[] = [];
    try {
      for (const { path, before, after } of changes) {
        if (before?.mode !== SUBMODULE || after !== null || skipped.some((each) => each.path === path)) continue;
        if ((await statWorkspaceEntry(this.#path, `${path}/.git`)) === null) continue;
        await setCheckoutAside(this.#path, path);
        removed.push(path);
      }
      await write();
    } catch (error) {
      for (const path of removed) await useSpareCheckout(this.#path, path);
      throw error;
    }
    for (const path of removed) await removeFromWorkspace(this.#path, path, "folder", "none");
  }

  /** Replaces the state `before` by a checkpoint. If the gateway is killed meanwhile, the next one completes that. */
  async replace(before: Checkpoint, after: string, unrecorded: readonly string[]): Promise<void> {
    const { storage, logger, git } = this.#options;
    const { session, membership } = this.#call;
    // Hooks and signing can take minutes, in which a terminal or an editor may write.
    if ((await git.checkpoints.take(membership.tenantId, session))?.id !== before.id) {
      throw new GatewayError("CONFLICT", "Files have changed during the update, so it has changed nothing. Try again.");
    }
    const rewinder = new RepositoryRewinder({ storage, logger, checkpoints: git.checkpoints });
    const failure = await rewinder.replace(membership.tenantId, session, after, unrecorded);
    if (failure === null) return;
    const isRestored = (await rewinder.replace(membership.tenantId, session, before.id, unrecorded).catch(String)) === null;
    const warning = isRestored ? "" : "Files of the session may be missing or incomplete, so check its changes before you commit them. ";
    throw new GatewayError("INVALID_STATE", safeMessage(warning + failure));
  }

  /**
   * Lets git continue or abort an operation that a program has begun.
   *
   * @returns the error to throw unless git has stopped at further conflicts; null if it has succeeded
   */
  async endByGit(
    { view, conflicts }: Unfinished,
    request: NewBranchUpdate,
    user: Author & { isOwn: boolean },
  ): Promise<GatewayError | null> {
    const { git } = this.#options;
    const { session, membership } = this.#call;
    if (!(await mayRunHooks(this.#options, membership.tenantId, session.record.agentType))) {
      throw actionError(`Without a sandbox, the gateway runs no git for this agent. End the ${view.kind} in a terminal, or rewind.`);
    }
    const settings = [...(request.skipHooks ? NO_HOOKS : []), ...(request.skipSigning ? [["commit.gpgsign", "false"]] : [])];
    const args = [...settings.flatMap((setting) => ["-c", setting.join("=")]), view.kind, `--${request.action}`];
    const ending = git.sandboxes.useForHooks(membership.tenantId, session.record, async (place) => {
      const own = hookGit(place, user.isOwn).with({ ...authorVariables(user), GIT_EDITOR: "true" });
      const [signal, output] = [AbortSignal.timeout(LIMITS.commitTimeout), new HookOutput(place.reports)];
      try {
        const input = request.action === "continue" ? conflicts.map((path) => `${path}\0`).join("") : "";
        await own.bytes(["update-index", "-z", "--add", "--remove", "--stdin"], { input, signal });
        if ((await own.run(args, { signal, onLine: output.add })).exitCode === 0) return null;
      } catch (error) {
        if (!signal.aborted) throw error;
      }
      return output.rejection(`Git could not ${request.action} the ${view.kind}.`);
    });
    return ending.finally(() => session.workspace.filesPlaced(""));
  }
}
