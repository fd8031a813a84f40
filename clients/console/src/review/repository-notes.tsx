import type { JSX } from "preact";
import type { Session } from "#sdk";
import type { SessionView } from "#sdk/view";
import { waitingNotes } from "../../../shared/pull-request-text.ts";
import { isReviewer } from "../../../shared/review-terms.ts";
import { visibleText } from "../content/visible-text.tsx";
import { Icon } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { Dot } from "../ui/status.tsx";
import { BriefReview } from "./findings/review-card.tsx";
import { hasNewFeedback } from "./pull-request/steps.ts";
import { PullRequestCard } from "./pull-request.tsx";
import { cloningText } from "./session-origin.ts";

/** The progress of cloning, the reason why it has failed, or what the clone lacks. */
export function CloneNote({ session }: { session: Session }): JSX.Element | null {
  const origin = session.source;
  if (origin === undefined) return null;
  const { name, state, message } = origin;
  if (state === "cloning") {
    return (
      <p class="note">
        <Dot state="working" />
        {cloningText(origin)}
      </p>
    );
  }
  if (state === "ready" && message === undefined) return null;
  return (
    <p class={state === "failed" ? "note bad" : "note"}>
      <Icon name="alert" />
      <span>
        {(message ?? `${name} could not be cloned.`).split("\n").map((line) => (
          <span key={line} class="clone-note">
            {visibleText(line)}
          </span>
        ))}
        {state === "failed" && <span class="clone-note">The next turn tries again.</span>}
      </span>
    </p>
  );
}

/** The note of a finished clone, which concerns the start of the session. */
export function StartNote({ session }: { session: Session }): JSX.Element | null {
  return session.source?.state === "ready" ? <CloneNote session={session} /> : null;
}

interface RepositoryNotesProps {
  readonly session: Session;
  readonly view: SessionView;
  /** Whether the tab Changes is beside the conversation. It then has the review. */
  readonly showsChanges: boolean;
}

/** The notes after the last turn: the state of the clone, unless that turn reports it, the review, and what a pull request waits for. */
export function RepositoryNotes({ session, view, showsChanges }: RepositoryNotesProps): JSX.Element {
  const last = view.turns.at(-1);
  const isReported = last?.end?.type === "turn_error" && last.end.message === session.source?.message;
  const { pullRequest } = session;
  const hasUpdate =
    pullRequest !== undefined && (hasNewFeedback(pullRequest) || (view.activeTurn === null && waitingNotes(pullRequest).length > 0));
  return (
    <div class="workspace-lines">
      {!isReported && session.source?.state !== "ready" && <CloneNote session={session} />}
      {isReviewer(session) && <Link to={{ page: "changes", sessionId: session.attemptOf ?? "" }}>Back to the reviewed work</Link>}
      {!showsChanges && <BriefReview session={session} view={view} />}
      {hasUpdate && <PullRequestCard session={session} pullRequest={pullRequest} isBrief />}
    </div>
  );
}
