import type { PullRequestCheck, SessionPullRequest } from "../../../../../generated/gateway/types.ts";

export const GITLAB_DRAFT: DraftMarker = { prefix: "Draft: ", pattern: /^(?:(?:\[draft\]|\(draft\)|draft:)\s*)+/i };
/** The defaults of `WORK_IN_PROGRESS_PREFIXES`. */
export const GITEA_DRAFT: DraftMarker = { prefix: "WIP: ", pattern: /^(?:(?:\[wip\]|wip:)\s*)+/i };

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

/** The way in which a host marks drafts in their titles. */
interface DraftMarker {
  /** Prefix that the gateway writes. */
  readonly prefix: string;
  /** All prefixes that the host recognizes. */
  readonly pattern: RegExp;
}

/** Returns the title to send. A prefix that the user has written stays, and makes the pull request a draft. */
export function joinTitle({ prefix, pattern }: DraftMarker, { title, draft }: { title: string; draft: boolean }): string {
  return draft && !pattern.test(title) ? prefix + title : title;
}

/** Splits a title that was received. */
export function splitTitle({ pattern }: DraftMarker, title: string): { title: string; draft: boolean } {
  return { title: title.replace(pattern, "") || title, draft: pattern.test(title) };
}
