import { join, resolve } from "node:path";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import type { NewPush } from "../../../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../../../core/modules/module.ts";
import { GatewayError, invalidField } from "../../../../core/request/gateway-error.ts";
import { reportStep } from "../../../../core/request/progress.ts";
import type { Layout } from "../../../../core/storage/data-folder/layout.ts";
import { isAncestor, isSessionCommit, resolveRevisions } from "../../../../sessions/changes/store-queries.ts";
import type { CheckpointStore } from "../../../../sessions/git/checkpoint-store.ts";
import type { Checkpoints } from "../../../../sessions/git/checkpoints.ts";
import { configVariables, Git, GitError, NO_HOOKS } from "../../../../sessions/git/git.ts";
import type { GitPlace, GitSandboxes } from "../../../../sessions/git/git-sandboxes.ts";
import type { SessionRuntime } from "../../../../sessions/runtime/session-runtime.ts";
import type { GitConventions, SessionConventions } from "../../deliveries/git-conventions.ts";
import type { GitAccess } from "../../remotes/git-access.ts";
import type { Remote } from "../../remotes/remote.ts";
import { type BranchSources, mayPushTo, ownBranchOf } from "../../remotes/session-branches.ts";
import { folderRemote, folderRemoteUrl } from "./folder-remote.ts";
import { pushLfsContent } from "./lfs-push.ts";
import { isRebasedIn } from "./rebased-commits.ts";
import { divergedBranch, type PushRemote, pushBranch, remoteBranches } from "./remote-branches.ts";
import { checkSubmodules } from "./submodule-check.ts";

/** Maximum duration of a push, in ms. */
const PUSH_MS = 3 * LIMITS.cloneTimeout;

export interface PusherOptions extends BranchSources, Pick<ModuleContext, "logger"> {
  readonly layout: Layout;
  readonly checkpoints: Pick<Checkpoints, "storeOf" | "take">;
  readonly gitAccess: Pick<GitAccess, "forGateway">;
  readonly sandboxes: Pick<GitSandboxes, "use">;
  readonly conventions: Pick<GitConventions, "of">;
}

export interface PushRequest extends Omit<NewPush, "pushBack"> {
  readonly session: SessionRuntime;
  readonly remote: Remote;
  /** For a session with `repository`: the branch to use if the session may push to it. */
  readonly preferred: string | null;
  /** For a folder: the URL and the branch, in place of the remote that its settings choose and the session's own branch. */
  readonly to?: { readonly url: string; readonly branch: string };
  /** Set if git in the session pushes. The gateway signs nothing for it. */
  readonly isOfProgram?: true;
  /** Branch that a pull request will be for. It must exist, and lack the commit. */
  readonly base?: string;
  readonly signal: AbortSignal;
}

export interface Pushed {
  /** The commit of the request, or its signed copy. */
  readonly commit: string;
  readonly branch: string;
  /** Commit of the branch before the push; undefined if it did not exist. */
  readonly previous: string | undefined;
}

/** A push that has reached its server. */
interface Attempt extends PushRequest {
  readonly store: CheckpointStore;
  readonly access: PushRemote;
  readonly branches: ReadonlyMap<string, string>;
  readonly conventions: SessionConventions | null;
}

/** Pushes commits from the stores of sessions. Run one push of a session at a time. */
export class Pusher {
  readonly #options: PusherOptions;

  constructor(options: PusherOptions) {
    this.#options = options;
  }

  /** @throws GatewayError NOT_FOUND, CONFLICT, INVALID_MESSAGE, INVALID_STATE; errors of the integration */
  async push(request: PushRequest): Promise<Pushed> {
    reportStep("Contacting the server");
    const limit = AbortSignal.timeout(PUSH_MS);
    const signal = AbortSignal.any([request.signal, limit]);
    try {
      const store = await this.#storeWith({ ...request, signal });
      const pushed = await this.#withRemote(request, store, async (access) => {
        const branches = await remoteBranches(access, signal);
        const { session, remote, skipHooks = false, skipSigning = false } = request;
        const conventions = await this.#options.conventions.of(remote.tenantId, session, { skipHooks, skipSigning });
        let { commit } = request;
        if (request.isOfProgram) await conventions?.checkSigned(commit, [...branches.values()]);
        else commit = (await conventions?.signWork(commit, [...branches.values()])) ?? commit;
        return { commit, ...(await this.#push({ ...request, commit, signal, store, access, branches, conventions })) };
      });
      await this.#track(request, pushed);
      return pushed;
    } catch (error) {
      if (limit.aborted) throw new GatewayError("INVALID_STATE", `Pushing took longer than ${PUSH_MS / 60_000} minutes.`);
      throw error instanceof GitError ? new GatewayError("INVALID_STATE", error.message) : error;
    }
  }

