import { GatewayError } from "../../../core/request/gateway-error.ts";
import { unconfirmed } from "./github-client.ts";
import type { GithubIntegration } from "./github-integration.ts";
import { PER_PAGE } from "./github-pages.ts";
import { type RepositoryRequest, repositoryRequest } from "./repository-request.ts";

/** GitHub accepts 2500 comments on an issue. */
const MAX_PAGES = 30;

/** An issue or pull request at GitHub. Its methods throw like `GithubIntegration.ask`. */
export class GithubIssue {
  readonly #request: RepositoryRequest;
  readonly #number: number;

  /** @param repository `OWNER/NAME` */
  constructor(github: Pick<GithubIntegration, "ask">, tenantId: string, repository: string, number: number, signal: AbortSignal) {
    const [owner = "", name = ""] = repository.split("/");
    this.#request = repositoryRequest((request) => github.ask(tenantId, { owner, name }, request), { owner, repo: name }, signal);
    this.#number = number;
  }

  /** Returns the URL of the first comment or review whose text matches; null if there is none. */
  async find(kind: "comment" | "review", matches: (text: string) => boolean): Promise<string | null> {
    for (let page = 1; page <= MAX_PAGES; page++) {
      const query = { page, per_page: PER_PAGE };
      const posts =
        kind === "comment"
          ? await this.#request("GET ./issues/{issue_number}/comments", { ...query, issue_number: this.#number })
          : await this.#request("GET ./pulls/{pull_number}/reviews", { ...query, pull_number: this.#number });
      const found = posts.find(({ body }) => matches(body ?? ""));
      if (found !== undefined) return found.html_url;
      if (posts.length < PER_PAGE) return null;
    }
    throw new GatewayError("NOT_FOUND", "There are too many comments to check whether GitHub has the result.");
  }

  /** Returns the URL of the new comment. */
  async comment(body: string): Promise<string> {
    return (await this.#request("POST ./issues/{issue_number}/comments", { issue_number: this.#number, body })).html_url;
  }

  /** Returns the URL of the new review. @param commit the one that was reviewed; by default the latest */
  async review(body: string, commit?: string): Promise<string> {
    const review = { pull_number: this.#number, body, event: "COMMENT", ...(commit && { commit_id: commit }) } as const;
    try {
      return (await this.#request("POST ./pulls/{pull_number}/reviews", review)).html_url;
    } catch (error) {
      // A forced push has removed the commit from the pull request.
      const isGone = error instanceof GatewayError && error.code === "INVALID_MESSAGE" && /commit/i.test(error.message);
      if (commit === undefined || !isGone) throw error;
      return this.review(body);
    }
  }

  /** Adds labels, and keeps those that it has. */
  async label(labels: readonly string[]): Promise<void> {
    const all = await this.#request("POST ./issues/{issue_number}/labels", { issue_number: this.#number, labels: [...labels] });
    if (!labels.every((label) => all.some(({ name }) => name.toLowerCase() === label.toLowerCase()))) throw unconfirmed(200);
  }

  async url(): Promise<string> {
    return (await this.#request("GET ./issues/{issue_number}", { issue_number: this.#number })).html_url;
  }
}
