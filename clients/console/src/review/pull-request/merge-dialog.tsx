import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { MergeMethod, RequestProgress, Session, SessionPullRequest } from "#sdk";
import { readChoice, rememberChoice } from "../../../../shared/choices.ts";
import { remediesFor } from "../../../../shared/delivery.ts";
import { offersAutoMerge, ownPullRequest, unblockingStep } from "../../../../shared/next-step.ts";
import { type CheckResult, checkResult, LACKED_COMMIT, waitingNotes } from "../../../../shared/pull-request-text.ts";
import { visibleText } from "../../content/visible-text.tsx";
import { rest } from "../../gateway/rest.ts";
import { counted } from "../../page/format.ts";
import { attempt } from "../../page/problems.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Checkbox, Form } from "../../ui/form.tsx";
import { Link } from "../../ui/link.tsx";
import { SelectField } from "../../ui/select-field.tsx";
import { useLoaded } from "../../ui/use-loaded.ts";
import { shortHash } from "../session-origin.ts";
import { Progress, Reason, tokenPage } from "../step-status.tsx";
import { HostLink } from "./host-link.tsx";
import { archiveSession, deleteBranch, mayArchive, stepAction } from "./steps.ts";

const METHODS = { merge: "Merge commit", squash: "Squash", rebase: "Rebase", fastForward: "Fast-forward" };

interface MergeDialogProps {
  readonly session: Session;
  /** Whether the session has work that the pull request lacks. */
  readonly hasUndelivered: boolean;
  /** Whether the pull request has a commit that the session lacks. */
  readonly lacksCommit: boolean;
  readonly onClose: () => void;
}

/** Merges the pull request of a session at its server, or shows what prevents that. */
export function MergeDialog({ session, hasUndelivered, lacksCommit, onClose }: MergeDialogProps): JSX.Element | null {
  const { id: sessionId, pullRequest } = session;
  // A commit that arrives while the dialog is open is not merged unseen.
  const [commit, setCommit] = useState(pullRequest?.commit ?? "");
  const [status, setStatus] = useState<{ isRunning?: boolean; progress?: RequestProgress; error?: Error }>({});
  const { value: remembered } = useLoaded(() => readChoice(rest, session, "merge"), [sessionId]);
  const [chosen, setChosen] = useState<string>();
  const isOver = pullRequest?.state !== "open" && !status.isRunning;
  useEffect(() => {
    // Somebody may merge or close it at its server.
    if (isOver) onClose();
  }, [isOver]);
  if (pullRequest === undefined) return null;
  const { isRunning, progress, error } = status;
  const settings = error && remediesFor({ step: "merge", error }, []).includes("token") ? tokenPage(session) : undefined;
  const { number, url, title, base, merge } = pullRequest;
  const { methods = [], usesQueue = false } = merge ?? {};
  const selected = methods.find((each) => each === (chosen ?? remembered)) ?? methods[0] ?? "";
  const auto = offersAutoMerge(pullRequest);
  const isImmediate = !usesQueue && !auto;
  const accept = () => {
    setCommit(pullRequest.commit);
    setStatus({});
  };
  const submit = async ({ method, archive, deletes }: Readonly<Record<string, string>>) => {
    const body = { commit, auto, ...(method !== undefined && { method: method as MergeMethod }) };
    const onProgress = (latest: RequestProgress) => setStatus({ isRunning: true, progress: latest });
    setStatus({ isRunning: true });
    try {
      const { state } = (await rest.sessionPullRequests.merge({ sessionId, body }, { onProgress })).body;
      if (chosen !== undefined) void rememberChoice(rest, session, "merge", chosen);
      if (state === "merged" && deletes === "on") attempt(deleteBranch(sessionId));
      if (state === "merged" && archive === "on") attempt(archiveSession(sessionId));
      onClose();
    } catch (failure) {
      setStatus({ error: failure as Error });
    }
  };
  return (
    <Dialog title={`Merge into ${base}`} class="review-dialog" onClose={onClose}>
      <p dir="auto">
        <HostLink url={url}>
          {visibleText(title)} #{number}
        </HostLink>
      </p>
      {merge?.blocker !== undefined && merge.blocker !== "checking" && !auto ? (
        <Blocked session={session} pullRequest={pullRequest} onClose={onClose} />
      ) : commit !== pullRequest.commit ? (
        <>
          <p class="warning" role="alert">
            The pull request has a new commit, {shortHash(pullRequest.commit)}. Review it first.
          </p>
          <Button size="wide" onClick={accept}>
            Continue with this commit
          </Button>
        </>
      ) : (
        <Form action={auto ? "Turn on auto-merge" : usesQueue ? "Add to the merge queue" : "Merge"} onSubmit={submit}>
          {lacksCommit && <p class="warning">{LACKED_COMMIT}</p>}
          <Warnings pullRequest={pullRequest} hasUndelivered={hasUndelivered} />
          {methods.length > 1 && (
            <SelectField
              label="Method"
              name="method"
              value={selected}
              onChange={setChosen}
              choices={methods.map((each) => [each, METHODS[each]])}
            />
          )}
          {isImmediate && ownPullRequest(session) && <Checkbox name="deletes">Delete the branch</Checkbox>}
          {isImmediate && mayArchive(session) && (
            <Checkbox name="archive" defaultChecked={!hasUndelivered}>
              Archive the session
            </Checkbox>
          )}
          {isRunning && <Progress activity={auto ? "Turning on auto-merge" : "Merging"} progress={progress} />}
          {error !== undefined && <Reason error={error} />}
          {settings !== undefined && <Link to={settings}>Set the token</Link>}
        </Form>
      )}
    </Dialog>
  );
}

/** The reasons against a merge that the person can still ask for. */
function Warnings({ pullRequest, hasUndelivered }: { pullRequest: SessionPullRequest; hasUndelivered: boolean }): JSX.Element | null {
  const count = (result: CheckResult) => pullRequest.checks.filter((check) => checkResult(check) === result).length;
  const warnings = [
    ...waitingNotes(pullRequest),
    count("failed") > 0 && `${counted(count("failed"), "check")} failed.`,
    count("cancelled") > 0 && `${counted(count("cancelled"), "check")} cancelled.`,
    count("pending") > 0 && `${counted(count("pending"), "check")} still running.`,
    hasUndelivered && "The session has changes that are not in the pull request.",
  ].filter(Boolean);
  return warnings.length === 0 ? null : <p class="warning">{visibleText(warnings.join(" "))}</p>;
}

/** The reason why the server does not merge, with the button that solves it. */
function Blocked({
  session,
  pullRequest,
  onClose,
}: {
  session: Session;
  pullRequest: SessionPullRequest;
  onClose: () => void;
}): JSX.Element {
  const step = unblockingStep(pullRequest);
  const [label, run] = stepAction(session, step) ?? ["Check again", () => rest.sessionPullRequests.read({ sessionId: session.id })];
  const solve = async () => {
    await run();
    if (step !== undefined && step !== "ready") onClose();
  };
  return (
    <Form action={label} onSubmit={solve}>
      <p class="warning" role="alert">
        {visibleText(waitingNotes(pullRequest).join(" "))}
      </p>
    </Form>
  );
}
