import type {
  MergeBlocker,
  MergeMethod,
  MergeStatus,
  PullRequestCheck,
  SessionPullRequest,
} from "../../../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../../../core/request/gateway-error.ts";
import { safeMessage } from "../../../../core/security/error-message.ts";
import { type GithubRequest, limited } from "../../../integrations/github/github-client.ts";
import { toPullRequest } from "../../../integrations/github/github-views.ts";
import { orElse } from "../../failures.ts";
import {
  blockedBy,
  type CodeHost,
  type HostedCheck,
  type HostedPullRequest,
  type HostedThread,
  MAX_PAGES,
  type MergeRequest,
  type PullRequestFields,
  toCheck,
} from "./code-host.ts";
import { toThreads } from "./github-threads.ts";
import { downloadEnd } from "./job-log.ts";

/** Sends a request with a token. */
export type AskGithub = <Answer>(request: GithubRequest<Answer>) => Promise<Answer>;

const PER_PAGE = 100;
/** By the conclusion of a check run. All others count as failures. */
const CONCLUSIONS: Readonly<Record<string, PullRequestCheck["state"]>> = { success: "passed", neutral: "skipped", skipped: "skipped" };
/** By the state of a commit status. */
const STATES: Readonly<Record<string, PullRequestCheck["state"]>> = { success: "passed", pending: "pending" };
/** By `mergeable_state`. With `unstable`, only checks that are not required have not passed. */
const BLOCKERS: Readonly<Record<string, MergeBlocker>> = { draft: "draft", dirty: "conflict", behind: "behind", unknown: "checking" };

const RESOLVED_THREADS = `reviewThreads(first: ${PER_PAGE}, after: $after) {
  pageInfo { hasNextPage endCursor } nodes { isResolved comments(first: 1) { nodes { id } } } }`;
const MERGE_FIELDS = "isMergeQueueEnabled isInMergeQueue reviewDecision";
/** By the client of a token: the time at which its used-up quota for GraphQL returns. The REST API has its own quota. */
const graphqlResets = new WeakMap<object, number>();
const MIN_WAIT_MS = 60_000;

interface ThreadsAnswer {
  readonly reviewThreads: {
    readonly pageInfo: { readonly hasNextPage: boolean; readonly endCursor: string | null };
    readonly nodes: readonly { readonly isResolved: boolean; readonly comments: { readonly nodes: readonly { readonly id: string }[] } }[];
  };
}

interface GraphqlFailure extends Error {
  readonly errors?: readonly { readonly type?: string }[];
  readonly data?: Pick<GraphqlFailure, "errors"> | null;
  readonly headers?: Readonly<Record<string, string>>;
  readonly response?: Pick<GraphqlFailure, "headers">;
}

interface MergeAnswer {
  readonly isMergeQueueEnabled?: boolean;
  readonly isInMergeQueue?: boolean;
  readonly reviewDecision?: string | null;
}

/** Pull requests, reviews, check runs and commit statuses at GitHub. Prefers the REST API, whose unchanged answers cost no quota. */
export class GithubHost implements CodeHost {
  readonly #ask: AskGithub;
  /** Like `#ask`, but a rejection is no failure of the tenant's integration: tokens need not have access to checks, or the right to merge. */
  readonly #askQuietly: AskGithub;
  readonly #repository: { readonly owner: string; readonly repo: string };
  readonly #networks: readonly string[];
  readonly #fork: { readonly owner: string; readonly repo: string } | undefined;
  #isFork: boolean | undefined;

  /** @param path `OWNER/NAME` @param networks private networks in which logs may be @param fork see `upstream` */
  constructor(ask: AskGithub, askQuietly: AskGithub, path: string, networks: readonly string[], fork?: GithubHost) {
    this.#fork = fork === undefined ? undefined : fork.#repository;
    const [owner = "", repo = ""] = path.split("/");
    this.#ask = ask;
    this.#askQuietly = askQuietly;
    this.#repository = { owner, repo };
    this.#networks = networks;
  }