  /** Shows the agent what the server has. In the clone of a folder, `origin` may be another repository. Never rejects. */
  async #track({ session, remote: { tenantId, kind } }: PushRequest, { commit, branch, previous }: Pushed): Promise<void> {
    if (kind === "folder" || previous === commit || session.deletion !== null) return;
    const { sandboxes, logger } = this.#options;
    await sandboxes
      .use(tenantId, session.record, {}, (place) => updateTrackingBranch(place, branch, commit))
      .catch((error: unknown) =>
        logger.warn({ tenantId, sessionId: session.record.id, error }, "updating a remote-tracking branch failed"),
      );
  }

  /** Returns the session's store, once it has the commit. */
  async #storeWith({ session, remote: { tenantId }, commit, signal }: PushRequest): Promise<CheckpointStore> {
    const { checkpoints } = this.#options;
    const store = await checkpoints.storeOf(tenantId, session.record);
    if (await isSessionCommit(store, commit)) return store;
    // The commit may be newer than the last checkpoint.
    await checkpoints.take(tenantId, session, signal);
    if (await isSessionCommit(store, commit)) return store;
    throw new GatewayError("NOT_FOUND", `The session has no commit ${commit}.`, {
      details: [{ path: "/commit", message: "must be a commit of the session" }],
    });
  }

  async #withRemote({ remote, session, to }: PushRequest, store: CheckpointStore, work: (access: PushRemote) => Promise<Pushed>) {
    if (remote.kind === "folder") {
      const url = to?.url ?? (await folderRemoteUrl(remote.location, session.record.source?.ref ?? ""));
      return work(await folderRemote(remote.location, url, store.path));
    }
    return this.#options.gitAccess.forGateway(remote, ({ url, environment }) =>
      work({ url, git: store.git.with(environment), gitIn: (folder) => Git.outside(folder, environment) }),
    );
  }

  async #push(attempt: Attempt): Promise<Omit<Pushed, "commit">> {
    const { session, remote, preferred, base, branches } = attempt;
    const own = ownBranchOf(session.record);
    if (base === own) throw invalidField("/base", "must not be the branch of the session");
    if (base !== undefined) await checkBase(attempt, base);
    if (preferred !== null && ![own, base, session.record.repository?.ref].includes(preferred)) {
      const exists = branches.has(preferred);
      if (await mayPushTo(this.#options, remote.tenantId, session.record, { name: preferred, isNew: !exists })) {
        if (exists) return this.#update(attempt, preferred);
        if (await this.#create(attempt, preferred)) return { branch: preferred, previous: undefined };
      }
    }
    return this.#update(attempt, attempt.to?.branch ?? own);
  }

  /** Returns false if somebody else was faster, or the server does not permit the name. */
  async #create(attempt: Attempt, branch: string): Promise<boolean> {
    const { access, commit, signal, session } = attempt;
    await this.#prepare(attempt, branch);
    const isCreated = await pushBranch(access, { commit, branch, lease: "" }, signal).catch((error: unknown) => {
      if (error instanceof GitError) return false;
      throw error;
    });
    if (isCreated) await this.#options.branches.add(session.record.id, [branch]);
    return isCreated;
  }

  async #update(attempt: Attempt, branch: string): Promise<Omit<Pushed, "commit">> {
    const { access, commit, replaces, signal } = attempt;
    const previous = attempt.branches.get(branch);
    if (previous === commit) return { branch, previous };
    await this.#prepare(attempt, branch);
    const mayReplace = previous !== undefined && (replaces === previous || (await isRebasedIn(attempt.store, previous, commit)));
    const lease = mayReplace ? { lease: previous } : {};
    if (await pushBranch(access, { commit, branch, ...lease }, signal)) return { branch, previous };
    throw divergedBranch(branch, (await remoteBranches(access, signal)).get(branch));
  }

  /** Runs the user's hook, and makes sure that the server has what the commit refers to. */
  async #prepare({ access, store, commit, branches, session, remote, conventions, signal }: Attempt, branch: string): Promise<void> {
    await conventions?.checkPush({ url: access.url, branch, commit, previous: branches.get(branch) }, signal);
    reportStep("Pushing");
    const { layout } = this.#options;
    const folders = [resolve(layout.workspace(session.record.id)), ...(remote.kind === "folder" ? [remote.location] : [])];
    const scratch = resolve(layout.session(session.record.id), "lfs-push");
    if (remote.kind !== "folder") await checkSubmodules(access, { store, commit, branches, scratch, signal });
    return pushLfsContent(access, { store, mirror: remote.mirror, commit, branch, branches, folders, scratch, signal });
  }
}

/** Rejects a pull request that the host would reject, before its branch is pushed. */
async function checkBase({ store, branches, commit }: Attempt, base: string): Promise<void> {
  const tip = branches.get(base);
  if (tip === undefined) {
    const message = `The server has no branch ${base}. Push that branch first, or choose another base.`;
    throw invalidField("/base", "must be a branch at the server", message);
  }
  const [known] = await resolveRevisions(store.git, [`${tip}^{commit}`]);
  if (known === tip && (await isAncestor(store.git, commit, tip))) {
    throw new GatewayError("INVALID_STATE", `There is nothing to propose: ${base} contains the commit. Commit the changes first.`);
  }
}

/**
 * Moves `origin/BRANCH` in a workspace, as its own `git push` would. Does nothing if the workspace lacks the commit or its repository.
 *
 * @throws GitError
 */
async function updateTrackingBranch({ sandbox, workspace }: GitPlace, branch: string, commit: string): Promise<void> {
  const git = new Git(sandbox, workspace, { GIT_DIR: join(workspace, ".git"), GIT_ALLOW_PROTOCOL: "none", ...configVariables(NO_HOOKS) });
  const args = ["update-ref", "--no-deref", "-m", "update by push", `refs/remotes/origin/${branch}`, commit];
  await git.run(args, { signal: AbortSignal.timeout(LIMITS.checkpointTimeout) });
}
