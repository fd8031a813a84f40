import { LIVE_SESSION_STATUS } from "../../../../generated/gateway/state-machines.ts";
import type {
  Checkout,
  GithubPullRequest,
  NewSessionPullRequest,
  RepositoryReference,
  SessionRepository,
} from "../../../../generated/gateway/types.ts";
import { untilAborted } from "../../../../packages/async/timeout.ts";
import { AgentError, type AgentProvisions } from "../../../agents/runtime/agent-runtime.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import type { StartingSession } from "../../../sessions/agent/provisions.ts";
import { GitError } from "../../../sessions/git/git.ts";
import { readHead } from "../../../sessions/git/read-head.ts";
import type { SessionKey } from "../../../sessions/owners/owner-calls.ts";
import type { SessionRecord } from "../../../sessions/session-record.ts";
import type { SessionRepositories } from "../../../sessions/session-repositories.ts";
import { sessionsUsingRepository } from "../../../sessions/session-store.ts";
import type { Repository } from "../../repositories/origins/git-address.ts";
import { defaultBranchOf, isUsableBranch, type SessionBranches } from "../../repositories/origins/session-branches.ts";
import type { GithubIntegration } from "./github-integration.ts";
import { pullRequestOf } from "./github-views.ts";
import { push } from "./push.ts";
import { RepositoryClones, type RepositoryClonesOptions } from "./repository-clones.ts";

export interface GithubRepositoriesOptions extends RepositoryClonesOptions {
  readonly github: Pick<GithubIntegration, "ask" | "access">;
  readonly branches: SessionBranches;
  /** Calls `continueClone` on the gateway that owns a session. Absent if the gateway is alone. */
  readonly continueOnOwner?: (session: SessionKey) => Promise<unknown>;
}

/** A commit in the workspace of a session. */
interface PushSource extends SessionKey {
  readonly agentType: string;
  readonly repository: Repository;
  readonly commit: string;
  readonly signal: AbortSignal;
}

/** Clones the repositories of sessions, and gives their agents access to them. */
export class GithubRepositories implements SessionRepositories {
  readonly #options: GithubRepositoriesOptions;
  readonly #clones: RepositoryClones;

  constructor(options: GithubRepositoriesOptions) {
    this.#options = options;
    this.#clones = new RepositoryClones(options);
  }

  async find(tenantId: string, { owner, name, ref }: RepositoryReference): Promise<SessionRepository> {
    const { github } = this.#options;
    const found = await github
      .ask(tenantId, (octokit) => octokit.request("GET /repos/{owner}/{repo}", { owner, repo: name }))
      .catch(inField("/repository"));
    // A repository that was renamed is found under its old name, too.
    const repository = { owner: found.owner.login, name: found.name };
    if (ref !== undefined && ref !== found.default_branch) await this.#checkRef(tenantId, repository.owner, repository.name, ref);
    return { ...repository, ref: ref ?? found.default_branch, state: "cloning" };
  }

  begin(tenantId: string, sessionId: string): void {
    void this.#clones.run(tenantId, sessionId);
  }

  end(sessionId: string): Promise<void> {
    return this.#clones.end(sessionId);
  }

  /** Whether the repository of a session is being cloned, or waits for that. */
  isCloning(sessionId: string): boolean {
    return this.#clones.has(sessionId);
  }

  /** Clones the repository of a session of this gateway, if that has begun and not ended. */
  continueClone(tenantId: string, { id, repository }: Readonly<SessionRecord>): void {
    if (repository?.state === "cloning") this.begin(tenantId, id);
  }

  /** Continues the clones that an earlier process has begun, and the access of agents that have outlived it. Never rejects. */
  async resume(tenantId: string): Promise<void> {
    const { remotes, originOf, storage, continueOnOwner, log } = this.#options;
    try {
      for (const { id, repository } of await sessionsUsingRepository(storage, tenantId, LIVE_SESSION_STATUS)) {
        if (repository.state !== "cloning") {
          if (remotes.serves(tenantId, id)) await remotes.forSession(await originOf(tenantId, repository), id, null);
        } else if (continueOnOwner === undefined) this.begin(tenantId, id);
        else
          continueOnOwner({ tenantId, sessionId: id }).catch((error: unknown) =>
            log.warn({ tenantId, sessionId: id, error }, "continuing a clone failed"),
          );
      }
    } catch (error) {
      log.warn({ tenantId, error }, "continuing with repositories failed");
    }
  }

  /** Gives an agent that starts access to the repository of its session, once that is in the workspace. */
  async provide({ tenantId, session, filesPlaced, signal }: StartingSession): Promise<Partial<AgentProvisions>> {
    const { remotes, originOf } = this.#options;
    if (session.repository === null) return {};
    if (session.repository.state !== "ready") {
      const late = () => unavailable("The agent did not start in time: its repository is still being cloned.");
      const failure = await untilAborted(this.#clones.run(tenantId, session.id), signal, late);
      if (failure !== null) throw unavailable(failure);
      await filesPlaced("");
    }
    try {
      const { url: _, ...provisions } = await remotes.forSession(await originOf(tenantId, session.repository), session.id, null);
      return provisions;
    } catch (error) {
      // Agents can work on without GitHub.
      if (error instanceof GatewayError) return {};
      throw error;
    }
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

  /** Stops all clones. They continue after the next start. */
  async close(): Promise<void> {
    await this.#clones.close();
    await this.#options.remotes.close();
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

  async #checkRef(tenantId: string, owner: string, repo: string, ref: string): Promise<void> {
    const matching = (kind: string) =>
      this.#options.github.ask(tenantId, (octokit) =>
        octokit.request("GET /repos/{owner}/{repo}/git/matching-refs/{ref}", { owner, repo, ref: `${kind}/${ref}` }),
      );
    for (const kind of ["heads", "tags"]) {
      if ((await matching(kind)).some((found) => found.ref === `refs/${kind}/${ref}`)) return;
    }
    throw new GatewayError("NOT_FOUND", `${owner}/${repo} has no branch or tag ${ref}.`, {
      details: [{ path: "/repository/ref", message: "must be a branch or tag of the repository" }],
    });
  }
}

function unavailable(message: string): AgentError {
  return new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
}

/** Returns a handler that names the field of the request in a `NOT_FOUND`. */
function inField(path: string): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof GatewayError) || error.code !== "NOT_FOUND") throw error;
    const details = [{ path, message: "must be a repository that the token has access to" }];
    throw new GatewayError("NOT_FOUND", "GitHub has no such repository, or the tenant's token has no access to it.", { details });
  };
}
