import type * as rest from "../../../../generated/gateway/operations.ts";
import type { Call } from "../../../core/request/call.ts";
import { decodeCursor, encodeCursor } from "../../../core/request/paging.ts";
import type { GithubRequest } from "./github-client.ts";
import type { GithubIntegration } from "./github-integration.ts";
import type { GithubJournal } from "./github-journal.ts";
import type { ReadPage } from "./github-login.ts";
import { toBranch, toComment, toIssue, toPullRequest, toRepository } from "./github-views.ts";

/** Number of items that GitHub is asked for at once. */
const PER_PAGE = 100;
/** Pages of GitHub that one request reads at most. */
const MAX_PAGES = 5;

interface PageInput {
  readonly limit: number;
  readonly cursor?: string;
}

/** `/api/v1/github` */
export class GithubOperations implements rest.GithubOperations<Call> {
  readonly #github: Pick<GithubIntegration, "ask" | "repositories">;
  readonly #journal: GithubJournal;

  constructor(github: Pick<GithubIntegration, "ask" | "repositories">, journal: GithubJournal) {
    this.#github = github;
    this.#journal = journal;
  }

  async repositories({ query = "", ...page }: rest.GithubRepositoriesInput, call: Call) {
    const wanted = query.trim().toLowerCase();
    return this.#page(
      page,
      toRepository,
      ({ owner, name }) => `${owner}/${name}`.toLowerCase().includes(wanted),
      this.#github.repositories(call.membership.tenantId),
    );
  }

  async branches({ owner, repository: repo, ...page }: rest.GithubBranchesInput, call: Call) {
    return this.#page(page, toBranch, isAny, (paging) =>
      this.#ask(call, owner, repo, (octokit) => octokit.request("GET /repos/{owner}/{repo}/branches", { owner, repo, ...paging })),
    );
  }

  async issues({ owner, repository: repo, state, ...page }: rest.GithubIssuesInput, call: Call) {
    return this.#page(page, toIssue, isAny, (paging) =>
      this.#ask(call, owner, repo, (octokit) => octokit.request("GET /repos/{owner}/{repo}/issues", { owner, repo, state, ...paging })),
    );
  }

  async createIssue({ owner, repository: repo, body }: rest.GithubCreateIssueInput, call: Call) {
    const issue = toIssue(
      await this.#ask(call, owner, repo, (octokit) => octokit.request("POST /repos/{owner}/{repo}/issues", { owner, repo, ...body })),
    );
    await this.#journal.created(call, "issue.created", { owner, repository: repo, number: issue.number });
    return created(issue);
  }

  async issue({ owner, repository: repo, number }: rest.GithubIssueInput, call: Call) {
    const found = await this.#ask(call, owner, repo, (octokit) =>
      octokit.request("GET /repos/{owner}/{repo}/issues/{issue_number}", { owner, repo, issue_number: number }),
    );
    return { status: 200, body: toIssue(found) } as const;
  }

  async comments({ owner, repository: repo, number, ...page }: rest.GithubCommentsInput, call: Call) {
    return this.#page(page, toComment, isAny, (paging) =>
      this.#ask(call, owner, repo, (octokit) =>
        octokit.request("GET /repos/{owner}/{repo}/issues/{issue_number}/comments", { owner, repo, issue_number: number, ...paging }),
      ),
    );
  }

  async comment({ owner, repository: repo, number, body: { body } }: rest.GithubCommentInput, call: Call) {
    const found = await this.#ask(call, owner, repo, (octokit) =>
      octokit.request("POST /repos/{owner}/{repo}/issues/{issue_number}/comments", { owner, repo, issue_number: number, body }),
    );
    await this.#journal.created(call, "comment.created", { owner, repository: repo, number });
    return created(toComment(found));
  }

  async pullRequests({ owner, repository: repo, state, ...page }: rest.GithubPullRequestsInput, call: Call) {
    return this.#page(page, toPullRequest, isAny, (paging) =>
      this.#ask(call, owner, repo, (octokit) => octokit.request("GET /repos/{owner}/{repo}/pulls", { owner, repo, state, ...paging })),
    );
  }

  async createPullRequest({ owner, repository: repo, body }: rest.GithubCreatePullRequestInput, call: Call) {
    const pullRequest = toPullRequest(
      await this.#ask(call, owner, repo, (octokit) => octokit.request("POST /repos/{owner}/{repo}/pulls", { owner, repo, ...body })),
    );
    await this.#journal.created(call, "pull_request.created", { owner, repository: repo, number: pullRequest.number });
    return created(pullRequest);
  }

  #ask<Answer>({ membership }: Call, owner: string, name: string, request: GithubRequest<Answer>): Promise<Answer> {
    return this.#github.ask(membership.tenantId, { owner, name }, request);
  }

  /** Reads pages of GitHub until it has enough items that match. The cursor is a page of GitHub and a position in it. */
  async #page<Found, Item>(
    { limit, cursor }: PageInput,
    viewOf: (found: Found) => Item,
    isWanted: (item: Item, found: Found) => boolean,
    read: ReadPage<Found>,
  ) {
    const [first, start] = cursor === undefined ? [1, 0] : decodeCursor<[number, number]>(cursor, ["number", "number"]);
    const items: Item[] = [];
    let position = start;
    for (let page = Math.max(1, first); page < first + MAX_PAGES; page++) {
      const found = await read({ page, per_page: PER_PAGE });
      for (; position < found.length; position++) {
        if (items.length === limit) return pageResponse(items, [page, position]);
        const next = found[position] as Found;
        const item = viewOf(next);
        if (isWanted(item, next)) items.push(item);
      }
      if (found.length < PER_PAGE) return pageResponse(items, null);
      position = 0;
    }
    return pageResponse(items, [first + MAX_PAGES, 0]);
  }
}

/** Accepts everything but pull requests in a list of issues, where GitHub has them, too. */
function isAny(_item: unknown, found: unknown): boolean {
  return (found as { readonly pull_request?: unknown }).pull_request === undefined;
}

function pageResponse<Item>(items: Item[], next: readonly [page: number, position: number] | null) {
  return { status: 200, body: { items, nextCursor: next === null ? null : encodeCursor(next) } } as const;
}

/** Returns the answer about something that was created at GitHub. */
export function created<Item extends { readonly url: string }>(item: Item) {
  return { status: 201, headers: { location: item.url }, body: item } as const;
}
