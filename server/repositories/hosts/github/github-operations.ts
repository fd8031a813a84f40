import type * as rest from "../../../../generated/gateway/operations.ts";
import type { Call } from "../../../core/request/call.ts";
import type { ListingContext } from "../../../core/request/listing.ts";
import type { GithubIntegration } from "./github-integration.ts";
import type { GithubJournal } from "./github-journal.ts";
import { pageOfGithub } from "./github-pages.ts";
import { toBranch, toComment, toIssue, toPullRequest, toRepository } from "./github-views.ts";
import { type RepositoryRequest, repositoryRequest } from "./repository-request.ts";

/** `/api/v1/github` */
export class GithubOperations implements rest.GithubOperations<Call> {
  readonly #github: Pick<GithubIntegration, "ask" | "repositories">;
  readonly #journal: GithubJournal;
  readonly #context: ListingContext;

  constructor(github: Pick<GithubIntegration, "ask" | "repositories">, journal: GithubJournal, context: ListingContext) {
    this.#github = github;
    this.#journal = journal;
    this.#context = context;
  }

  async repositories({ query = "", ...page }: rest.GithubRepositoriesInput, call: Call) {
    const wanted = query.trim().toLowerCase();
    return pageOfGithub(
      this.#context,
      call,
      { ...page, movesToTop: true },
      toRepository,
      ({ owner, name }) => `${owner}/${name}`.toLowerCase().includes(wanted),
      this.#github.repositories(call.membership.tenantId),
    );
  }

  async branches({ owner, repository, ...page }: rest.GithubBranchesInput, call: Call) {
    return pageOfGithub(this.#context, call, page, toBranch, isAny, (paging) =>
      this.#at(call, owner, repository)("GET ./branches", paging),
    );
  }

  async issues({ owner, repository, state, ...page }: rest.GithubIssuesInput, call: Call) {
    return pageOfGithub(this.#context, call, page, toIssue, isAny, (paging) =>
      this.#at(call, owner, repository)("GET ./issues", { state, ...paging }),
    );
  }

  async createIssue({ owner, repository, body }: rest.GithubCreateIssueInput, call: Call) {
    const issue = toIssue(await this.#at(call, owner, repository)("POST ./issues", body));
    await this.#journal.created(call, "issue.created", { owner, repository, number: issue.number });
    return created(issue);
  }

  async issue({ owner, repository, number }: rest.GithubIssueInput, call: Call) {
    const found = await this.#at(call, owner, repository)("GET ./issues/{issue_number}", { issue_number: number });
    return { status: 200, body: toIssue(found) } as const;
  }

  async comments({ owner, repository, number, ...page }: rest.GithubCommentsInput, call: Call) {
    return pageOfGithub(this.#context, call, page, toComment, isAny, (paging) =>
      this.#at(call, owner, repository)("GET ./issues/{issue_number}/comments", { issue_number: number, ...paging }),
    );
  }

  async comment({ owner, repository, number, body: { body } }: rest.GithubCommentInput, call: Call) {
    const found = await this.#at(call, owner, repository)("POST ./issues/{issue_number}/comments", { issue_number: number, body });
    await this.#journal.created(call, "comment.created", { owner, repository, number });
    return created(toComment(found));
  }

  async pullRequests({ owner, repository, state, ...page }: rest.GithubPullRequestsInput, call: Call) {
    return pageOfGithub(this.#context, call, page, toPullRequest, isAny, (paging) =>
      this.#at(call, owner, repository)("GET ./pulls", { state, ...paging }),
    );
  }

  async createPullRequest({ owner, repository, body }: rest.GithubCreatePullRequestInput, call: Call) {
    const pullRequest = toPullRequest(await this.#at(call, owner, repository)("POST ./pulls", body));
    await this.#journal.created(call, "pull_request.created", { owner, repository, number: pullRequest.number });
    return created(pullRequest);
  }

  #at({ membership }: Call, owner: string, name: string): RepositoryRequest {
    return repositoryRequest((request) => this.#github.ask(membership.tenantId, { owner, name }, request), { owner, repo: name });
  }
}

/** Accepts everything but pull requests in a list of issues, where GitHub has them, too. */
function isAny(_item: unknown, found: unknown): boolean {
  return (found as { readonly pull_request?: unknown }).pull_request === undefined;
}

/** Returns the response about something that was created at GitHub. */
export function created<Item extends { readonly url: string }>(item: Item) {
  return { status: 201, headers: { location: item.url }, body: item } as const;
}
