import { setTimeout as sleep } from "node:timers/promises";
import type { MergeStatus, SessionPullRequest } from "../../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { orElse } from "../../failures.ts";
import {
  type CodeHost,
  type HostedChecks,
  type HostedPullRequest,
  type HostedThread,
  MAX_PAGES,
  type MergeRequest,
  type PullRequestFields,
} from "../code-host.ts";
import { GithubChecks } from "./github-checks.ts";
import { type AskGithub, invalidRequest, type RepositoryPath, unconfirmed } from "./github-client.ts";
import { mutate, queryPullRequest } from "./github-graphql.ts";
import { MERGE_FIELDS, type MergeFields, toMergeStatus } from "./github-merge-status.ts";
import { allPages, PER_PAGE } from "./github-pages.ts";
import { firstLineComment, type ThreadState, toThreads } from "./github-threads.ts";
import { toPullRequest } from "./github-views.ts";
import { type RepositoryRequest, repositoryRequest } from "./repository-request.ts";

const METHODS = { merge: "merge", squash: "squash", rebase: "rebase", fastForward: "rebase" } as const;
/** Time for which a merge in the background is awaited, and the interval at which its result is read, in ms. */
const BACKGROUND_MERGE = { timeoutMs: 120_000, intervalMs: 1000 };
const THREAD_STATES = `reviewThreads(first: ${PER_PAGE}, after: $after) {
  pageInfo { hasNextPage endCursor } nodes { id isResolved viewerCanResolve comments(first: 1) { nodes { id } } } }`;

interface ThreadsAnswer {
  readonly reviewThreads: {
    readonly pageInfo: { readonly hasNextPage: boolean; readonly endCursor: string | null };
    readonly nodes: readonly ThreadState[];
  };
}

/** Pull requests at GitHub. Prefers the REST API, whose unchanged responses cost no quota. */
export class GithubHost implements CodeHost {
  readonly #ask: AskGithub;
  /** Like `#ask`, but a rejection does not count against the tenant's integration: tokens may lack the rights to read checks or merge. */
  readonly #askQuietly: AskGithub;
  readonly #request: RepositoryRequest;
  readonly #requestQuietly: RepositoryRequest;
  readonly #repository: RepositoryPath;
  readonly #checks: GithubChecks;
  readonly #networks: readonly string[];
  readonly #fork: RepositoryPath | undefined;
  #isFork: boolean | undefined;

  /** @param path `OWNER/NAME` @param networks private networks in which logs may be @param fork see `upstream` */
  constructor(ask: AskGithub, askQuietly: AskGithub, path: string, networks: readonly string[], fork?: GithubHost) {
    this.#fork = fork === undefined ? undefined : fork.#repository;
    const [owner = "", repo = ""] = path.split("/");
    this.#ask = ask;
    this.#askQuietly = askQuietly;
    this.#repository = { owner, repo };
    this.#request = repositoryRequest(ask, this.#repository);
    this.#requestQuietly = repositoryRequest(askQuietly, this.#repository);
    this.#checks = new GithubChecks(askQuietly, this.#repository, networks);
    this.#networks = networks;
  }

  async upstream(path: string): Promise<CodeHost | null> {
    this.#isFork ??= (await this.#request("GET .", {})).fork;
    return this.#isFork ? new GithubHost(this.#ask, this.#askQuietly, path, this.#networks, this) : null;
  }

  openFor(head: string): Promise<HostedPullRequest[]> {
    return this.#list(head, "open");
  }

  mergedFor(head: string): Promise<HostedPullRequest[]> {
    return this.#list(head, "merged");
  }

