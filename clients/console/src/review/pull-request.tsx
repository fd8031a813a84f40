import type { ComponentChildren, JSX } from "preact";
import type { PullRequestCheck, PullRequestFeedback, PullRequestThread, Session, SessionPullRequest } from "#sdk";
import { unblockingStep } from "../../../shared/next-step.ts";
import { checkResult, overallResult, waitingNotes } from "../../../shared/pull-request-text.ts";
import { visibleText } from "../content/visible-text.tsx";
import { mayChange } from "../gateway/may-change.ts";
import { rest } from "../gateway/rest.ts";
import { counted } from "../page/format.ts";
import { Failure } from "../ui/failure.tsx";
import { Icon } from "../ui/icon.tsx";
import { GitIcon } from "./git-icons.tsx";
import { useFeedback } from "./pull-request/feedback.ts";
import { HostLink } from "./pull-request/host-link.tsx";
import { deletingBranches, type StepAction, stepAction } from "./pull-request/steps.ts";
import { Actions, FeedbackActions, Thread, threadKey, threadName } from "./pull-request/threads.tsx";

const CHECK_STATES = {
  pending: "Running",
  passed: "Passed",
  failed: "Failed",
  skipped: "Skipped",
  cancelled: "Cancelled",
  "allowed to fail": "Allowed to fail",
};

const PULL_REQUEST_STATES = { open: "Open", draft: "Draft", closed: "Closed", merged: "Merged" };

const TONES = {
  pending: "caution",
  passed: "good",
  failed: "bad",
  skipped: "soft",
  cancelled: "caution",
  "allowed to fail": "soft",
} as const;

const THREAD_STATES = { new: "", sent: "Sent", resolved: "Resolved", note: "" };

const REVIEWS = { approved: "Approved", changesRequested: "Changes requested" };

/** Number of characters of a comment that its row can show. */
const PREVIEW_LENGTH = 200;

/** The number of a pull request as a link, with its state or the result of its checks. */
export function PullRequestLink({ pullRequest }: { pullRequest: SessionPullRequest }): JSX.Element {
  const [tone, status] = statusOf(pullRequest);
  return (
    <span class={`pull-request-link ${tone}`}>
      <HostLink url={pullRequest.url}>
        <GitIcon name="pullRequest" size={14} />
        <span class="unseen">Pull request </span>#{pullRequest.number} · {status}
      </HostLink>
    </span>
  );
}

interface CardProps {
  readonly session: Session;
  readonly pullRequest: SessionPullRequest;
  /** Whether it has only the new feedback, folded, and no list of checks. */
  readonly isBrief?: boolean;
}

/** The pull request of a session with its checks and comments, and with what prevents its merge. */
export function PullRequestCard({ session, pullRequest, isBrief = false }: CardProps): JSX.Element {
  const { title, state } = pullRequest;
  const { value: feedback, problem, reload } = useFeedback(session);
  return (
    <section class="card pull-request" aria-label="Pull request">
      <header>
        <PullRequestLink pullRequest={pullRequest} />
        <span class="cut push" dir="auto">
          {visibleText(title)}
        </span>
      </header>
      <Failure message={problem} onRetry={reload} />
      {feedback !== null && <FeedbackRows session={session} feedback={feedback} isBrief={isBrief} />}
      {state === "open" && !isBrief && (
        <OtherChecks checks={pullRequest.checks.filter((check) => feedback === null || check.state !== "failed")} />
      )}
      <MergeState session={session} pullRequest={pullRequest} />
    </section>
  );
}

/** The rule that a pull request waits for, or its leftover branch, with the actions for them. */
function MergeState({ session, pullRequest }: CardProps): JSX.Element | null {
  const { head, canDeleteBranch } = pullRequest;
  const leftover = deletingBranches.value.includes(session.id)
    ? `Deleting the branch ${head}…`
    : `The server still has the branch ${head}.`;
  const notes = canDeleteBranch ? [leftover] : waitingNotes(pullRequest);
  if (notes.length === 0) return null;
  const steps = [unblockingStep(pullRequest), "cancelAutoMerge", "deleteBranch"] as const;
  return (
    <div class="merge-state">
      <p class="soft">{visibleText(notes.join(" "))}</p>
      <Actions actions={steps.map((step) => stepAction(session, step))} />
    </div>
  );
}

