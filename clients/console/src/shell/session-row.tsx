import CircleX from "lucide/dist/esm/icons/circle-x.mjs";
import GitMerge from "lucide/dist/esm/icons/git-merge.mjs";
import GitPullRequest from "lucide/dist/esm/icons/git-pull-request.mjs";
import GitPullRequestClosed from "lucide/dist/esm/icons/git-pull-request-closed.mjs";
import Lock from "lucide/dist/esm/icons/lock.mjs";
import type { JSX } from "preact";
import type { Comparison, SessionActivity, SessionPullRequest } from "#sdk";
import { Counts } from "../content/counts.tsx";
import { agentTitle } from "../gateway/agents.ts";
import { hasFailed, isActive } from "../gateway/open-comparisons.ts";
import { sessionPlace } from "../gateway/session-groups.ts";
import { now } from "../page/clock.ts";
import { ago } from "../page/format.ts";
import { Drawing } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { memo } from "../ui/memo.ts";
import { Dot } from "../ui/status.tsx";

const PULL_REQUEST_STATES = { merged: "Merged", closed: "Closed" };

interface SessionRowProps {
  readonly entry: SessionActivity;
  readonly isCurrent: boolean;
  readonly isUnread: boolean;
  /** Whether it names the repository, because its group does not. */
  readonly hasPlace: boolean;
  /** Open comparison that began in the session. The row leads to it while the session itself is idle. */
  readonly comparison: Comparison | undefined;
}

/** A session in the list: its state, name and age, and below them its agent, the size of its changes and its pull request. */
export const SessionRow = memo(({ entry, isCurrent, isUnread, hasPlace, comparison }: SessionRowProps) => {
  const { session, pendingRequests, activeTurn } = entry;
  const [state, word] = rowState(entry, isUnread);
  const isWaiting = state === "needs-you";
  const shown = state === "idle" || state === "unread" ? comparison : undefined;
  return (
    <li>
      <Link
        to={shown ? { page: "comparison", comparisonId: shown.id } : { page: "conversation", sessionId: session.id }}
        class="row"
        aria-current={isCurrent ? "page" : undefined}
      >
        <Dot state={shown && isActive(shown) ? "working" : state} />
        <span class="cut name" dir="auto" title={session.name}>
          {session.name}
        </span>
        <time>{ago(pendingRequests[0]?.ts ?? activeTurn?.startedAt ?? Date.parse(session.updatedAt), now.value)}</time>
        <span class="row-details">
          {session.visibility === "private" && (
            <span class="private-mark" role="img" aria-label="Private" title="Private">
              <Drawing node={Lock} size={12} />
            </span>
          )}
          <span class="cut">
            {shown
              ? `${shown.attempts.length} attempts · ${hasFailed(shown) ? "failed" : shown.state === "ready" ? "ready to compare" : shown.state}`
              : ((hasPlace ? sessionPlace(session)?.name : undefined) ?? agentTitle(session.agentType))}
            {word !== "" && <span class={state === "failed" ? "bad" : state === "working" ? "unseen" : ""}> · {word}</span>}
            {isUnread && <span class="unseen"> · Unread</span>}
          </span>
          {!isWaiting && !shown && session.changes !== undefined && (
            <Counts added={session.changes.additions} removed={session.changes.deletions} />
          )}
          {!isWaiting && session.pullRequest !== undefined && <PullRequestMark pullRequest={session.pullRequest} />}
        </span>
      </Link>
    </li>
  );
});

function rowState({ session, pendingRequests, pendingCount, activeTurn, failure }: SessionActivity, isUnread: boolean) {
  const asks = pendingRequests[0]?.type === "question_requested" ? "asks a question" : "asks for permission";
  if (pendingCount > 0) return ["needs-you", asks] as const;
  if (activeTurn !== null) return ["working", "Working"] as const;
  if (failure !== undefined) return ["failed", "Failed"] as const;
  return [isUnread ? "unread" : "idle", session.archived ? "Archived" : ""] as const;
}

function PullRequestMark({ pullRequest: { number, state, draft, checks } }: { pullRequest: SessionPullRequest }): JSX.Element {
  const has = (result: string) => checks.some((check) => check.state === result);
  const [icon, tone, note] =
    state !== "open"
      ? [state === "merged" ? GitMerge : GitPullRequestClosed, "", ""]
      : has("failed")
        ? [CircleX, "bad", "a check failed"]
        : has("pending")
          ? [GitPullRequest, "", "checks are running"]
          : [GitPullRequest, draft ? "" : "good", ""];
  return (
    <span class={`pull-request-mark ${tone}`} title={`Pull request #${number}${note && `: ${note}`}`}>
      <Drawing node={icon} size={13} />
      <span class="unseen">Pull request </span>
      {state === "open" ? `#${number}` : PULL_REQUEST_STATES[state]}
      {note !== "" && <span class="unseen">, {note}</span>}
    </span>
  );
}
