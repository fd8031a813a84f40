import type { Checkout, GithubPullRequest, NewSessionPullRequest, SessionRepository } from "../../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { GitError } from "../../../sessions/git/git.ts";
import type { GitSandboxes } from "../../../sessions/git/git-sandboxes.ts";
import { readHead } from "../../../sessions/git/read-head.ts";
import type { SessionKey } from "../../../sessions/owners/owner-calls.ts";
import type { SessionRecord } from "../../../sessions/session-record.ts";
import type { Repository } from "../../repositories/origins/git-address.ts";
import type { Origin } from "../../repositories/origins/origin.ts";
import type { Remotes } from "../../repositories/origins/remotes.ts";
import { defaultBranchOf, isUsableBranch, type SessionBranches } from "../../repositories/origins/session-branches.ts";
import type { GithubIntegration } from "./github-integration.ts";
import { pullRequestOf } from "./github-views.ts";
import { push } from "./push.ts";

export interface GithubRepositoriesOptions {
  readonly github: Pick<GithubIntegration, "ask">;
  readonly branches: SessionBranches;
  readonly remotes: Pick<Remotes, "forGateway">;
  readonly sandboxes: Pick<GitSandboxes, "use">;
  readonly storage: Storage;
  readonly originOf: (tenantId: string, repository: SessionRepository) => Promise<Origin>;
  readonly recordOf: (tenantId: string, sessionId: string) => Promise<SessionRecord>;
}

/** A commit in the workspace of a session. */
interface PushSource extends SessionKey {
  readonly agentType: string;
  readonly repository: Repository;
  readonly commit: string;
  readonly signal: AbortSignal;
}

/** Pushes the work of sessions, and creates pull requests. */
export class GithubRepositories {
  readonly #options: GithubRepositoriesOptions;

  constructor(options: GithubRepositoriesOptions) {
    this.#options = options;
  }

  /** Returns the state of the repository in a workspace. @throws GatewayError NOT_FOUND */
  async checkout({ id, repository }: Readonly<SessionRecord>): Promise<Checkout> {
    if (repository === null) throw new GatewayError("NOT_FOUND", "The session began without a repository.");
    const { owner, name, ref } = repository;
    const head = await readHead(this.#options.storage.layout.workspace(id));
    const [branch, commit] = [head?.branch ?? null, head?.commit ?? null];
    return { owner, name, ref, ...(branch === null ? {} : { branch }), ...(commit === null ? {} : { commit }) };
  }

  /**
   * Pushes the latest commit of a workspace, and creates a pull request for it. The commit goes to the branch that is checked out if that
   * is new at GitHub or the session has created it, and otherwise to the branch that is named after the session.
   *
   * @throws GatewayError INVALID_STATE if there is nothing to push; errors of GitHub
   */
  async createPullRequest(
    tenantId: string,
    session: Readonly<SessionRecord>,
    { base: wanted, ...about }: NewSessionPullRequest,
    signal: AbortSignal,
  ): Promise<GithubPullRequest> {
    const { owner, name, ref, branch, commit } = await this.checkout(session);
    if (session.archived) throw new GatewayError("INVALID_STATE", "The session is archived.");
    if (commit === undefined)
      throw new GatewayError("INVALID_STATE", "The workspace has no commit yet. Ask the agent to commit its changes.");
    const base = wanted ?? ref;
    let head = defaultBranchOf(session.id);
    if (base === head) throw invalidField("/base", "must not be the branch of the session");
    const source = { tenantId, sessionId: session.id, agentType: session.agentType, repository: { owner, name }, commit, signal };
    const isCandidate = branch !== undefined && branch !== ref && branch !== base && isUsableBranch(branch);
    if (isCandidate && (await this.#push(source, branch, !(await this.#isOwnBranch(source, branch))))) {
      head = branch;
      await this.#options.branches.add(session.id, [branch]);
    } else await this.#push(source, head, false);
    const { github } = this.#options;
    return pullRequestOf(
      await github.ask(tenantId, (octokit) =>
        octokit.request("POST /repos/{owner}/{repo}/pulls", { owner, repo: name, head, base, ...about }),
      ),
    );
  }

  /** Whether a session has created a branch. The first branch of an empty repository becomes its default, and belongs to everybody. */
  async #isOwnBranch({ tenantId, sessionId, repository: { owner, name } }: PushSource, branch: string): Promise<boolean> {
    const { github, branches } = this.#options;
    if (!(await branches.has(sessionId, branch))) return false;
    return (
      (await github.ask(tenantId, (octokit) => octokit.request("GET /repos/{owner}/{repo}", { owner, repo: name }))).default_branch !==
      branch
    );
  }

  /** Pushes through the proxy. See `push`. */
  async #push({ tenantId, sessionId, repository, commit, signal }: PushSource, branch: string, onlyNew: boolean): Promise<boolean> {
    const { remotes, originOf, sandboxes, recordOf } = this.#options;
    const origin = await originOf(tenantId, { ...repository, ref: branch, state: "ready" });
    const record = await recordOf(tenantId, sessionId);
    try {
      return await remotes.forGateway(origin, ({ url, environment, gitProxy }) =>
        sandboxes.use(tenantId, record, { gitProxy }, (place) => push(place, { url, environment, commit, branch, onlyNew, signal })),
      );
    } catch (error) {
      if (error instanceof GitError) throw new GatewayError("INVALID_STATE", error.message);
      throw error;
    }
  }
}
