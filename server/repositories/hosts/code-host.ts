import type {
  MergeMethod,
  MergeStatus,
  PullRequestCheck,
  PullRequestComment,
  PullRequestThread,
  SessionPullRequest,
} from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { HostNotPermittedError } from "../../core/security/restricted-fetch.ts";

/** Timeout for a response of a host in ms, and its maximum size in bytes. */
export const BOUNDS = { timeoutMs: 15_000, maxBytes: 8 * 1024 * 1024 };
export const GITLAB_DRAFT: DraftMarker = { prefix: "Draft: ", pattern: /^(?:(?:\[draft\]|\(draft\)|draft:)\s*)+/i };
/** The defaults of `WORK_IN_PROGRESS_PREFIXES`. */
export const GITEA_DRAFT: DraftMarker = { prefix: "WIP: ", pattern: /^(?:(?:\[wip\]|wip:)\s*)+/i };

/** A pull request as its host reports it. */
export interface HostedPullRequest extends Omit<SessionPullRequest, "checks" | "commit" | "feedback" | "merge"> {
  /** Null while the host has not determined it. After a merge, it stays the same when the branch moves. */
  readonly commit: string | null;
  readonly body: string;
  readonly author: string;
  readonly createdAt: string;
  /** Changes with most activity, such as a comment, but not with all. */
  readonly revision?: string | undefined;
}

/** A check as its host reports it. */
export interface HostedCheck extends PullRequestCheck {
  /** Reads the end of its log; null if it has none. Throws like a `CodeHost`. */
  readonly readLog?: () => Promise<string | null>;
  /** Reads the messages that it has attached to files, one line for each. Throws like a `CodeHost`. */
  readonly readAnnotations?: () => Promise<string[]>;
  readonly description?: string | null | undefined;
  /** Value for `CodeHost.rerun`. Checks that can only run together share it. Absent unless it has failed or was cancelled. */
  readonly rerunKey?: string | undefined;
}

/** The checks of a commit, without superseded runs. */
export interface HostedChecks {
  readonly checks: HostedCheck[];
  /** Explanation for people, if some checks cannot be read. */
  readonly problem?: string | undefined;
}

/** A comment as its host reports it. */
export interface HostedComment extends PullRequestComment {
  /** Time of its creation, in ISO 8601. */
  readonly createdAt: string;
}

/** A thread as its host reports it. An approval is one too, even without text. */
export interface HostedThread {
  readonly comments: readonly HostedComment[];
  /** Unique within the pull request. */
  readonly key: string;
  readonly isResolved: boolean;
  /** Value for `CodeHost.resolve`. Absent if the thread cannot be resolved. */
  readonly resolveKey?: string | undefined;
  readonly review?: PullRequestThread["review"];
  readonly url?: string | undefined;
  readonly path?: string | undefined;
  readonly lines?: CommentedLines | undefined;
}

/** The lines that a thread is about. */
export interface CommentedLines {
  readonly side: "old" | "new";
  readonly line: number;
  readonly startLine?: number | null | undefined;
  /** Text of `line`. */
  readonly quote?: string | undefined;
  /** Commit in which the lines are counted, if the host sends no quote. */
  readonly commit?: string | null | undefined;
  readonly isOutdated?: boolean;
}

/** A merge that the host's status permits. */
export interface MergeRequest extends Pick<MergeStatus, "usesQueue">, Pick<SessionPullRequest, "number" | "commit"> {
  readonly method: MergeMethod;
}

/** Properties of a pull request that its author chooses. */
export type PullRequestFields = Pick<HostedPullRequest, "title" | "body" | "base" | "draft">;

/**
 * The pull requests of one repository at GitHub, GitLab, Gitea or Forgejo. All methods throw a `GatewayError`: INTEGRATION_REFUSED,
 * INTEGRATION_UNAVAILABLE, NOT_FOUND or INVALID_MESSAGE. A change that returns nothing is only accepted; the caller reads the result back.
 */
