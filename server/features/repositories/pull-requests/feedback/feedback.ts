import { hash } from "node:crypto";
import type {
  FeedbackSummary,
  PullRequestCheck,
  PullRequestFeedback,
  PullRequestThread,
  SessionPullRequest,
} from "../../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../../core/request/gateway-error.ts";
import { truncate } from "../../../../core/security/error-message.ts";
import { omitUndefined } from "../../../../core/util/objects.ts";
import { excerpt } from "../../../../core/util/text.ts";
import type { CommentedLines, HostedThread } from "../hosts/code-host.ts";

/* Decides which feedback on a pull request the agent still has to get. Pure. */

/** Maximum lengths of a comment and of a quoted line, in code points. */
const MAX_BODY = 8000;
const MAX_QUOTE = 300;
/** An HTML comment, or the code in which one is shown. */
const HIDDEN = /(```[\s\S]*?(?:```|$)|`[^`\n]*`)|<!--[\s\S]*?(?:-->|$)/g;

/** A thread with the ID of its present content. */
export interface Thread extends HostedThread {
  readonly id: string;
}

/** Returns a short hash, in the form of a `FeedbackId`. */
export function digest(...parts: unknown[]): string {
  return hash("sha256", JSON.stringify(parts)).slice(0, 12);
}

/** Returns the threads that have text, without what the host's pages hide from their readers. */
export function visibleThreads(threads: readonly HostedThread[]): Thread[] {
  return threads.flatMap((thread) => {
    const comments = thread.comments
      .map((comment) => ({ ...comment, body: excerpt(comment.body.replace(HIDDEN, "$1").trim(), MAX_BODY) }))
      .filter(({ body }) => body !== "");
    return comments.length === 0 ? [] : [{ ...thread, comments, id: digest(thread.key, comments) }];
  });
}

export function checkId({ commit }: Pick<SessionPullRequest, "commit">, { name, url }: PullRequestCheck): string {
  return digest(commit, name, url);
}

function statusOf({ id, isResolved, review, path, comments }: Thread, sent: readonly string[]): PullRequestThread["status"] {
  if (isResolved) return "resolved";
  if (sent.includes(id)) return "sent";
  const isReport = review !== "changesRequested" && path === undefined && comments.every(({ isBot }) => isBot);
  return review === "approved" || isReport ? "note" : "new";
}

/** Returns the summary of a pull request's feedback; undefined if it has none. */
export function summarize(
  pullRequest: Pick<SessionPullRequest, "commit" | "checks">,
  threads: readonly Thread[],
  sent: string[],
): FeedbackSummary | undefined {
  const failed = pullRequest.checks.filter(({ state }) => state === "failed").map((check) => checkId(pullRequest, check));
  if (threads.length + failed.length + sent.length === 0) return undefined;
  const statuses = threads.map((thread) => statusOf(thread, sent));
  return {
    comments: statuses.filter((status) => status === "new").length,
    checks: failed.filter((id) => !sent.includes(id)).length,
    version: digest(
      pullRequest.commit,
      threads.map(({ id }) => id),
      statuses,
      failed,
      sent,
    ),
    sent,
  };
}

/** Returns the items with these IDs, by default the new ones. @throws GatewayError CONFLICT, INVALID_STATE */
export function selected({ threads, checks }: PullRequestFeedback, ids: readonly string[] | undefined): PullRequestFeedback {
  const all = [...threads, ...checks];
  const known = new Set(all.map(({ id }) => id));
  const missing = ids?.findIndex((id) => !known.has(id)) ?? -1;
  if (missing >= 0) {
    const details = [{ path: `/ids/${missing}`, message: "must be in the current feedback" }];
    throw new GatewayError("CONFLICT", "The feedback has changed. Read it again.", { details });
  }
  const isChosen = ({ id, status }: (typeof all)[number]) => ids?.includes(id) ?? status === "new";
  if (!all.some(isChosen)) throw new GatewayError("INVALID_STATE", "The pull request has no new comments or failed checks.");
  return { threads: threads.filter(isChosen), checks: checks.filter(isChosen) };
}

/** Returns a thread as clients get it. */
export function toThreadView(thread: Thread, sent: readonly string[]): PullRequestThread {
  const { id, review, path, lines, url, comments } = thread;
  const { line, side, startLine, quote, isOutdated } = lines ?? {};
  return {
    id,
    status: statusOf(thread, sent),
    ...omitUndefined({ review, path, line, side, quote: quote && truncate(quote, MAX_QUOTE) }),
    ...(startLine != null && startLine > 0 && startLine < (line ?? 0) && { startLine }),
    ...(isOutdated && { outdated: true }),
    ...(url !== undefined && /^https?:\/\//i.test(url) && { url }),
    comments,
  };
}

/** Finds commented lines in a newer version of their file: at the nearest line with the same text. @param file its lines */
export function relocate(lines: CommentedLines, file: readonly string[]): CommentedLines {
  const { line, startLine, quote } = lines;
  if (quote === undefined || lines.isOutdated || file[line - 1] === quote) return lines;
  // A line such as `}` is everywhere.
  const shifts = /[\p{L}\p{N}]/u.test(quote) ? file.flatMap((text, index) => (text === quote ? [index + 1 - line] : [])) : [];
  const [shift] = shifts.sort((one, other) => Math.abs(one) - Math.abs(other));
  return shift === undefined ? { ...lines, isOutdated: true } : { ...lines, line: line + shift, startLine: startLine && startLine + shift };
}