function FeedbackRows({ session, feedback, isBrief }: { session: Session; feedback: PullRequestFeedback; isBrief: boolean }): JSX.Element {
  const shared = { sessionId: session.id, maySend: mayChange(session) };
  const checks = feedback.checks.filter(({ status }) => !isBrief || status === "new");
  const active = feedback.threads.filter(({ status, canResolve }) => status === "new" || ((status === "sent" || canResolve) && !isBrief));
  const others = isBrief ? [] : feedback.threads.filter((thread) => !active.includes(thread));
  const threadRow = (thread: PullRequestThread) => (
    <Row key={threadKey(thread)} name={threadName(thread)} preview={previewOf(thread)} note={noteOf(thread)}>
      {thread.quote && <code class="quoted-line cut">{visibleText(thread.quote)}</code>}
      <Thread {...shared} item={thread} />
    </Row>
  );
  return (
    <>
      {checks.map((check, index) => (
        <Row
          key={check.id}
          name={check.name}
          note={check.status === "sent" ? "Failed · Sent" : "Failed"}
          tone="bad"
          isOpen={!isBrief && index === 0 && check.status === "new" && check.log !== undefined}
        >
          {check.log === undefined ? (
            <p class="soft">The server gives no log for this check.</p>
          ) : (
            <Log name={check.name} text={check.log} />
          )}
          <FeedbackActions {...shared} item={check} actions={[rerunAction(session, check.name)]} />
        </Row>
      ))}
      {active.map(threadRow)}
      {others.length > 0 && <Row name={counted(others.length, "other comment")}>{others.map(threadRow)}</Row>}
    </>
  );
}

function rerunAction({ id: sessionId, pullRequest }: Session, name: string): StepAction | undefined {
  if (!pullRequest?.checks.some((check) => check.name === name && check.canRerun)) return undefined;
  return ["Run again", () => rest.sessionPullRequests.rerunChecks({ sessionId, body: { names: [name] } })];
}

/** An excerpt of a log. It is scrolled to its last line. */
function Log({ name, text }: { name: string; text: string }): JSX.Element {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
    <section class="check-log" tabIndex={0} aria-label={`Log of ${name}`}>
      <pre>{visibleText(text)}</pre>
    </section>
  );
}

function OtherChecks({ checks }: { checks: readonly PullRequestCheck[] }): JSX.Element | null {
  if (checks.length === 0) return null;
  const counts = [...Map.groupBy(checks, stateOf)].map(([state, { length }]) => `${length} ${state.toLowerCase()}`);
  return (
    <Row name="Checks" note={counts.join(", ")}>
      <ul>
        {checks.map((check, index) => (
          <li key={index}>
            <HostLink url={check.url}>{visibleText(check.name)}</HostLink>
            <span class={TONES[checkResult(check)]}>{stateOf(check)}</span>
          </li>
        ))}
      </ul>
    </Row>
  );
}

interface RowProps {
  readonly name: string;
  /** Start of the content, shown while it is folded. */
  readonly preview?: string | undefined;
  readonly note?: string;
  readonly tone?: string;
  readonly isOpen?: boolean;
  readonly children: ComponentChildren;
}

/** One line of the card, which unfolds. */
function Row({ name, preview, note, tone = "soft", isOpen = false, children }: RowProps): JSX.Element {
  return (
    <details class="feedback-row" open={isOpen}>
      <summary>
        <Icon name="open" size={14} />
        <span class="cut">{visibleText(name)}</span>
        <span class="cut soft preview-text">{preview && visibleText(preview)}</span>
        <span class={tone}>{note}</span>
      </summary>
      <div>{children}</div>
    </details>
  );
}

/** Returns the start of a thread, with its author unless that is its name. Pure. */
function previewOf({ path, comments: [first] }: PullRequestThread): string | undefined {
  return first && `${path === undefined ? "" : `${first.author}: `}${first.body.slice(0, PREVIEW_LENGTH)}`;
}

function noteOf({ review, outdated, status }: PullRequestThread): string {
  return [review && REVIEWS[review], outdated && "Outdated", THREAD_STATES[status]].filter(Boolean).join(" · ");
}

function stateOf(check: PullRequestCheck): string {
  return CHECK_STATES[checkResult(check)];
}

function statusOf(pullRequest: SessionPullRequest): [tone: string, status: string] {
  const { state, draft, checks, merge } = pullRequest;
  if (state !== "open") return [state === "merged" ? "good" : "soft", PULL_REQUEST_STATES[state]];
  if (merge?.blocker === "queued") return ["soft", "In the merge queue"];
  if (merge?.removedFromQueue !== undefined) return ["bad", "Removed from the queue"];
  const worst = overallResult(pullRequest);
  if (worst === "unreadable") return ["caution", "Checks unreadable"];
  if (worst === undefined) return ["soft", PULL_REQUEST_STATES[draft ? "draft" : "open"]];
  const result = `${counted(checks.filter((check) => checkResult(check) === worst).length, "check")} ${worst === "pending" ? "running" : worst}`;
  return [TONES[worst], draft ? `${PULL_REQUEST_STATES.draft} · ${result}` : result];
}
