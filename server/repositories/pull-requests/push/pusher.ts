import { resolve } from "node:path";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { NewPush } from "../../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { reportStep } from "../../../core/request/progress.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { CheckpointStore } from "../../../sessions/git/checkpoint-store.ts";
import type { Checkpoints } from "../../../sessions/git/checkpoints.ts";
import { Git, GitError } from "../../../sessions/git/git.ts";
import type { GitPlace, GitSandboxes } from "../../../sessions/git/git-sandboxes.ts";
import { isReservedFor } from "../../../sessions/git/session-branch.ts";
import { isAncestor, isSessionCommit, resolveRevisions } from "../../../sessions/git/store-queries.ts";
import type { SessionRuntime } from "../../../sessions/runtime/session-runtime.ts";
import type { GitConventions, SessionConventions } from "../../deliveries/git-conventions.ts";
import { nullIfGitFails } from "../../failures.ts";
import { pushServer } from "../../folders/folder-servers.ts";
import { passiveGit } from "../../git-commands.ts";
import type { OutgoingCheck } from "../../outgoing/outgoing-check.ts";
import type { BranchNames } from "../../remotes/branch-names.ts";
import type { GitAccess } from "../../remotes/git-access.ts";
import type { Remote } from "../../remotes/remote.ts";
import { type BranchPlace, listRefs, type PlaceRefs, type SessionBranches } from "../../remotes/session-branches.ts";
import { folderRemote, pushedRef } from "./folder-push.ts";
import { pushLfsContent } from "./lfs-push.ts";
import { isRebasedIn } from "./rebased-commits.ts";
import { confirmPush, divergedBranch, type PushRemote, pushBranch, pushFailure } from "./remote-branches.ts";

/** Maximum duration of a push, in ms. */
const PUSH_MS = 3 * LIMITS.cloneTimeout;

export interface PusherOptions extends Pick<ModuleContext, "logger"> {
  readonly layout: Layout;
  readonly checkpoints: Pick<Checkpoints, "storeOf" | "take">;
  readonly branches: Pick<SessionBranches, "mayWrite" | "set">;
  readonly names: Pick<BranchNames, "follow" | "writable">;
  readonly gitAccess: Pick<GitAccess, "forGateway">;
  readonly sandboxes: Pick<GitSandboxes, "use">;
  readonly conventions: Pick<GitConventions, "of">;
  readonly outgoing: Pick<OutgoingCheck, "check">;
}

