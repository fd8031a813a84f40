import type { PullRequestCheck, SessionPullRequest } from "../../../../../generated/gateway/types.ts";

/** A pull request as its host reports it. */
export interface HostedPullRequest extends Omit<SessionPullRequest, "checks" | "commit"> {
  /** Null while the host has not determined it. */
  readonly commit: string | null;
  readonly body: string;
  readonly author: string;
  readonly createdAt: string;
}

/** Properties of a pull request that its author chooses. */
export type PullRequestFields = Pick<HostedPullRequest, "title" | "body" | "base" | "draft">;

/**
 * The pull requests of one repository at GitHub, GitLab, Gitea or Forgejo. All methods throw a `GatewayError`: INTEGRATION_REFUSED,
 * INTEGRATION_UNAVAILABLE, NOT_FOUND or INVALID_MESSAGE.
 */
export interface CodeHost {
  /** Lists the open pull requests of a branch of the repository itself, not those of forks. */
  openFor(head: string): Promise<HostedPullRequest[]>;
  read(number: number): Promise<HostedPullRequest>;
  create(head: string, fields: PullRequestFields): Promise<HostedPullRequest>;
  update(current: HostedPullRequest, fields: PullRequestFields): Promise<HostedPullRequest>;
  checks(pullRequest: Pick<SessionPullRequest, "number" | "commit">): Promise<PullRequestCheck[]>;
}

/** Maximum number of pages that are read of a list. */
export const MAX_PAGES = 20;

/** Returns a check. Anybody who can report a check chooses its URL, so only that of a web page is kept. */
export function toCheck(name: string, state: PullRequestCheck["state"], url: string | null | undefined): PullRequestCheck {
  return { name, state, ...(typeof url === "string" && /^https?:\/\//i.test(url) ? { url } : {}) };
}
