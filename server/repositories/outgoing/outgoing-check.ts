import { writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import type { Checkpoints } from "../../sessions/git/checkpoints.ts";
import { Git } from "../../sessions/git/git.ts";
import type { GitSandboxes } from "../../sessions/git/git-sandboxes.ts";
import { existingMirror } from "../../sessions/git/session-base.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { workspaceOf } from "../../sessions/session-record.ts";
import { nullIfGitFails, nullIfUnusable } from "../failures.ts";
import { withTemporaryRepository } from "../git-commands.ts";
import type { Mirrors } from "../remotes/mirrors.ts";
import type { PushBody } from "../remotes/proxy/push-body.ts";
import type { RefUpdate } from "../remotes/proxy/ref-updates.ts";
import { expectFiltered, type FilterServices } from "./filters.ts";
import { filesBeyondBase, filesOfCommits, filesOfTree, type OutgoingWork } from "./outgoing-work.ts";
import { expectNoSubmoduleEdits, expectPublishedSubmodules, type SubmoduleOptions } from "./submodules.ts";

export interface OutgoingCheckOptions extends SubmoduleOptions, FilterServices {
  readonly mirrors: Pick<Mirrors, "refresh">;
  readonly checkpoints: Pick<Checkpoints, "storeOf" | "current" | "between">;
  readonly sandboxes: Pick<GitSandboxes, "use" | "workspaces">;
}

/** A commit, with all of its history that the repository lacks. */
interface OutgoingCommit {
  readonly commit: string;
  /** Commits that the destination has. Those of the mirror count too, unless `isForBase` is set. */
  readonly known?: readonly string[];
  /** Whether the commit goes into a base, for which the commits of other branches are new too. */
  readonly isForBase?: boolean;
}

/** A tree that has no commit yet, and the commits or trees that it is made from. */
interface OutgoingTree {
  readonly tree: string;
  readonly parents: readonly string[];
}

export type OutgoingRequest = (OutgoingCommit | OutgoingTree) & {
  /** Whether it is meant to leave out uncommitted work, or the caller has passed its checkpoint to `expectNoSubmoduleEdits`. */
  readonly ignoresWorkspace?: boolean;
  /** Replaces git on the session's store. */
  readonly git?: Git;
  readonly signal?: AbortSignal;
};

/**
 * The check that all work passes before it is committed or leaves its session: the result is what the user's own git would have
 * produced, or the gateway stops. Commits, updates, deliveries, pushes and landings call it.
 *
 * To add a rule, write a function of `OutgoingWork` in this folder, and call it in `#applyRules`. It throws a `GatewayError` with the
 * code INVALID_STATE that names the file and the reason. It should run no git command unless `files` concern it. The services that it
 * needs go into the options.
 */
export class OutgoingCheck {
  readonly #options: OutgoingCheckOptions;

  constructor(options: OutgoingCheckOptions) {
    this.#options = options;
  }

  /** @throws GatewayError INVALID_STATE; GitError */
  async check(tenantId: string, session: SessionRuntime, request: OutgoingRequest): Promise<void> {
    const { signal = AbortSignal.timeout(LIMITS.cloneTimeout) } = request;
    if (!request.ignoresWorkspace) await this.#checkWorkspace(tenantId, session, signal);
    const git = request.git ?? (await this.#options.checkpoints.storeOf(tenantId, session.record)).git;
    const work = { tenantId, session, git, signal };
    if ("tree" in request)
      return this.#applyRules({ ...work, tip: request.tree, ...(await filesOfTree(git, request.tree, request.parents)) });
    const filesOf = request.isForBase ? filesBeyondBase : filesOfCommits;
    const checkBeyond = async (known: readonly string[]) =>
      this.#applyRules({ ...work, tip: request.commit, ...(await filesOf(git, request.commit, known, signal)) });
    const known = await this.#knownCommits(tenantId, session, request);
    await checkBeyond(known).catch(async (error: unknown) => {
      // The agent may have merged commits of others that are newer than the mirror.
      if (!request.isForBase) await this.#refreshMirror(tenantId, session);
      const newer = await this.#knownCommits(tenantId, session, request);
      if (newer.join() === known.join()) throw error;
      await checkBeyond(newer);
    });
  }

  /** Checks what the programs of a session push to a server. It reads their pack, which need not come from the workspace. */
  async checkPush(tenantId: string, session: SessionRuntime, updates: readonly RefUpdate[], body: Pick<PushBody, "pack">): Promise<void> {
    const { checkpoints } = this.#options;
    const signal = AbortSignal.timeout(LIMITS.cloneTimeout);
    await this.#checkWorkspace(tenantId, session, signal);
    const known = updates.flatMap(({ previous, isCreation }) => (isCreation ? [] : previous));
    const checkPack = async (git: Git, folder: string) => {
      const store = await checkpoints.storeOf(tenantId, session.record);
      await writeFile(join(folder, "objects/info/alternates"), `${JSON.stringify(resolve(store.path, "objects"))}\n`);
      await git.bytes(["index-pack", "--stdin", "--fix-thin"], { input: await body.pack(), signal });
      for (const { commit } of updates) await this.check(tenantId, session, { commit, known, git, signal, ignoresWorkspace: true });
    };
    if ((await withTemporaryRepository(checkPack).catch(nullIfGitFails)) !== null) return;
    // The pack leaves out what the server has, and the store may lack that.
    await this.#refreshMirror(tenantId, session);
    await checkpoints.current(tenantId, session, signal);
    await withTemporaryRepository(checkPack);
  }

  async #applyRules(work: OutgoingWork): Promise<void> {
    await expectFiltered(this.#options, work);
    await expectPublishedSubmodules(this.#options, work);
  }

  /** Does nothing if the repository is unreachable. */
  async #refreshMirror(tenantId: string, { record }: SessionRuntime): Promise<void> {
    const remote = await this.#options.remotes.ofSession(tenantId, record).catch(nullIfUnusable);
    if (remote !== null) await this.#options.mirrors.refresh(remote).catch(nullIfUnusable);
  }

  /** Takes a checkpoint only if the workspace has submodules. The files of a reduced one are in its checkpoint. */
  async #checkWorkspace(tenantId: string, session: SessionRuntime, signal: AbortSignal): Promise<void> {
    const { layout, checkpoints, sandboxes } = this.#options;
    const isReduced = (await sandboxes.workspaces.checkpointOf(session.record.id)) !== null;
    if (!isReduced && (await statWorkspaceEntry(workspaceOf(layout, session.record), ".gitmodules")) === null) return;
    expectNoSubmoduleEdits((await checkpoints.current(tenantId, session, signal))?.skipped ?? []);
  }

  async #knownCommits(tenantId: string, { record }: SessionRuntime, { known = [], isForBase }: OutgoingCommit): Promise<string[]> {
    const mirror = isForBase ? null : await existingMirror(this.#options.layout, tenantId, record);
    const tips = mirror === null ? "" : await Git.outside(mirror, { GIT_DIR: mirror }).text(["rev-parse", "--all"]);
    return [...known, ...tips.split("\n")].filter((commit) => commit !== "");
  }
}