export interface PushRequest extends Omit<NewPush, "pushBack"> {
  readonly session: SessionRuntime;
  readonly remote: Remote;
  /** The branch to use in place of the session's own one, if the session may push to it. */
  readonly preferred: string | null;
  /** Replaces the session's own branch and, for a folder, the remote that its settings choose. */
  readonly to?: { readonly url: string; readonly branch: string };
  /** Set if git in the session pushes. The gateway signs nothing for it. */
  readonly isOfProgram?: true;
  /** Whether nobody waits for the answer. */
  readonly isUnattended?: boolean;
  /** Branch that a pull request will be for. It must exist, and lack the commit. */
  readonly base?: string;
  /** For a folder: the URL of the remote that has `base`, if the push goes to a fork of that. */
  readonly baseUrl?: string | undefined;
  /** Called before an existing branch gets another commit. A rejection prevents the push. */
  readonly beforeUpdate?: (branch: string, previous: string | undefined) => Promise<void>;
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
interface Attempt extends PushRequest, PlaceRefs, BranchPlace {
  readonly store: CheckpointStore;
  readonly access: PushRemote;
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
        const refs = await listRefs(access, signal);
        const { branches } = refs;
        const { session, remote, skipHooks = false, skipSigning = false } = request;
        const conventions = await this.#options.conventions.of(remote.tenantId, session, { skipHooks, skipSigning });
        let { commit } = request;
        await this.#options.outgoing.check(remote.tenantId, session, { commit, known: [...branches.values()], signal });
        if (request.isOfProgram) await conventions?.checkSigned(commit, [...branches.values()]);
        else commit = (await conventions?.signWork(commit, [...branches.values()])) ?? commit;
        const url = remote.kind === "folder" ? access.url : undefined;
        const { branch, previous } = await this.#push({ ...request, ...refs, url, commit, signal, store, access, conventions });
        if (previous !== commit) await confirmPush(access, commit, branch, signal);
        if (url !== undefined) await store.git.bytes(["update-ref", pushedRef(url), commit]).catch(nullIfGitFails);
        return { commit, branch, previous };
      });
      await this.#track(request, pushed);
      return pushed;
    } catch (error) {
      if (limit.aborted) throw new GatewayError("INVALID_STATE", `Pushing took longer than ${PUSH_MS / 60_000} minutes.`);
      throw error instanceof GitError ? pushFailure(error) : error;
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
      const url = to?.url ?? (await pushServer(remote.location, session.record)).pushUrl;
      return work(await folderRemote(remote, url, store.path));
    }
    return this.#options.gitAccess.forGateway(remote, ({ url, environment }) =>
      work({ url, git: store.git.with(environment), gitIn: (folder) => Git.outside(folder, environment) }),
    );
  }

  async #push(attempt: Attempt): Promise<Omit<Pushed, "commit">> {
    const { session, remote, preferred, base, to } = attempt;
    const own = await this.#options.names.follow(remote.tenantId, session);
    if (base === own) throw invalidField("/base", "must not be the branch of the session");
    if (base !== undefined) await checkBase(attempt, base);
    if (to !== undefined)
      return attempt.isOfProgram ? ((await this.#write(attempt, to.branch)) ?? taken(to.branch)) : this.#update(attempt, to.branch, false);
    const pushed =
      preferred !== null && ![own, base].includes(preferred) && attempt.branches.has(preferred)
        ? await this.#write(attempt, preferred)
        : null;
    return pushed ?? this.#writeOwn(attempt, own);
  }

  /** Tries again as long as others are faster to create the branch. */
  async #writeOwn(attempt: Attempt, stem: string): Promise<Omit<Pushed, "commit">> {
    const branch = await this.#options.names.writable(attempt.session, attempt, attempt, attempt.isUnattended, stem);
    const pushed = await this.#write(attempt, branch);
    if (pushed !== null) return pushed;
    const refs = await listRefs(attempt.access, attempt.signal);
    return refs.branches.has(branch) && !attempt.branches.has(branch) ? this.#writeOwn({ ...attempt, ...refs }, stem) : taken(branch);
  }

  /** Returns null if the session must not write the branch, also if somebody else has just created it. */
  async #write(attempt: Attempt, branch: string): Promise<Omit<Pushed, "commit"> | null> {
    const { session, commit } = attempt;
    const { branches } = this.#options;
    if (!(await branches.mayWrite(session.record, attempt, attempt, branch))) return null;
    const isNew = !attempt.branches.has(branch) && !isReservedFor(session.record.id, branch);
    if (isNew && !(await this.#create(attempt, branch))) return null;
    const pushed = isNew ? { branch, previous: undefined } : await this.#update(attempt, branch, true);
    await branches.set(session.record.id, attempt, branch, commit);
    return pushed;
  }

  /** Returns false if somebody else was faster. */
  async #create(attempt: Attempt, branch: string): Promise<boolean> {
    const { access, commit, signal } = attempt;
    await this.#prepare(attempt, branch);
    return pushBranch(access, { commit, branch, lease: "" }, signal).catch(async (error: unknown) => {
      if (error instanceof GitError && (await listRefs(access, signal)).branches.has(branch)) return false;
      throw error;
    });
  }

  /** @param isOwn whether the session has created the branch. The history of others is rewritten only with a confirmation */
  async #update(attempt: Attempt, branch: string, isOwn: boolean): Promise<Omit<Pushed, "commit">> {
    const { access, commit, replaces, signal } = attempt;
    const previous = attempt.branches.get(branch);
    if (previous === commit) return { branch, previous };
    await this.#prepare(attempt, branch);
    await attempt.beforeUpdate?.(branch, previous);
    const mayReplace = previous !== undefined && (replaces === previous || (isOwn && (await isRebasedIn(attempt.store, previous, commit))));
    const lease = mayReplace ? { lease: previous } : {};
    if (await pushBranch(access, { commit, branch, ...lease }, signal)) return { branch, previous };
    throw divergedBranch(branch, (await listRefs(access, signal)).branches.get(branch));
  }

  /** Runs the user's hook, and makes sure that the server has what the commit refers to. */
  async #prepare({ access, store, commit, branches, session, remote, conventions, signal }: Attempt, branch: string): Promise<void> {
    await conventions?.checkPush({ url: access.url, branch, commit, previous: branches.get(branch) }, signal);
    reportStep("Pushing");
    const { layout } = this.#options;
    const folders = [layout.workspace(session.record.id), ...(remote.kind === "folder" ? [remote.location] : [])];
    const scratch = resolve(layout.session(session.record.id), "lfs-push");
    return pushLfsContent(access, { store, mirror: remote.mirror, commit, branch, branches, folders, scratch, signal });
  }
}

function taken(branch: string): never {
  throw new GatewayError("CONFLICT", `Somebody else has just created the branch ${branch}. Try again.`);
}

/** Rejects a pull request that the host would reject, before its branch is pushed. */
async function checkBase({ store, branches, commit, access, baseUrl, signal }: Attempt, base: string): Promise<void> {
  const tip = (baseUrl === undefined ? branches : (await listRefs({ ...access, url: baseUrl }, signal)).branches).get(base);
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
async function updateTrackingBranch(place: GitPlace, branch: string, commit: string): Promise<void> {
  const args = ["update-ref", "--no-deref", "-m", "update by push", `refs/remotes/origin/${branch}`, commit];
  await passiveGit(place).run(args, { signal: AbortSignal.timeout(LIMITS.checkpointTimeout) });
}