  async #list(head: string, state: "open" | "merged"): Promise<HostedPullRequest[]> {
    const { owner } = await this.#currentPath(this.#fork);
    const query = { state: state === "open" ? state : "closed", head: `${owner}:${head}`, per_page: PER_PAGE } as const;
    const listed = await this.#request("GET ./pulls", query);
    return listed.map(toHostedPullRequest).filter((found) => found.head === head && found.state === state);
  }

  async read(number: number): Promise<HostedPullRequest> {
    return toHostedPullRequest(await this.#read(number));
  }

  async create(head: string, fields: PullRequestFields): Promise<HostedPullRequest> {
    const fork = this.#fork && (await this.#currentPath(this.#fork));
    const from = fork === undefined ? { head } : { head: `${fork.owner}:${head}`, head_repo: `${fork.owner}/${fork.repo}` };
    return toHostedPullRequest(await this.#request("POST ./pulls", { ...from, ...fields }));
  }

  async update(current: HostedPullRequest, { draft, title, body, base }: PullRequestFields): Promise<HostedPullRequest> {
    const mutation = draft ? "convertPullRequestToDraft" : "markPullRequestReadyForReview";
    // Only the GraphQL API can change this.
    if (draft !== current.draft) await mutate(this.#ask, mutation, await this.#node(current.number), "/draft");
    const change = { pull_number: current.number, title, body, ...(base !== current.base && { base }) };
    return toHostedPullRequest(await this.#request("PATCH ./pulls/{pull_number}", change));
  }

  checks(pullRequest: Pick<SessionPullRequest, "number" | "commit">): Promise<HostedChecks> {
    return this.#checks.list(pullRequest);
  }

  failedOnBranch(branch: string, commit: string): Promise<string[]> {
    return this.#checks.failedOnBranch(branch, commit);
  }

  rerun(key: string): Promise<void> {
    return this.#checks.rerun(key);
  }

  async threads({ number }: { number: number }): Promise<HostedThread[]> {
    const [request, pull, issue] = [this.#requestQuietly, { pull_number: number }, { issue_number: number }];
    const reviews = await allPages(MAX_PAGES, (page) => request("GET ./pulls/{pull_number}/reviews", { ...pull, ...page }));
    const onLines = await allPages(MAX_PAGES, (page) => request("GET ./pulls/{pull_number}/comments", { ...pull, ...page }));
    const general = await allPages(MAX_PAGES, (page) => request("GET ./issues/{issue_number}/comments", { ...issue, ...page }));
    return toThreads({ reviews, onLines, general, states: onLines.length === 0 ? [] : await this.#threadStates(number) });
  }

  async canWrite(username: string): Promise<boolean> {
    // The lookup throws for a hidden repository, so the status 404 below means an unknown account.
    const found = this.#requestQuietly("GET ./collaborators/{username}/permission", { ...(await this.#currentPath()), username });
    return found.then(({ permission }) => permission === "write" || permission === "admin", orElse(false, "NOT_FOUND"));
  }

  async reply(number: number, thread: HostedThread, body: string): Promise<void> {
    const first = firstLineComment(thread);
    if (first === null) await this.#requestQuietly("POST ./issues/{issue_number}/comments", { issue_number: number, body });
    else
      await this.#requestQuietly("POST ./pulls/{pull_number}/comments/{comment_id}/replies", {
        pull_number: number,
        comment_id: first,
        body,
      });
  }

  resolve(_number: number, key: string): Promise<void> {
    return mutate(this.#askQuietly, "resolveReviewThread", { threadId: key });
  }

  async requestReview(number: number, names: readonly string[]): Promise<void> {
    const { teams = [], reviewers = [] } = Object.groupBy(names, (name) => (name.includes("/") ? "teams" : "reviewers"));
    const { owner } = await this.#currentPath();
    if (!teams.every((team) => team.toLowerCase().startsWith(`${owner.toLowerCase()}/`))) {
      throw invalidField("/reviewers", `must be accounts, or teams of ${owner}`, `Only teams of ${owner} can review in this repository.`);
    }
    const fields = { pull_number: number, reviewers, team_reviewers: teams.map((team) => team.slice(owner.length + 1)) };
    await this.#requestQuietly("POST ./pulls/{pull_number}/requested_reviewers", fields);
  }

  async mergeStatus({ number, checks }: Pick<SessionPullRequest, "number" | "checks">): Promise<MergeStatus> {
    const [pull, settings] = await Promise.all([this.#read(number), this.#request("GET .", {})]);
    const path = { owner: settings.owner.login, repo: settings.name };
    const branch = (pull.stack ?? pull).base.ref;
    const rules = await allPages(MAX_PAGES, (paging) =>
      this.#requestQuietly("GET ./rules/branches/{branch}", { ...path, branch, ...paging }),
    ).catch(orElse([], "NOT_FOUND", "INTEGRATION_REFUSED"));
    if (pull.draft) return toMergeStatus({ pull, settings, rules, checks });
    // A server that is too old for merge queues rejects the query.
    const fields = await queryPullRequest<MergeFields>(this.#askQuietly, MERGE_FIELDS, { ...path, number }).catch(
      orElse({}, "INVALID_MESSAGE", "NOT_FOUND", "INTEGRATION_REFUSED"),
    );
    return toMergeStatus({ ...fields, pull, settings, rules, checks });
  }

  async merge(request: MergeRequest): Promise<void> {
    const { number, commit, method, usesQueue } = request;
    const { node_id: pullRequestId, stack } = await this.#read(number);
    if (stack) return this.#mergeInBackground(request);
    if (usesQueue) return mutate(this.#askQuietly, "enqueuePullRequest", { pullRequestId, expectedHeadOid: commit });
    const fields = { pull_number: number, sha: commit, merge_method: METHODS[method] };
    const { merged } = await this.#requestQuietly("PUT ./pulls/{pull_number}/merge", fields);
    if (!merged) throw unconfirmed(200);
  }

  async enableAutoMerge({ number, commit, method }: MergeRequest): Promise<void> {
    const input = { ...(await this.#node(number)), expectedHeadOid: commit, mergeMethod: METHODS[method].toUpperCase() };
    await mutate(this.#askQuietly, "enablePullRequestAutoMerge", input);
  }

  async hasAutoMerge(number: number): Promise<boolean> {
    return Boolean((await this.#read(number)).auto_merge);
  }

  async cancelAutoMerge(number: number): Promise<void> {
    await mutate(this.#askQuietly, "disablePullRequestAutoMerge", await this.#node(number));
  }

  async leaveQueue(number: number): Promise<void> {
    const pull = { ...(await this.#currentPath()), number };
    const { id, isInMergeQueue } = await queryPullRequest<MergeFields & { id: string }>(this.#askQuietly, "id isInMergeQueue", pull);
    if (isInMergeQueue) await mutate(this.#askQuietly, "dequeuePullRequest", { id });
  }

  branchCommit(branch: string): Promise<string | null> {
    const found = this.#requestQuietly("GET ./git/ref/{ref}", { ...this.#fork, ref: `heads/${branch}` });
    return found.then(({ object }) => object.sha, orElse(null, "NOT_FOUND"));
  }

  async basedOn(base: string): Promise<HostedPullRequest[]> {
    const listed = await this.#requestQuietly("GET ./pulls", { ...this.#fork, base });
    return listed.map(toHostedPullRequest).filter((found) => found.base === base);
  }

  async deleteBranch(branch: string): Promise<void> {
    await this.#requestQuietly("DELETE ./git/refs/{ref}", { ...this.#fork, ref: `heads/${branch}` });
  }

  /** Uses the only API that merges a pull request of a stack. It checks the rules after it has accepted the request. */
  async #mergeInBackground({ number, commit, method, usesQueue }: MergeRequest): Promise<void> {
    const fields = { pull_number: number, sha: commit, ...(!usesQueue && { merge_method: METHODS[method] }) };
    let result = await this.#requestQuietly("PUT ./pulls/{pull_number}/merge-async", fields);
    const deadline = Date.now() + BACKGROUND_MERGE.timeoutMs;
    while (result.status === "pending" && "uuid" in result.details) {
      if (Date.now() > deadline)
        throw new GatewayError("INTEGRATION_UNAVAILABLE", "GitHub is still merging. Check the pull request later.");
      await sleep(BACKGROUND_MERGE.intervalMs);
      result = await this.#requestQuietly("GET ./pulls/{pull_number}/merge-async/{uuid}", {
        pull_number: number,
        uuid: result.details.uuid,
      });
    }
    if (result.status === "failed") throw invalidRequest(result.details.message);
    if (result.status !== "merged" && result.status !== "enqueued") throw unconfirmed(200);
  }

  async #threadStates(number: number): Promise<ThreadState[]> {
    const pull = { ...(await this.#currentPath()), number };
    const states: ThreadState[] = [];
    for (let page = 1, after: string | null = null; page <= MAX_PAGES; page++) {
      const { reviewThreads: threads }: ThreadsAnswer = await queryPullRequest(this.#askQuietly, THREAD_STATES, { ...pull, after });
      states.push(...threads.nodes);
      if (!threads.pageInfo.hasNextPage) break;
      after = threads.pageInfo.endCursor;
    }
    return states;
  }

  /** Returns the present owner and name of a repository. Redirects correct only the path of a request, not its query or body. */
  async #currentPath(repository?: RepositoryPath): Promise<RepositoryPath> {
    const { owner, name } = await this.#request("GET .", { ...repository });
    return { owner: owner.login, repo: name };
  }

  #read(number: number) {
    return this.#request("GET ./pulls/{pull_number}", { pull_number: number });
  }

  /** Returns the input that names a pull request in a mutation. */
  async #node(number: number): Promise<{ pullRequestId: string }> {
    return { pullRequestId: (await this.#read(number)).node_id };
  }
}

function toHostedPullRequest(
  found: Parameters<typeof toPullRequest>[0] & {
    readonly head: { readonly sha?: string };
    readonly updated_at?: string;
    readonly mergeable_state?: string;
  },
): HostedPullRequest {
  return { ...toPullRequest(found), commit: found.head.sha ?? null, revision: `${found.updated_at} ${found.mergeable_state}` };
}
