import { randomUUID } from "node:crypto";
import { access, mkdir, readdir, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { type BulkheadPolicy, bulkhead } from "cockatiel";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { LIVE_SESSION_STATUS } from "../../../generated/gateway/state-machines.ts";
import type {
  Checkout,
  GithubPullRequest,
  NewSessionPullRequest,
  RepositoryReference,
  SessionRepository,
} from "../../../generated/gateway/types.ts";
import { AgentError, type AgentProvisions } from "../../agents/runtime/agent-runtime.ts";
import { whenNotHeld } from "../../foundation/work-guard.ts";
import { GatewayError } from "../../request/gateway-error.ts";
import type { StartingSession } from "../../sessions/agent/provisions.ts";
import type { SessionKey } from "../../sessions/owners/owner-calls.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import type { SessionRepositories } from "../../sessions/session-repositories.ts";
import type { Storage } from "../../storage/storage.ts";
import { nullIfMissing } from "../../workspace/workspace-path.ts";
import { readHead } from "./checkout.ts";
import { clone } from "./clone.ts";
import { cloneUrl, gitEnvironment, gitHostOf } from "./git-address.ts";
import type { GitProxy } from "./git-proxy.ts";
import type { GithubIntegration } from "./github-integration.ts";
import { pullRequestOf } from "./github-views.ts";
import { push } from "./push.ts";
import { GitError } from "./run-git.ts";

export interface GithubRepositoriesOptions {
  readonly github: Pick<GithubIntegration, "ask" | "access">;
  readonly proxy: GitProxy;
  readonly storage: Storage;
  /** Returns the record of a session. @throws GatewayError SESSION_NOT_FOUND */
  readonly recordOf: (tenantId: string, sessionId: string) => Promise<SessionRecord>;
  /** Stores the state of a session's repository, and tells the tenant. */
  readonly changed: (tenantId: string, sessionId: string, repository: SessionRepository) => Promise<void>;
  /** Calls `continueClone` on the gateway that owns a session. Absent if the gateway is alone. */
  readonly continueOnOwner?: (session: SessionKey) => Promise<unknown>;
  readonly warn: (tenantId: string, sessionId: string, message: string, error: unknown) => void;
}

interface RunningClone {
  readonly stop: AbortController;
  /** Resolves with the reason if cloning has failed, else with null. */
  readonly done: Promise<string | null>;
}

/** Maximum number of clones of a tenant that run at a time. */
const CLONES_AT_ONCE = 4;
/** Steps of the progress that people see, in percent. */
const STEP = 5;
/** Beginning of the names of folders with incomplete clones, beside the workspace. */
const INCOMPLETE = "clone-";
const CANCELLED = "Cloning the repository was cancelled.";

/** Clones the repositories of sessions, and gives their agents access to them. */
export class GithubRepositories implements SessionRepositories {
  readonly #options: GithubRepositoriesOptions;
  readonly #running = new Map<string, RunningClone>();
  /** By tenant, so that a slow server delays nobody else. */
  readonly #queues = new Map<string, BulkheadPolicy>();
  #isClosing = false;

  constructor(options: GithubRepositoriesOptions) {
    this.#options = options;
  }

  async find(tenantId: string, { owner, name, ref }: RepositoryReference): Promise<SessionRepository> {
    const { github } = this.#options;
    const found = await github.ask(tenantId, (octokit) => octokit.rest.repos.get({ owner, repo: name })).catch(inField("/repository"));
    // A repository that was renamed is found under its old name, too.
    const repository = { owner: found.owner.login, name: found.name };
    if (ref !== undefined && ref !== found.default_branch) await this.#checkRef(tenantId, repository.owner, repository.name, ref);
    return { ...repository, ref: ref ?? found.default_branch, state: "cloning" };
  }

  begin(tenantId: string, sessionId: string): void {
    void this.#clone(tenantId, sessionId);
  }

  async end(sessionId: string): Promise<void> {
    this.#options.proxy.end(sessionId);
    const running = this.#running.get(sessionId);
    running?.stop.abort();
    await running?.done;
  }

  /** Whether the repository of a session is being cloned, or waits for that. */
  isCloning(sessionId: string): boolean {
    return this.#running.has(sessionId);
  }

  /** Clones the repository of a session of this gateway, if that has begun and not ended. */
  continueClone(tenantId: string, { id, repository }: Readonly<SessionRecord>): void {
    if (repository?.state === "cloning") this.begin(tenantId, id);
  }

  /** Continues the clones that an earlier process has begun, and the access of agents that have outlived it. Never rejects. */
  async resume(tenantId: string): Promise<void> {
    const { proxy, storage, continueOnOwner, warn } = this.#options;
    const sql = `
      SELECT id, repository FROM sessions
      WHERE repository ->> 'state' = 'cloning' OR (repository IS NOT NULL AND status IN (SELECT value FROM json_each(?)))`;
    try {
      const live = JSON.stringify([...LIVE_SESSION_STATUS]);
      const rows = await storage.query<{ id: string; repository: string }>({ kind: "registry", tenantId }, sql, [live]);
      for (const { id, repository } of rows) {
        const { state, ...name } = JSON.parse(repository) as SessionRepository;
        if (continueOnOwner !== undefined) {
          // In a cluster, no agent outlives its gateway.
          if (state !== "cloning") continue;
          continueOnOwner({ tenantId, sessionId: id }).catch((error: unknown) => warn(tenantId, id, "continuing a clone failed", error));
        } else if (state === "cloning") this.begin(tenantId, id);
        else await proxy.open(tenantId, id, name);
      }
    } catch (error) {
      warn(tenantId, "", "continuing with repositories failed", error);
    }
  }

  /** Gives an agent that starts access to the repository of its session, once that is in the workspace. */
  async provide({ tenantId, session, filesPlaced, signal }: StartingSession): Promise<Partial<AgentProvisions>> {
    const { github, proxy } = this.#options;
    if (session.repository === null) return {};
    if (session.repository.state !== "ready") {
      const failure = await Promise.race([this.#clone(tenantId, session.id), aborted(signal)]);
      if (failure !== null) throw unavailable(failure);
      await filesPlaced("");
    }
    try {
      const { url, key } = await proxy.open(tenantId, session.id, session.repository);
      return { environment: gitEnvironment(url, gitHostOf(await github.access(tenantId)), session.repository), secrets: [key] };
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
   * Pushes the latest commit of a workspace, and creates a pull request for it.
   *
   * @throws GatewayError INVALID_STATE if there is nothing to push; errors of GitHub
   */
  async createPullRequest(
    tenantId: string,
    session: Readonly<SessionRecord>,
    { base: wanted, ...about }: NewSessionPullRequest,
    signal: AbortSignal,
  ): Promise<GithubPullRequest> {
    const { github, proxy, storage } = this.#options;
    const { owner, name, ref, branch, commit } = await this.checkout(session);
    if (session.archived) throw new GatewayError("INVALID_STATE", "The session is archived.");
    if (commit === undefined)
      throw new GatewayError("INVALID_STATE", "The workspace has no commit yet. Ask the agent to commit its changes.");
    const base = wanted ?? ref;
    // Never push to the branch that the session began with: others work on it, too.
    const isShared = branch === undefined || branch === ref || branch === base;
    const head = isShared ? `diminuendo/${session.id.slice(0, 8)}` : branch;
    const host = gitHostOf(await github.access(tenantId));
    const { url: proxyUrl } = await proxy.open(tenantId, session.id, { owner, name });
    try {
      await push({
        workspace: storage.layout.workspace(session.id),
        temporary: storage.layout.session(session.id),
        url: cloneUrl(host, { owner, name }),
        environment: gitEnvironment(proxyUrl, host, { owner, name }),
        commit,
        branch: head,
        signal,
      });
    } catch (error) {
      if (error instanceof GitError) throw new GatewayError("INVALID_STATE", error.message);
      if (error instanceof GatewayError) throw new GatewayError(error.code, error.message.replaceAll(proxyUrl, host));
      throw error;
    }
    return pullRequestOf(await github.ask(tenantId, (octokit) => octokit.rest.pulls.create({ owner, repo: name, head, base, ...about })));
  }

  /** Stops all clones. They continue after the next start. */
  async close(): Promise<void> {
    this.#isClosing = true;
    await Promise.all([...this.#running.keys()].map((sessionId) => this.end(sessionId)));
    await this.#options.proxy.close();
  }

  async #checkRef(tenantId: string, owner: string, repo: string, ref: string): Promise<void> {
    const matching = (kind: string) =>
      this.#options.github.ask(tenantId, (octokit) => octokit.rest.git.listMatchingRefs({ owner, repo, ref: `${kind}/${ref}` }));
    for (const kind of ["heads", "tags"]) {
      if ((await matching(kind)).some((found) => found.ref === `refs/${kind}/${ref}`)) return;
    }
    throw new GatewayError("NOT_FOUND", `${owner}/${repo} has no branch or tag ${ref}.`, {
      details: [{ path: "/repository/ref", message: "must be a branch or tag of the repository" }],
    });
  }

  /** Clones the repository of a session, unless that is running already. Never rejects. */
  #clone(tenantId: string, sessionId: string): Promise<string | null> {
    const running = this.#running.get(sessionId);
    if (running !== undefined) return running.done;
    if (this.#isClosing) return Promise.resolve(CANCELLED);
    const stop = new AbortController();
    const done = this.#queueOf(tenantId)
      .execute(({ signal }) => this.#cloneAndTell(tenantId, sessionId, signal), stop.signal)
      // Only a clone that was stopped while it waited.
      .catch(() => CANCELLED)
      .finally(() => this.#running.delete(sessionId));
    this.#running.set(sessionId, { stop, done });
    return done;
  }

  #queueOf(tenantId: string): BulkheadPolicy {
    const queue = this.#queues.get(tenantId) ?? bulkhead(CLONES_AT_ONCE, Number.POSITIVE_INFINITY);
    this.#queues.set(tenantId, queue);
    return queue;
  }

  async #cloneAndTell(tenantId: string, sessionId: string, signal: AbortSignal): Promise<string | null> {
    const { recordOf, changed, warn } = this.#options;
    try {
      const { repository, createdBy } = await recordOf(tenantId, sessionId);
      if (repository === null) return null;
      const { owner, name, ref } = repository;
      const cloning = { owner, name, ref, state: "cloning" } as const;
      if (repository.state !== "cloning") await changed(tenantId, sessionId, cloning);
      let shown = 0;
      const onProgress = (progress: number) => {
        if (progress < shown + STEP) return;
        shown = progress;
        changed(tenantId, sessionId, { ...cloning, progress }).catch((error: unknown) => {
          if (!signal.aborted) warn(tenantId, sessionId, "reporting the progress of a clone failed", error);
        });
      };
      const failure = await this.#cloneInto(tenantId, sessionId, cloning, createdBy, signal, onProgress).then(() => null, reasonOf);
      // A session that is deleted has no state, and one that the gateway interrupts continues after its restart.
      if (signal.aborted) return CANCELLED;
      await changed(tenantId, sessionId, {
        owner,
        name,
        ref,
        ...(failure === null ? { state: "ready" } : { state: "failed", message: failure }),
      });
      return failure;
    } catch (error) {
      warn(tenantId, sessionId, "cloning a repository failed", error);
      return "The repository could not be cloned. The gateway's log has the reason.";
    }
  }

  async #cloneInto(
    tenantId: string,
    sessionId: string,
    repository: SessionRepository,
    createdBy: string,
    signal: AbortSignal,
    onProgress: (percent: number) => void,
  ): Promise<void> {
    const { github, proxy, storage } = this.#options;
    const session = storage.layout.session(sessionId);
    const workspace = storage.layout.workspace(sessionId);
    await mkdir(workspace, { recursive: true });
    await removeIncomplete(session);
    if (await exists(join(workspace, ".git"))) return;
    const host = gitHostOf(await github.access(tenantId));
    const { url: proxyUrl } = await proxy.open(tenantId, sessionId, repository);
    const folder = join(session, `${INCOMPLETE}${randomUUID()}`);
    try {
      await clone({
        url: cloneUrl(host, repository),
        environment: gitEnvironment(proxyUrl, host, repository),
        ref: repository.ref,
        author: await this.#authorOf(tenantId, createdBy),
        folder,
        maxBytes: LIMITS.cloneBytes,
        timeoutMs: LIMITS.cloneTimeout,
        signal,
        onProgress,
      });
      await place(folder, workspace);
    } catch (error) {
      if (error instanceof GitError) throw new GitError(error.message.replaceAll(proxyUrl, host));
      throw error;
    } finally {
      await removeIncomplete(session);
    }
  }

  /** Returns the address by which the commits of a session name its creator. */
  async #authorOf(tenantId: string, userId: string): Promise<string> {
    const sql = "SELECT email FROM members WHERE user_id = ?";
    const [member] = await this.#options.storage.query<{ email: string | null }>({ kind: "registry", tenantId }, sql, [userId]);
    return member?.email || userId;
  }
}

/** Moves a complete clone to the workspace at once, so that a gateway that is killed leaves no part of it there. */
async function place(folder: string, workspace: string): Promise<void> {
  await whenNotHeld();
  try {
    await rename(folder, workspace);
  } catch (error) {
    if (!["ENOTEMPTY", "EEXIST"].includes((error as NodeJS.ErrnoException).code ?? "")) throw error;
    // A fork has its files already. Against the clone, they are changes that are not committed.
    await rename(join(folder, ".git"), join(workspace, ".git"));
  }
}

async function removeIncomplete(session: string): Promise<void> {
  const names = ((await readdir(session).catch(nullIfMissing)) ?? []).filter((name) => name.startsWith(INCOMPLETE));
  await Promise.all(names.map((name) => rm(join(session, name), { recursive: true, force: true, maxRetries: 5 })));
}

async function exists(path: string): Promise<boolean> {
  return (await access(path).catch(nullIfMissing)) !== null;
}

/** Returns the reason of a failure that people may see. @throws any other error */
function reasonOf(error: unknown): string {
  if (error instanceof GitError || error instanceof GatewayError) return error.message;
  throw error;
}

function unavailable(message: string): AgentError {
  return new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
}

function aborted(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const stop = () => reject(unavailable("The agent did not start in time: its repository is still being cloned."));
    if (signal.aborted) stop();
    else signal.addEventListener("abort", stop, { once: true });
  });
}

/** Returns a handler that names the field of the request in a `NOT_FOUND`. */
function inField(path: string): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof GatewayError) || error.code !== "NOT_FOUND") throw error;
    const details = [{ path, message: "must be a repository that the token has access to" }];
    throw new GatewayError("NOT_FOUND", "GitHub has no such repository, or the tenant's token has no access to it.", { details });
  };
}