export interface CodeHost {
  /** Looks the repository up again, because another one can take its path. Absent if each request names the path. */
  reopen?(): Promise<CodeHost>;
  /**
   * Returns the host of another repository at this server, with the same token, whose heads are branches of this one. Returns null unless
   * this one is a fork.
   *
   * @param path of the other repository's URL
   */
  upstream(path: string): Promise<CodeHost | null>;
  /** Lists the open pull requests of a branch of the repository itself, not those of forks. See `upstream` for the exception. */
  openFor(head: string): Promise<HostedPullRequest[]>;
  /** Like `openFor`, for those that were merged recently. */
  mergedFor(head: string): Promise<HostedPullRequest[]>;
  read(number: number): Promise<HostedPullRequest>;
  create(head: string, fields: PullRequestFields): Promise<HostedPullRequest>;
  update(current: HostedPullRequest, fields: PullRequestFields): Promise<HostedPullRequest>;
  checks(pullRequest: Pick<SessionPullRequest, "number" | "commit">): Promise<HostedChecks>;
  /**
   * Lists the visible checks that have failed for a commit of a base branch, without cancelled ones. A check is listed under each name that
   * `checks` can give it in a pull request.
   */
  failedOnBranch(branch: string, commit: string): Promise<string[]>;
  /** Runs checks again. @param key their `rerunKey` */
  rerun(key: string): Promise<void>;
  /** Lists the published threads, without the notes that the host writes itself. */
  threads(pullRequest: Pick<SessionPullRequest, "number" | "url">): Promise<HostedThread[]>;
  /** Whether the author of a comment has write access to the repository. Throws if the token may not find that out. */
  canWrite(account: string): Promise<boolean>;
  /** Adds a comment to a thread, or to the pull request if the host has no replies to that thread. */
  reply(number: number, thread: HostedThread, body: string): Promise<void>;
  /** Resolves a thread. @param key its `resolveKey` */
  resolve(number: number, key: string): Promise<void>;
  /** Adds reviewers, or asks them again. */
  requestReview(number: number, reviewers: readonly string[]): Promise<void>;
  mergeStatus(pullRequest: Pick<SessionPullRequest, "number" | "checks">): Promise<MergeStatus>;
  /** Merges only if the commit is still the newest one. */
  merge(request: MergeRequest): Promise<void>;
  /** Lets the host merge once its rules are met, if the commit is still the newest one. */
  enableAutoMerge(request: MergeRequest): Promise<void>;
  /** Whether the automatic merge is on. Takes fewer requests than `mergeStatus`, and throws if the token cannot see that. */
  hasAutoMerge(number: number): Promise<boolean>;
  cancelAutoMerge(number: number): Promise<void>;
  /** Removes a pull request from the merge queue or merge train, if it is in one. */
  leaveQueue(number: number): Promise<void>;
  /** Returns the commit of a branch in the repository that has the heads of pull requests; null if it has no such branch. */
  branchCommit(branch: string): Promise<string | null>;
  /** Lists the open pull requests whose base is a branch of that repository. */
  basedOn(branch: string): Promise<HostedPullRequest[]>;
  /** Deletes a branch of that repository. */
  deleteBranch(branch: string): Promise<void>;
}

/** A host's rejection of a request. Its message can advise to change a credential of the tenant. */
export class HostRejection extends GatewayError {
  /** The explanation for a user's own login, to which that advice does not apply. */
  readonly withoutAdvice: string;

  constructor(code: GatewayError["code"], message: string, withoutAdvice = message) {
    super(code, message);
    this.withoutAdvice = withoutAdvice;
  }
}

/** Returns the error for a request that has got no response. */
export function unreachable(service: string, error: unknown): GatewayError {
  const unavailable = (message: string) => new GatewayError("INTEGRATION_UNAVAILABLE", message);
  const { name, message } = error instanceof Error ? error : new Error(String(error));
  if (error instanceof HostNotPermittedError)
    return unavailable(`${message} The operator can permit the network with INTEGRATION_NETWORKS.`);
  return unavailable(
    name === "TimeoutError" ? `${service} has not responded in time.` : `${service} cannot be reached: ${safeMessage(message)}`,
  );
}

/** Returns the error for a request that has to wait for a rate limit. */
export function limited(service: string, retryAfterMs: number): GatewayError {
  const message = `${service} limits the requests of this token. Retry in ${Math.ceil(retryAfterMs / 1000)} s.`;
  return new GatewayError("INTEGRATION_UNAVAILABLE", message, { retryAfterMs });
}

/** Returns the text of the commented line, with which the hunk of a comment ends. */
export function lastLineOf(hunk: string): string | undefined {
  return hunk
    .split(/\r?\n/)
    .findLast((line) => /^[ +-]/.test(line))
    ?.slice(1);
}

/** Maximum number of pages that are read of a list. */
export const MAX_PAGES = 20;

/** State of a check, with a cancellation as a separate value. */
export type CheckResult = PullRequestCheck["state"] | "cancelled";

/** Returns a check. Anybody who can report a check chooses its URL, so only that of a web page is kept. */
export function toCheck(name: string, result: CheckResult, url: string | null | undefined): PullRequestCheck {
  const state = result === "cancelled" ? ({ state: "skipped", cancelled: true } as const) : { state: result };
  return { name, ...state, ...(typeof url === "string" && /^https?:\/\//i.test(url) ? { url } : {}) };
}

/** Returns the distinct names of the failed checks. */
export function failedNames({ checks }: HostedChecks): string[] {
  return [...new Set(checks.filter(({ state }) => state === "failed").map(({ name }) => name))];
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
