import { GatewayError } from "../../../core/request/gateway-error.ts";
import { type AskGithub, unconfirmed } from "./github-client.ts";
import type { GithubIntegration } from "./github-integration.ts";
import { PER_PAGE } from "./github-pages.ts";

/** GitHub accepts 2500 comments on an issue. */
const MAX_PAGES = 30;

/** An issue or pull request at GitHub. Its methods throw like `GithubIntegration.ask`. */
export class GithubIssue {
  readonly #ask: AskGithub;
  readonly #place: { readonly owner: string; readonly repo: string; readonly request: { readonly signal: AbortSignal } };
  readonly #number: number;

  /** @param repository `OWNER/NAME` */
  constructor(github: Pick<GithubIntegration, "ask">, tenantId: string, repository: string, number: number, signal: AbortSignal) {
    const [owner = "", name = ""] = repository.split("/");
    this.#ask = (request) => github.ask(tenantId, { owner, name }, request);
    this.#place = { owner, repo: name, request: { signal } };
    this.#number = number;
  }

  /** Returns the URL of the first comment or review whose text matches; null if there is none. */
  async find(kind: "comment" | "review", matches: (text: string) => boolean): Promise<string | null> {
    for (let page = 1; page <= MAX_PAGES; page++) {
      const query = { ...this.#place, page, per_page: PER_PAGE };
      const posts = await this.#ask<readonly { body?: string | null; html_url: string }[]>((octokit) =>
        kind === "comment"
          ? octokit.request("GET /repos/{owner}/{repo}/issues/{issue_number}/comments", { ...query, issue_number: this.#number })
          : octokit.request("GET /repos/{owner}/{repo}/pulls/{pull_number}/reviews", { ...query, pull_number: this.#number }),
      );
      const found = posts.find(({ body }) => matches(body ?? ""));
      if (found !== undefined) return found.html_url;
      if (posts.length < PER_PAGE) return null;
    }
    throw new GatewayError("NOT_FOUND", "There are too many comments to check whether GitHub has the result.");
  }

  /** Returns the URL of the new comment. */
  async comment(body: string): Promise<string> {
    const comment = { ...this.#place, issue_number: this.#number, body };
    return (await this.#ask((octokit) => octokit.request("POST /repos/{owner}/{repo}/issues/{issue_number}/comments", comment))).html_url;
  }

  /** Returns the URL of the new review. @param commit the one that was reviewed; by default the latest */
  async review(body: string, commit?: string): Promise<string> {
    const review = { ...this.#place, pull_number: this.#number, body, event: "COMMENT", ...(commit && { commit_id: commit }) } as const;
    try {
      return (await this.#ask((octokit) => octokit.request("POST /repos/{owner}/{repo}/pulls/{pull_number}/reviews", review))).html_url;
    } catch (error) {
      // A forced push has removed the commit from the pull request.
      const isGone = error instanceof GatewayError && error.code === "INVALID_MESSAGE" && /commit/i.test(error.message);
      if (commit === undefined || !isGone) throw error;
      return this.review(body);
    }
  }

  /** Adds labels, and keeps those that it has. */
  async label(labels: readonly string[]): Promise<void> {
    const added = { ...this.#place, issue_number: this.#number, labels: [...labels] };
    const all = await this.#ask((octokit) => octokit.request("POST /repos/{owner}/{repo}/issues/{issue_number}/labels", added));
    if (!labels.every((label) => all.some(({ name }) => name.toLowerCase() === label.toLowerCase()))) throw unconfirmed(200);
  }

  async url(): Promise<string> {
    const issue = { ...this.#place, issue_number: this.#number };
    return (await this.#ask((octokit) => octokit.request("GET /repos/{owner}/{repo}/issues/{issue_number}", issue))).html_url;
  }
}
