import type { ComponentChildren, JSX } from "preact";
import type { PullRequestCheck, PullRequestFeedback, PullRequestThread, Session, SessionPullRequest } from "#sdk";
import { visibleText } from "../content/visible-text.tsx";
import { mayChange } from "../gateway/may-change.ts";
import { counted } from "../page/format.ts";
import { Failure } from "../ui/failure.tsx";
import { Icon } from "../ui/icon.tsx";
import { GitIcon } from "./git-icons.tsx";
import { useFeedback } from "./pull-request/feedback.ts";
import { HostLink } from "./pull-request/host-link.tsx";
import { FeedbackActions, Thread } from "./pull-request/threads.tsx";

const CHECK_STATES = { pending: "Running", passed: "Passed", failed: "Failed", skipped: "Skipped" };

const PULL_REQUEST_STATES = { open: "Open", draft: "Draft", closed: "Closed", merged: "Merged" };

const TONES = { pending: "caution", passed: "good", failed: "bad", skipped: "soft" } as const;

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
  /** Whether it has only the new feedback, folded. */
  readonly isBrief?: boolean;
}

/** The pull request of a session with its checks and comments, and with what prevents its merge. */
export function PullRequestCard({ session, pullRequest, isBrief = false }: CardProps): JSX.Element {
  const { title, state, merge } = pullRequest;
  const { value: feedback, problem, reload } = useFeedback(session);
  return (
    <section class="card pull-request" aria-label="Pull request">
      <header>
        <PullRequestLink pullRequest={pullRequest} />
        <span class="cut push" dir="auto">
          {visibleText(title)}
        </span>
      </header>
      {problem !== null && <Failure message={problem} onRetry={reload} />}
      {feedback !== null && <FeedbackRows session={session} feedback={feedback} isBrief={isBrief} />}
      {state === "open" && !isBrief && (
        <OtherChecks checks={pullRequest.checks.filter((check) => feedback === null || check.state !== "failed")} />
      )}
      {merge?.message !== undefined && !isBrief && <p class="soft">Not merged yet. {merge.message}</p>}
    </section>
  );
}

function FeedbackRows({ session, feedback, isBrief }: { session: Session; feedback: PullRequestFeedback; isBrief: boolean }): JSX.Element {
  const shared = { sessionId: session.id, maySend: mayChange(session) };
  const checks = feedback.checks.filter(({ status }) => !isBrief || status === "new");
  const active = feedback.threads.filter(({ status }) => status === "new" || (status === "sent" && !isBrief));
  const others = isBrief ? [] : feedback.threads.filter((thread) => !active.includes(thread));
  const threadRow = (thread: PullRequestThread) => (
    <Row key={thread.id} name={nameOf(thread)} preview={previewOf(thread)} note={noteOf(thread)}>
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
          <FeedbackActions {...shared} item={check} />
        </Row>
      ))}
      {active.map(threadRow)}
      {others.length > 0 && <Row name={counted(others.length, "other comment")}>{others.map(threadRow)}</Row>}
    </>
  );
}

/** The end of a log. It is scrolled to its last line. */
function Log({ name, text }: { name: string; text: string }): JSX.Element {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
    <section class="check-log" tabIndex={0} aria-label={`End of the log of ${name}`}>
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
            <span class={TONES[check.state]}>{stateOf(check)}</span>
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

function nameOf({ path, line, comments }: PullRequestThread): string {
  if (path === undefined) return comments[0]?.author ?? "";
  return line === undefined ? path : `${path}:${line}`;
}

/** Returns the start of a thread, with its author unless that is its name. Pure. */
function previewOf({ path, comments: [first] }: PullRequestThread): string | undefined {
  return first && `${path === undefined ? "" : `${first.author}: `}${first.body.slice(0, PREVIEW_LENGTH)}`;
}

function noteOf({ review, outdated, status }: PullRequestThread): string {
  return [review && REVIEWS[review], outdated && "Outdated", THREAD_STATES[status]].filter(Boolean).join(" · ");
}

function stateOf({ state, optional }: PullRequestCheck): string {
  return optional ? "Allowed to fail" : CHECK_STATES[state];
}

/** Returns the checks of a pull request that are in a state. Pure. */
function checksIn({ checks }: SessionPullRequest, state: PullRequestCheck["state"]): PullRequestCheck[] {
  return checks.filter((check) => check.state === state);
}

function statusOf(pullRequest: SessionPullRequest): [tone: string, status: string] {
  const { state, draft } = pullRequest;
  if (state !== "open") return [state === "merged" ? "good" : "soft", PULL_REQUEST_STATES[state]];
  const worst = (["failed", "pending", "passed"] as const).find((each) => checksIn(pullRequest, each).length > 0);
  if (worst === undefined) return ["soft", PULL_REQUEST_STATES[draft ? "draft" : "open"]];
  const result = `${counted(checksIn(pullRequest, worst).length, "check")} ${worst === "pending" ? "running" : worst}`;
  return [TONES[worst], draft ? `${PULL_REQUEST_STATES.draft} · ${result}` : result];
}
