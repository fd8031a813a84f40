import { hash } from "node:crypto";
import type {
  FeedbackSummary,
  PullRequestCheck,
  PullRequestFeedback,
  PullRequestThread,
  SessionPullRequest,
} from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { truncate } from "../../../core/security/error-message.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { excerpt } from "../../../core/util/text.ts";
import type { CommentedLines, HostedComment, HostedThread } from "../../hosts/code-host.ts";

/* Decides which feedback on a pull request the agent still has to get. Pure. */

/** Maximum lengths of a comment and of a quoted line, in code points. */
const MAX_BODY = 8000;
const MAX_QUOTE = 300;
/** An HTML comment, or the code in which one is shown. */
const HIDDEN = /(```[\s\S]*?(?:```|$)|`[^`\n]*`)|<!--[\s\S]*?(?:-->|$)/g;
/** Hidden end of the replies that members write through the gateway. Their account can also be that of a reviewer. */
export const REPLY_MARK = "<!-- diminuendo:reply -->";

/** A thread with the ID of its present content. */
export interface Thread extends Omit<HostedThread, "comments">, Pick<PullRequestThread, "id" | "comments"> {
  /** IDs that it had before each of the author's answers at its end. Those add no work. */
  readonly earlierIds: readonly string[];
  /** Whether it asks nothing of the agent. */
  readonly isNote: boolean;
}

/** Returns a short hash, in the form of a `FeedbackId`. */
export function digest(...parts: unknown[]): string {
  return hash("sha256", JSON.stringify(parts)).slice(0, 12);
}

export function isGatewayReply({ body }: HostedComment): boolean {
  return body.trimEnd().endsWith(REPLY_MARK);
}

/** Returns the threads that have text, without what the host's pages hide from their readers. @param author of the pull request */
export function visibleThreads(threads: readonly HostedThread[], author?: string): Thread[] {
  const isApproved = approvalTest(threads);
  const ofReviewers = threads.flatMap(({ comments }) => comments).filter((each) => each.author !== author && !each.isBot && textOf(each));
  return threads.flatMap((thread) => {
    const { key, review, path } = thread;
    const written = thread.comments.filter((comment) => textOf(comment) !== "");
    if (written.length === 0) return [];
    // Unless they respond to somebody else, the author reviews the work of their own agent.
    const isResponse = (comment: HostedComment) =>
      written[0]?.author !== author || (path === undefined && ofReviewers.some((other) => timeOf(other) < timeOf(comment)));
    const isAnswer = (comment: HostedComment) => isGatewayReply(comment) || (comment.author === author && isResponse(comment));
    const requests = written.slice(0, written.findLastIndex((comment) => !isAnswer(comment)) + 1);
    const isReport = review !== "changesRequested" && path === undefined && requests.every(({ isBot }) => isBot);
    const isNote = review === "approved" || isReport || requests.every(isApproved);
    // Stored IDs depend on the fields of a comment, and on their order.
    const comments = written.map(({ createdAt: _createdAt, ...comment }) => ({ ...comment, body: textOf(comment) }));
    const earlierIds = [...comments.keys()].slice(requests.length).map((count) => digest(key, comments.slice(0, count)));
    return [{ ...thread, comments, id: digest(key, comments), earlierIds, isNote }];
  });
}

/** Returns a test of whether a person has approved after a comment whose writer does not still request changes. */
function approvalTest(threads: readonly HostedThread[]): (comment: HostedComment) => boolean {
  const reviews = threads
    .flatMap(({ review, isResolved, comments: [first] }) => (review && first && !isResolved ? [{ ...first, review }] : []))
    .sort((one, other) => timeOf(one) - timeOf(other));
  const standing = new Map(reviews.map(({ author, review }) => [author, review]));
  const approval = reviews.findLast(({ author, isBot }) => standing.get(author) === "approved" && !isBot);
  return (comment) => approval !== undefined && timeOf(comment) < timeOf(approval) && standing.get(comment.author) !== "changesRequested";
}

function textOf({ body }: Pick<HostedComment, "body">): string {
  return excerpt(body.replace(HIDDEN, "$1").trim(), MAX_BODY);
}

function timeOf({ createdAt }: HostedComment): number {
  return Date.parse(createdAt);
}

export function checkId({ commit }: Pick<SessionPullRequest, "commit">, { name, url }: PullRequestCheck): string {
  return digest(commit, name, url);
}

/** Returns the IDs of a commit's checks that no longer fail. Some keep their ID when they run again, but their next failure is new. */
export function supersededFailures(known: SessionPullRequest | null, current: Pick<SessionPullRequest, "commit" | "checks">): string[] {
  const failed = failedIds(current);
  return known?.commit === current.commit ? failedIds(known).filter((id) => !failed.includes(id)) : [];
}

function failedIds(pullRequest: Pick<SessionPullRequest, "commit" | "checks">): string[] {
  return pullRequest.checks.filter(({ state }) => state === "failed").map((check) => checkId(pullRequest, check));
}

function statusOf({ id, earlierIds, isResolved, isNote }: Thread, sent: readonly string[]): PullRequestThread["status"] {
  if (isResolved) return "resolved";
  if ([id, ...earlierIds].some((each) => sent.includes(each))) return "sent";
  return isNote ? "note" : "new";
}

/** Returns the summary of a pull request's feedback; undefined if it has none. */
export function summarize(
  pullRequest: Pick<SessionPullRequest, "commit" | "checks">,
  threads: readonly Thread[],
  sent: string[],
): FeedbackSummary | undefined {
  const failed = failedIds(pullRequest);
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
  if (missing >= 0) throw changedFeedback(`/ids/${missing}`);
  const isChosen = ({ id, status }: (typeof all)[number]) => ids?.includes(id) ?? status === "new";
  if (!all.some(isChosen)) throw new GatewayError("INVALID_STATE", "The pull request has no new comments or failed checks.");
  return { threads: threads.filter(isChosen), checks: checks.filter(isChosen) };
}

/** Returns the error for a field with an ID that the feedback no longer has. */
export function changedFeedback(path: string): GatewayError {
  const details = [{ path, message: "must be in the current feedback" }];
  return new GatewayError("CONFLICT", "The feedback has changed. Read it again.", { details });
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
    ...(thread.resolveKey !== undefined && !thread.isResolved && { canResolve: true }),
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
