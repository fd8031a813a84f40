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
import { type AskGithub, type GithubRequest, invalidRequest, type RepositoryPath, unconfirmed } from "./github-client.ts";
import { mutate, queryPullRequest } from "./github-graphql.ts";
import { MERGE_FIELDS, type MergeFields, toMergeStatus } from "./github-merge-status.ts";
import { allPages, PER_PAGE } from "./github-pages.ts";
import { firstLineComment, type ThreadState, toThreads } from "./github-threads.ts";
import { toPullRequest } from "./github-views.ts";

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
    this.#checks = new GithubChecks(askQuietly, this.#repository, networks);
    this.#networks = networks;
  }

  async upstream(path: string): Promise<CodeHost | null> {
    this.#isFork ??= (await this.#settings()).fork;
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
    const query = {
      ...this.#repository,
      state: state === "open" ? state : "closed",
      head: `${owner}:${head}`,
      per_page: PER_PAGE,
    } as const;
    const listed = await this.#ask((octokit) => octokit.request("GET /repos/{owner}/{repo}/pulls", query));
    return listed.map(toHostedPullRequest).filter((found) => found.head === head && found.state === state);
  }

  async read(number: number): Promise<HostedPullRequest> {
    return toHostedPullRequest(await this.#read(number));
  }

  async create(head: string, fields: PullRequestFields): Promise<HostedPullRequest> {
    const fork = this.#fork && (await this.#currentPath(this.#fork));
    const from = fork === undefined ? { head } : { head: `${fork.owner}:${head}`, head_repo: `${fork.owner}/${fork.repo}` };
    return toHostedPullRequest(
      await this.#ask((octokit) => octokit.request("POST /repos/{owner}/{repo}/pulls", { ...this.#repository, ...from, ...fields })),
    );
  }

  async update(current: HostedPullRequest, { draft, title, body, base }: PullRequestFields): Promise<HostedPullRequest> {
    if (draft !== current.draft) await this.#setDraft(current.number, draft);
    const change = { ...this.#repository, pull_number: current.number, title, body, ...(base !== current.base && { base }) };
    return toHostedPullRequest(await this.#ask((octokit) => octokit.request("PATCH /repos/{owner}/{repo}/pulls/{pull_number}", change)));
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
    const [pull, issue] = [
      { ...this.#repository, pull_number: number },
      { ...this.#repository, issue_number: number },
    ];
    const list = <Item>(request: (paging: object) => GithubRequest<Item[]>) =>
      allPages(MAX_PAGES, (paging) => this.#askQuietly(request(paging)));
    const reviews = await list(
      (paging) => (octokit) => octokit.request("GET /repos/{owner}/{repo}/pulls/{pull_number}/reviews", { ...pull, ...paging }),
    );
    const onLines = await list(
      (paging) => (octokit) => octokit.request("GET /repos/{owner}/{repo}/pulls/{pull_number}/comments", { ...pull, ...paging }),
    );
    const general = await list(
      (paging) => (octokit) => octokit.request("GET /repos/{owner}/{repo}/issues/{issue_number}/comments", { ...issue, ...paging }),
    );
    return toThreads({ reviews, onLines, general, states: onLines.length === 0 ? [] : await this.#threadStates(number) });
  }

  async canWrite(username: string): Promise<boolean> {
    // The lookup throws for a hidden repository, so the status 404 below means an unknown account.
    const path = { ...(await this.#currentPath()), username };
    const found = this.#askQuietly((octokit) => octokit.request("GET /repos/{owner}/{repo}/collaborators/{username}/permission", path));
    return found.then(({ permission }) => permission === "write" || permission === "admin", orElse(false, "NOT_FOUND"));
  }

  async reply(number: number, thread: HostedThread, body: string): Promise<void> {
    const first = firstLineComment(thread);
    if (first === null) {
      const comment = { ...this.#repository, issue_number: number, body };
      await this.#askQuietly((octokit) => octokit.request("POST /repos/{owner}/{repo}/issues/{issue_number}/comments", comment));
      return;
    }
    const reply = { ...this.#repository, pull_number: number, comment_id: first, body };
    await this.#askQuietly((octokit) =>
      octokit.request("POST /repos/{owner}/{repo}/pulls/{pull_number}/comments/{comment_id}/replies", reply),
    );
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
    const fields = {
      ...this.#repository,
      pull_number: number,
      reviewers,
      team_reviewers: teams.map((team) => team.slice(owner.length + 1)),
    };
    await this.#askQuietly((octokit) => octokit.request("POST /repos/{owner}/{repo}/pulls/{pull_number}/requested_reviewers", fields));
  }

  async mergeStatus({ number, checks }: Pick<SessionPullRequest, "number" | "checks">): Promise<MergeStatus> {
    const [pull, settings] = await Promise.all([this.#read(number), this.#settings()]);
    const path = { owner: settings.owner.login, repo: settings.name };
    const branch = (pull.stack ?? pull).base.ref;
    const rules = await allPages(MAX_PAGES, (paging) =>
      this.#askQuietly((octokit) => octokit.request("GET /repos/{owner}/{repo}/rules/branches/{branch}", { ...path, branch, ...paging })),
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
    const fields = { ...this.#repository, pull_number: number, sha: commit, merge_method: METHODS[method] };
    const { merged } = await this.#askQuietly((octokit) => octokit.request("PUT /repos/{owner}/{repo}/pulls/{pull_number}/merge", fields));
    if (!merged) throw unconfirmed(200);
  }

  async enableAutoMerge({ number, commit, method }: MergeRequest): Promise<void> {
    const input = {
      pullRequestId: (await this.#read(number)).node_id,
      expectedHeadOid: commit,
      mergeMethod: METHODS[method].toUpperCase(),
    };
    await mutate(this.#askQuietly, "enablePullRequestAutoMerge", input);
  }

  async hasAutoMerge(number: number): Promise<boolean> {
    return Boolean((await this.#read(number)).auto_merge);
  }

  async cancelAutoMerge(number: number): Promise<void> {
    await mutate(this.#askQuietly, "disablePullRequestAutoMerge", { pullRequestId: (await this.#read(number)).node_id });
  }

  async leaveQueue(number: number): Promise<void> {
    const pull = { ...(await this.#currentPath()), number };
    const { id, isInMergeQueue } = await queryPullRequest<MergeFields & { id: string }>(this.#askQuietly, "id isInMergeQueue", pull);
    if (isInMergeQueue) await mutate(this.#askQuietly, "dequeuePullRequest", { id });
  }

  branchCommit(branch: string): Promise<string | null> {
    const ref = { ...(this.#fork ?? this.#repository), ref: `heads/${branch}` };
    const found = this.#askQuietly((octokit) => octokit.request("GET /repos/{owner}/{repo}/git/ref/{ref}", ref));
    return found.then(({ object }) => object.sha, orElse(null, "NOT_FOUND"));
  }

  async basedOn(base: string): Promise<HostedPullRequest[]> {
    const query = { ...(this.#fork ?? this.#repository), base };
    const listed = await this.#askQuietly((octokit) => octokit.request("GET /repos/{owner}/{repo}/pulls", query));
    return listed.map(toHostedPullRequest).filter((found) => found.base === base);
  }

  async deleteBranch(branch: string): Promise<void> {
    const ref = { ...(this.#fork ?? this.#repository), ref: `heads/${branch}` };
    await this.#askQuietly((octokit) => octokit.request("DELETE /repos/{owner}/{repo}/git/refs/{ref}", ref));
  }

  /** Uses the only API that merges a pull request of a stack. It checks the rules after it has accepted the request. */
  async #mergeInBackground({ number, commit, method, usesQueue }: MergeRequest): Promise<void> {
    const pull = { ...this.#repository, pull_number: number };
    const fields = { ...pull, sha: commit, ...(!usesQueue && { merge_method: METHODS[method] }) };
    let result = await this.#askQuietly((octokit) => octokit.request("PUT /repos/{owner}/{repo}/pulls/{pull_number}/merge-async", fields));
    const deadline = Date.now() + BACKGROUND_MERGE.timeoutMs;
    while (result.status === "pending" && "uuid" in result.details) {
      if (Date.now() > deadline)
        throw new GatewayError("INTEGRATION_UNAVAILABLE", "GitHub is still merging. Check the pull request later.");
      await sleep(BACKGROUND_MERGE.intervalMs);
      const path = { ...pull, uuid: result.details.uuid };
      result = await this.#askQuietly((octokit) =>
        octokit.request("GET /repos/{owner}/{repo}/pulls/{pull_number}/merge-async/{uuid}", path),
      );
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
    const { owner, name } = await this.#settings(repository);
    return { owner: owner.login, repo: name };
  }

  #settings(repository = this.#repository) {
    return this.#ask((octokit) => octokit.request("GET /repos/{owner}/{repo}", { ...repository }));
  }

  #read(number: number) {
    return this.#ask((octokit) =>
      octokit.request("GET /repos/{owner}/{repo}/pulls/{pull_number}", { ...this.#repository, pull_number: number }),
    );
  }

  /** Only GitHub's GraphQL API can change this. */
  async #setDraft(number: number, draft: boolean): Promise<void> {
    const mutation = draft ? "convertPullRequestToDraft" : "markPullRequestReadyForReview";
    await mutate(this.#ask, mutation, { pullRequestId: (await this.#read(number)).node_id }, "/draft");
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
