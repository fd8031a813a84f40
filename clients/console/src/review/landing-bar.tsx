import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Landing, LandingStatus, Session } from "#sdk";
import { isOpenLanding, isStalled, landingStep, newTestsText } from "../../../shared/landing.ts";
import { Elapsed } from "../content/elapsed.tsx";
import { TestOutput } from "../content/test-result.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { may } from "../gateway/client.ts";
import { mayChange } from "../gateway/may-change.ts";
import { rest } from "../gateway/rest.ts";
import { FixCommandHint } from "../landings/fix-command-hint.tsx";
import { LandingFindings } from "../landings/landing-findings.tsx";
import { LinkedText, QueueLine } from "../landings/landing-place.tsx";
import { dismissed, shownFiles, useLanding } from "../landings/landing-state.ts";
import { RejectDialog } from "../landings/reject-dialog.tsx";
import { ReviewerDialog } from "../landings/reviewer-dialog.tsx";
import { clockTime } from "../page/format.ts";
import { open, route } from "../page/router.ts";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { LeftBehind } from "./approval.tsx";

/** The row of a session's header with the step of its landing, the reason, and the decisions. */
export function LandingBar({ session, landing }: { session: Session; landing: LandingStatus }): JSX.Element | null {
  const { run, isBusy, problem } = useAction();
  const [showsSteps, setShowsSteps] = useState(false);
  const [choosesReviewer, setChoosesReviewer] = useState(false);
  const { value: details, problem: loadProblem } = useLanding(session, landing.state !== "stopped");
  const [isRejecting, setRejecting] = useState(false);
  if (dismissed.all.value.has(landing.id)) return null;
  const { state, message } = landing;
  const key = { sessionId: session.id, landingId: landing.id };
  const files = route.value.page === "changes" ? shownFiles.value : null;
  // The effect of a decision depends on the details, so those of an earlier state must not offer one.
  const current = details?.state === state && details.message === message ? details : undefined;
  const held = state === "held" && mayChange(session) ? current : undefined;
  const checks =
    details && [newTestsText(details), details.isUnread && "Unread: no person and no agent reviews this work."].filter(Boolean).join(" ");
  const decide = async () => {
    if (held?.isTaskDue) return rest.landings.approve({ ...key, body: {} });
    if (files === null) return open({ page: "changes", sessionId: session.id });
    await rest.landings.approve({ ...key, body: { tree: files.tree } }).finally(files.reload);
  };
  return (
    <div class={`landing-bar ${state === "held" || isStalled(current ?? landing) || (state === "landed" && message) ? "attention" : ""}`}>
      <p role="status">
        <strong>{state === "landed" ? "Landed" : `Landing: ${landingStep(current ?? landing)}`}</strong>{" "}
        {message && <LinkedText text={`· ${message}`} landing={details} />}
      </p>
      {details?.state === "testing" && (
        <span class="soft" role="timer">
          <Elapsed since={Date.parse(details.updatedAt)} />
        </span>
      )}
      <div class="landing-actions">
        {details?.repaired && <Button onClick={() => open({ page: "changes", sessionId: session.id })}>Show the repair</Button>}
        {held && (
          // A second Enter or a double click on "Review the changes" must not approve them.
          <Button key={files === null} variant="primary" disabled={isBusy} onClick={({ detail }) => detail < 2 && run(decide)}>
            {held.isTaskDue
              ? taskAction(held)
              : files === null
                ? "Review the changes"
                : held.isApprovedInAdvance
                  ? "Approve these changes"
                  : "Approve and continue"}
          </Button>
        )}
        {landing.reason === "unread" && mayChange(session) && may("session:create") && (
          <Button onClick={() => setChoosesReviewer(true)}>Ask a reviewer</Button>
        )}
        {held && !held.isTaskDue && (held.isApprovedInAdvance || held.round > 0) && (
          <Button onClick={() => setRejecting(true)}>{held.isApprovedInAdvance ? "Ask for changes" : "Reject"}</Button>
        )}
        {current?.continuesOnRetry && mayChange(session) && (
          <Button disabled={isBusy} onClick={() => run(() => rest.landings.retry(key))}>
            {state === "waiting" ? "Test again" : "Try again"}
          </Button>
        )}
        <Button onClick={() => setShowsSteps(true)}>Steps</Button>
        {isOpenLanding(landing) && may("session:write") && <Button onClick={() => run(() => rest.landings.stop(key))}>Stop</Button>}
        {!isOpenLanding(landing) && <Button onClick={() => dismissed.set(landing.id, true)}>Dismiss</Button>}
      </div>
      {held && <LeftBehind sessionId={session.id} />}
      {checks && <p class="soft landing-place">{checks}</p>}
      {details && <QueueLine landing={details} />}
      {details?.findings && <LandingFindings landing={details} />}
      <Problem message={problem ?? (state === "held" ? loadProblem : null)} />
      {isRejecting && held && <RejectDialog landing={held} onClose={() => setRejecting(false)} />}
      {choosesReviewer && details?.reason === "unread" && <ReviewerDialog landing={details} onClose={() => setChoosesReviewer(false)} />}
      {state === "held" && details?.lacksFixCommand && <FixCommandHint repositoryId={details.repositoryId} />}
      {showsSteps && <StepsDialog session={session} onClose={() => setShowsSteps(false)} />}
    </div>
  );
}

/** Names the effect of approving a landing whose task is not done. */
function taskAction({ reason }: Landing): string {
  return reason === "other_tasks" ? "Start without waiting" : "Let the agent continue";
}

function StepsDialog({ session, onClose }: { session: Session; onClose: () => void }): JSX.Element {
  const { value: landing, problem } = useLanding(session);
  return (
    <Dialog title="Steps of the landing" class="large review-dialog" onClose={onClose}>
      <Problem message={problem} />
      {landing?.steps.map(({ at, kind, text, output = "" }, index) => (
        <div key={index} class="test-output">
          <p>
            <time class="soft">{clockTime(Date.parse(at))}</time> <strong>{kind}</strong> · {visibleText(text)}
          </p>
          <TestOutput output={output} />
        </div>
      ))}
    </Dialog>
  );
}
