import { type CommentedLines, type HostedThread, lastLineOf } from "../code-host.ts";

interface Comment {
  readonly id: number | bigint;
  readonly user: { readonly login: string; readonly type: string } | null;
  readonly body?: string;
  readonly html_url: string;
  readonly created_at?: string;
  /** A review has this instead of `created_at`. */
  readonly submitted_at?: string;
  /** Set if somebody has hidden it, for example as spam. */
  readonly minimized?: object | null;
}

interface LineComment extends Comment {
  readonly node_id: string;
  readonly pull_request_review_id: number | bigint | null;
  readonly in_reply_to_id?: number | bigint;
  readonly path: string;
  readonly diff_hunk: string;
  readonly subject_type?: string;
  readonly side?: string;
  /** Null once the line has changed. */
  readonly line?: number | null;
  readonly start_line?: number | null;
  readonly original_line?: number | null;
  readonly original_start_line?: number | null;
}

/** State of a thread on lines, which only the GraphQL API shows. */
export interface ThreadState {
  readonly id: string;
  readonly isResolved: boolean;
  readonly viewerCanResolve: boolean;
  /** Has the node ID of the first comment. */
  readonly comments: { readonly nodes: readonly { readonly id: string }[] };
}

/** The three lists in which GitHub has the comments of a pull request. */
interface CommentLists {
  readonly reviews: readonly (Comment & { readonly state: string })[];
  readonly onLines: readonly LineComment[];
  readonly general: readonly Comment[];
  readonly states: readonly ThreadState[];
}

const REVIEW_RESULTS: Readonly<Record<string, HostedThread["review"]>> = { APPROVED: "approved", CHANGES_REQUESTED: "changesRequested" };

/** Returns the threads of a pull request, without the review that the token's user is still writing. Pure. */
export function toThreads({ reviews, onLines, general, states }: CommentLists): HostedThread[] {
  const pending = new Set<number | bigint | null>(reviews.filter(({ state }) => state === "PENDING").map(({ id }) => id));
  const published = onLines.filter((comment) => !pending.has(comment.pull_request_review_id));
  const submissions = new Map<unknown, string | undefined>(reviews.map(({ id, submitted_at: time }) => [id, time]));
  return [
    ...reviews
      .filter(({ id }) => !pending.has(id))
      .map((each) => ({ ...toThread("review", each), isResolved: each.state === "DISMISSED", review: REVIEW_RESULTS[each.state] })),
    ...[...Map.groupBy(published, (comment) => comment.in_reply_to_id ?? comment.id).values()].flatMap((thread) =>
      thread.slice(0, 1).map((first) => ({
        ...toThread("line", first),
        ...resolutionOf(states.find(({ comments }) => comments.nodes[0]?.id === first.node_id)),
        path: first.path,
        lines: linesOf(first),
        comments: thread.map((each) => toComment(each, submissions.get(each.pull_request_review_id))),
      })),
    ),
    ...general.map((each) => toThread("comment", each)),
  ];
}

/** Returns the ID of the first comment of a thread on lines; null for other threads, which have no replies. */
export function firstLineComment({ key }: HostedThread): number | null {
  const [kind, id] = key.split(" ");
  return kind === "line" ? Number(id) : null;
}

function resolutionOf(state: ThreadState | undefined): Pick<HostedThread, "isResolved" | "resolveKey"> {
  return { isResolved: state?.isResolved ?? false, resolveKey: state?.viewerCanResolve ? state.id : undefined };
}

function linesOf(comment: LineComment): CommentedLines | undefined {
  const isOutdated = comment.line == null;
  const [line, startLine] = isOutdated ? [comment.original_line, comment.original_start_line] : [comment.line, comment.start_line];
  if (line == null || comment.subject_type === "file") return undefined;
  return { side: comment.side === "LEFT" ? "old" : "new", line, startLine, quote: lastLineOf(comment.diff_hunk), isOutdated };
}

function toThread(kind: string, found: Comment): HostedThread {
  return { key: `${kind} ${found.id}`, isResolved: found.minimized != null, url: found.html_url, comments: [toComment(found)] };
}

/** @param submittedAt time of its review, before which a comment was only a draft */
function toComment(comment: Comment, submittedAt = comment.submitted_at ?? ""): HostedThread["comments"][number] {
  const { user, body, created_at: writtenAt = "" } = comment;
  // biome-ignore lint/complexity/useMathMinMax: the times are strings
  const createdAt = submittedAt > writtenAt ? submittedAt : writtenAt;
  return { author: user?.login ?? "ghost", body: body ?? "", createdAt, ...(user?.type === "Bot" && { isBot: true }) };
}