  async upstream(path: string): Promise<CodeHost | null> {
    this.#isFork ??= (await this.#ask((octokit) => octokit.request("GET /repos/{owner}/{repo}", { ...this.#repository }))).fork;
    return this.#isFork ? new GithubHost(this.#ask, this.#askQuietly, path, this.#networks, this) : null;
  }

  openFor(head: string): Promise<HostedPullRequest[]> {
    return this.#list(head, "open");
  }

  mergedFor(head: string): Promise<HostedPullRequest[]> {
    return this.#list(head, "merged");
  }

  async #list(head: string, state: "open" | "merged"): Promise<HostedPullRequest[]> {
    const { owner } = this.#fork ?? this.#repository;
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
    const { owner, repo } = this.#fork ?? {};
    const from = owner === undefined ? { head } : { head: `${owner}:${head}`, head_repo: `${owner}/${repo}` };
    return toHostedPullRequest(
      await this.#ask((octokit) => octokit.request("POST /repos/{owner}/{repo}/pulls", { ...this.#repository, ...from, ...fields })),
    );
  }

  async update(current: HostedPullRequest, { draft, title, body, base }: PullRequestFields): Promise<HostedPullRequest> {
    if (draft !== current.draft) await this.#setDraft(current.number, draft);
    const change = { ...this.#repository, pull_number: current.number, title, body, ...(base !== current.base && { base }) };
    return toHostedPullRequest(await this.#ask((octokit) => octokit.request("PATCH /repos/{owner}/{repo}/pulls/{pull_number}", change)));
  }

  async checks({ commit }: { commit: string }): Promise<HostedCheck[]> {
    const lists = await Promise.allSettled([this.#checkRuns(commit), this.#statuses(commit)]);
    const failures = lists.flatMap((list) => (list.status === "rejected" ? [list.reason as unknown] : []));
    // A token may have access to only one of the two.
    const isForbidden = (error: unknown) => error instanceof GatewayError && error.code === "INTEGRATION_REFUSED";
    if (failures.length === lists.length || !failures.every(isForbidden)) throw failures[0];
    return lists.flatMap((list) => (list.status === "fulfilled" ? list.value : []));
  }

  async threads({ number }: { number: number }): Promise<HostedThread[]> {
    const [pull, issue] = [
      { ...this.#repository, pull_number: number },
      { ...this.#repository, issue_number: number },
    ];
    const list = <Item>(request: (paging: object) => GithubRequest<Item[]>) => allPages((paging) => this.#askQuietly(request(paging)));
    const reviews = await list(
      (paging) => (octokit) => octokit.request("GET /repos/{owner}/{repo}/pulls/{pull_number}/reviews", { ...pull, ...paging }),
    );
    const onLines = await list(
      (paging) => (octokit) => octokit.request("GET /repos/{owner}/{repo}/pulls/{pull_number}/comments", { ...pull, ...paging }),
    );
    const general = await list(
      (paging) => (octokit) => octokit.request("GET /repos/{owner}/{repo}/issues/{issue_number}/comments", { ...issue, ...paging }),
    );
    return toThreads({ reviews, onLines, general, resolved: new Set(onLines.length === 0 ? [] : await this.#resolved(number)) });
  }

  async mergeStatus({ number, checks }: Pick<SessionPullRequest, "number" | "checks">): Promise<MergeStatus> {
    const { draft, mergeable_state: state, base } = await this.#read(number);
    const settings = await this.#askQuietly((octokit) => octokit.request("GET /repos/{owner}/{repo}", this.#repository));
    const methods = await this.#methods(base.ref, {
      merge: settings.allow_merge_commit,
      squash: settings.allow_squash_merge,
      rebase: settings.allow_rebase_merge,
    });
    // As for the author of a fork. For the token of an App, all permissions can be false.
    if (settings.permissions?.pull && !settings.permissions.push) return { methods, ...blockedBy("permission") };
    const blocker = draft ? "draft" : BLOCKERS[state];
    if (blocker !== undefined && blocker !== "behind") return { methods, ...blockedBy(blocker) };
    // A server that is too old for merge queues rejects the query.
    const more = await this.#query<MergeAnswer>(number, MERGE_FIELDS).catch(orElse<MergeAnswer>({}, "INVALID_MESSAGE", "NOT_FOUND"));
    const status = { methods, ...(more.isMergeQueueEnabled && { usesQueue: true }) };
    if (more.isInMergeQueue) return { ...status, ...blockedBy("queued") };
    if (state !== "blocked") return { ...status, ...blockedBy(status.usesQueue ? undefined : blocker) };
    if (more.reviewDecision === "CHANGES_REQUESTED") return { ...status, ...blockedBy("review", "A reviewer has requested changes.") };
    if (more.reviewDecision === "REVIEW_REQUIRED") return { ...status, ...blockedBy("review") };
    if (checks.some((check) => check.state === "failed" || check.state === "pending")) return { ...status, ...blockedBy("checks") };
    // The need to use the queue can be the only rule. Adding it there bypasses none.
    return { ...status, ...blockedBy(status.usesQueue ? undefined : "other") };
  }

  async merge({ number, commit, method, usesQueue }: MergeRequest): Promise<void> {
    if (usesQueue) {
      const input = "input: { pullRequestId: $id, expectedHeadOid: $commit }";
      const mutation = `mutation ($id: ID!, $commit: GitObjectID!) { enqueuePullRequest(${input}) { clientMutationId } }`;
      await graphql(this.#askQuietly, mutation, { id: (await this.#read(number)).node_id, commit });
      return;
    }
    const fields = {
      ...this.#repository,
      pull_number: number,
      sha: commit,
      merge_method: method === "fastForward" ? "rebase" : method,
    } as const;
    await this.#askQuietly((octokit) => octokit.request("PUT /repos/{owner}/{repo}/pulls/{pull_number}/merge", fields));
  }

  /** Returns the methods that both the repository and the rules of a branch permit. */
  async #methods(branch: string, allowed: Record<Exclude<MergeMethod, "fastForward">, boolean | undefined>): Promise<MergeMethod[]> {
    const rules = await this.#askQuietly((octokit) =>
      octokit.request("GET /repos/{owner}/{repo}/rules/branches/{branch}", { ...this.#repository, branch, per_page: PER_PAGE }),
    ).catch(orElse([], "NOT_FOUND", "INTEGRATION_REFUSED"));
    const isRuledOut = (method: keyof typeof allowed) =>
      rules.some((rule) => {
        if (rule.type === "required_linear_history") return method === "merge";
        if (rule.type === "merge_queue") return rule.parameters !== undefined && rule.parameters.merge_method.toLowerCase() !== method;
        return rule.type === "pull_request" && rule.parameters?.allowed_merge_methods?.includes(method) === false;
      });
    return (["merge", "squash", "rebase"] as const).filter((method) => allowed[method] !== false && !isRuledOut(method));
  }

  /** Returns the node IDs of the first comments of resolved threads, which the REST API does not show. */
  async #resolved(number: number): Promise<string[]> {
    const ids: string[] = [];
    for (let page = 1, after: string | null = null; page <= MAX_PAGES; page++) {
      const { reviewThreads: threads }: ThreadsAnswer = await this.#query<ThreadsAnswer>(number, RESOLVED_THREADS, { after });
      ids.push(...threads.nodes.flatMap(({ isResolved, comments }) => (isResolved ? comments.nodes.map(({ id }) => id) : [])));
      if (!threads.pageInfo.hasNextPage) break;
      after = threads.pageInfo.endCursor;
    }
    return ids;
  }

  /** Reads fields of a pull request from the GraphQL API. */
  async #query<Answer>(number: number, fields: string, paging?: { after: string | null }): Promise<Answer> {
    const query = `query ($owner: String!, $repo: String!, $number: Int!${paging ? ", $after: String" : ""}) {
      repository(owner: $owner, name: $repo) { pullRequest(number: $number) { ${fields} } } }`;
    const variables = { ...this.#repository, number, ...paging };
    return (await graphql<{ repository: { pullRequest: Answer } }>(this.#askQuietly, query, variables)).repository.pullRequest;
  }

  /** Reads the log of a job of Actions, whose ID is that of its check run. GitHub redirects to a signed URL. */
  async #log(id: number): Promise<string | null> {
    const job = { ...this.#repository, job_id: id };
    const { headers, data } = await this.#askQuietly(async (octokit) => ({
      data: await octokit.request("GET /repos/{owner}/{repo}/actions/jobs/{job_id}/logs", job),
    }));
    // The client has followed a redirect within the server.
    if (headers.location === undefined) return typeof data === "string" ? data : null;
    const response = await downloadEnd(this.#networks, headers.location).catch(() => null);
    return response?.ok ? response.text() : null;
  }

  #checkRuns(ref: string): Promise<HostedCheck[]> {
    return allPages(async (paging) => {
      const { check_runs: runs } = await this.#askQuietly((octokit) =>
        octokit.request("GET /repos/{owner}/{repo}/commits/{ref}/check-runs", { ...this.#repository, ref, ...paging }),
      );
      return runs.map(({ name, status, conclusion, html_url: url, id, app, output }) => ({
        ...toCheck(name, status === "completed" ? (CONCLUSIONS[conclusion ?? ""] ?? "failed") : "pending", url),
        description: [output?.title, output?.summary, output?.text].filter(Boolean).join("\n"),
        ...(app?.slug === "github-actions" && { readLog: () => this.#log(Number(id)) }),
      }));
    });
  }

  #statuses(ref: string): Promise<HostedCheck[]> {
    return allPages(async (paging) => {
      const { statuses } = await this.#askQuietly((octokit) =>
        octokit.request("GET /repos/{owner}/{repo}/commits/{ref}/status", { ...this.#repository, ref, ...paging }),
      );
      return statuses.map(({ context, state, target_url: url, description }) => ({
        ...toCheck(context, STATES[state] ?? "failed", url),
        description,
      }));
    });
  }

  #read(number: number) {
    return this.#ask((octokit) =>
      octokit.request("GET /repos/{owner}/{repo}/pulls/{pull_number}", { ...this.#repository, pull_number: number }),
    );
  }

  /** Only GitHub's GraphQL API can change this. */
  async #setDraft(number: number, draft: boolean): Promise<void> {
    const { node_id: id } = await this.#read(number);
    const mutation = draft ? "convertPullRequestToDraft" : "markPullRequestReadyForReview";
    const query = `mutation ($id: ID!) { ${mutation}(input: { pullRequestId: $id }) { clientMutationId } }`;
    await graphql(this.#ask, query, { id }, "/draft");
  }
}

/** Sends a request to the GraphQL API, which reports errors with the status 200. @param field that a rejection is about */
function graphql<Answer>(ask: AskGithub, query: string, variables: Record<string, unknown>, field = ""): Promise<Answer> {
  return ask(async (octokit) => {
    const wait = (graphqlResets.get(octokit) ?? 0) - Date.now();
    if (wait > 0) throw limited(wait);
    const data = await octokit.graphql<Answer>(query, variables).catch((error: GraphqlFailure) => {
      // The plugin for throttling throws its own error, but not for GitHub Enterprise Server.
      if ((error.errors ?? error.data?.errors)?.some(({ type }) => type === "RATE_LIMITED")) {
        const reset = Number((error.headers ?? error.response?.headers)?.["x-ratelimit-reset"]) * 1000 || 0;
        const duration = Math.max(reset - Date.now(), MIN_WAIT_MS);
        graphqlResets.set(octokit, Date.now() + duration);
        throw limited(duration);
      }
      if (error.name !== "GraphqlResponseError") throw error;
      throw invalidField(field, "cannot be changed", `GitHub rejects the request: ${safeMessage(error.message)}`);
    });
    return { data };
  });
}

async function allPages<Item>(read: (paging: { page: number; per_page: number }) => Promise<Item[]>): Promise<Item[]> {
  const items: Item[] = [];
  for (let page = 1; page <= MAX_PAGES && items.length === (page - 1) * PER_PAGE; page++) {
    items.push(...(await read({ page, per_page: PER_PAGE })));
  }
  return items;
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
