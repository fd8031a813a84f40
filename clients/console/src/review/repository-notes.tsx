import type { JSX } from "preact";
import type { Session } from "#sdk";
import type { TurnView } from "#sdk/view";
import { visibleText } from "../content/visible-text.tsx";
import { Icon } from "../ui/icon.tsx";
import { Dot } from "../ui/status.tsx";
import { hasNewFeedback } from "./pull-request/steps.ts";
import { PullRequestCard } from "./pull-request.tsx";
import { originOf } from "./session-origin.ts";

/** The progress of cloning, the reason why it has failed, or what the clone lacks. */
export function CloneNote({ session }: { session: Session }): JSX.Element | null {
  const origin = originOf(session);
  if (origin === undefined) return null;
  const { name, state, progress = 0, message } = origin;
  if (state === "cloning") {
    return (
      <p class="note">
        <Dot state="working" />
        Cloning {name}: {progress} %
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

/** The notes after the last turn: the state of the clone, unless that turn reports it, and a pull request that has new feedback. */
export function RepositoryNotes({ session, last }: { session: Session; last: TurnView | undefined }): JSX.Element {
  const isReported = last?.end?.type === "turn_error" && last.end.message === originOf(session)?.message;
  const { pullRequest } = session;
  const hasNews = pullRequest !== undefined && hasNewFeedback(pullRequest);
  return (
    <div class="workspace-lines">
      {!isReported && <CloneNote session={session} />}
      {hasNews && <PullRequestCard session={session} pullRequest={pullRequest} isBrief />}
    </div>
  );
}
