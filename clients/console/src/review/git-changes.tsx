import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { type ChangedFile, type ChangedFilePage, GatewayError } from "#sdk";
import { Counts } from "../content/counts.tsx";
import { mayChange } from "../gateway/may-change.ts";
import { rewinding } from "../gateway/rewinding.ts";
import { dismissed, shownFiles, testCommand, useLanding } from "../landings/landing-state.ts";
import { SessionTests } from "../landings/session-tests.tsx";
import { counted } from "../page/format.ts";
import { prefer, preferences } from "../page/preferences.ts";
import { open } from "../page/router.ts";
import type { TabProps } from "../page/tab-props.ts";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Icon } from "../ui/icon.tsx";
import { MenuItem } from "../ui/menu.tsx";
import { Skeleton } from "../ui/status.tsx";
import { allLooks, Remarks } from "./approval.tsx";
import { branchOf } from "./branch/branch-state.ts";
import { OtherComments } from "./comments/comment-card.tsx";
import { AlsoPublished, CommitList } from "./delivery/also-published.tsx";
import { UnreviewedPatch } from "./delivery/run-status.tsx";
import { ChangedFileCard } from "./diff/changed-file.tsx";
import { ChangesFrame } from "./diff/changes-frame.tsx";
import { shownFindings } from "./diff/finding-notes.tsx";
import { LastDiscard } from "./discarding/discard.tsx";
import { ReviewButton } from "./findings/review-button.tsx";
import { ReviewCard, useReviews } from "./findings/review-card.tsx";
import { GitIcon } from "./git-icons.tsx";
import { lookBefore, withLook } from "./last-look.ts";
import { openThreads } from "./pull-request/feedback.ts";
import { PullRequestCard } from "./pull-request.tsx";
import { type Scope, useChanges } from "./use-changes.ts";

/** Number of characters of a prompt that name its turn. */
const PROMPT_LENGTH = 60;

interface GitChangesProps extends TabProps {
  /** Draws the tab if the workspace turns out to be no git repository. */
  readonly withoutGit: (failure: ComponentChildren) => JSX.Element;
}

/** The changes of a session's repository. */
export function GitChanges({ session, view, route, isPaneOpen, withoutGit }: GitChangesProps): JSX.Element {
  const { id: sessionId } = session;
  const [wanted, setWanted] = useState<"branch" | "push" | "uncommitted" | "since" | "approval" | "unread">("branch");
  const { value: landing, ...landingLoad } = useLanding(session, session.landing?.state !== "stopped");
  const awaitsApproval = landing?.state === "held" && !landing.isTaskDue;
  // Nobody has read any of the work that is approved in advance, so all of it is shown.
  // So is an open conflict, of which the changes since the approval have only the labels of the markers.
  const hasMarkers = branchOf(sessionId).state.value?.operation?.hasMarkers;
  const approved = awaitsApproval && !landing.isApprovedInAdvance && !hasMarkers ? landing.approvedCheckpoint : undefined;
  useEffect(() => setWanted(approved === undefined ? "branch" : "unread"), [approved]);
  const isOfApproval = wanted === "approval" || wanted === "unread";
  const turnId = "turnId" in route ? route.turnId : undefined;
  const turn = view.turns.find(({ id }) => id === turnId);
  // The chosen turn may have been rewound. In a long session it may just not be loaded.
  const isOfTurn = turnId !== undefined && (turn !== undefined || view.firstSeq > 1);
  const looks = allLooks.all.value.get(sessionId) ?? {};
  const lastTurnId = view.turns.at(-1)?.id ?? "";
  const lastLook = lookBefore(looks, lastTurnId);
  const earlier = isOfApproval ? approved : lastLook?.checkpoint;
  const since: Scope = earlier === undefined ? "branch" : `since ${earlier}`;
  const scope: Scope = isOfTurn ? `turn ${turnId}` : wanted === "since" || isOfApproval ? since : wanted;
  const { ignoreWhitespace } = preferences.value;
  const { value, problem, isBehind, reload } = useChanges(session, view, scope, ignoreWhitespace, isPaneOpen ? route : null);
  const shown = value?.scope === scope ? value.shown : null;
  // After an edit of the files, an approval covers more than the new code.
  const unread = approved !== undefined && !isOfTurn && landing?.unread?.tree === shown?.to ? landing?.unread : undefined;
  const showsUnread = wanted === "unread" && unread !== undefined;
  const isIdle = view.activeTurn === null && view.queue.length === 0;
  const reviews = useReviews(session, view);
  const notes = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (shown === null || isBehind || !isIdle || scope === "uncommitted" || document.hidden || !notes.current?.offsetParent) return;
    // An earlier turn does not show the current files.
    if (isOfTurn && turnId !== lastTurnId) return;
    allLooks.set(sessionId, withLook(looks, { checkpoint: shown.checkpoint, tree: shown.to, turnId: lastTurnId }));
  }, [shown, isBehind, isIdle, route]);
  useEffect(() => {
    shownFiles.value = !awaitsApproval || shown === null || isOfTurn || isBehind ? null : { tree: shown.to, reload };
    return () => {
      shownFiles.value = null;
    };
  }, [shown, isBehind, awaitsApproval]);
  const code = problem instanceof GatewayError ? problem.code : undefined;
  // The gateway may have lost the checkpoint of the last look, for example by restoring a backup.
  const retry =
    code === "NOT_FOUND" && wanted === "since" && scope.startsWith("since ") ? () => allLooks.set(sessionId, undefined) : reload;
  const failure = problem !== null && <Failure message={problem} onRetry={retry} />;
  if (scope === "branch" && code === "INVALID_STATE") return withoutGit(failure);
  const choose = (chosen: string) => {
    const isTurn = chosen.startsWith("turn ");
    if (!isTurn) setWanted(chosen as typeof wanted);
    open(isTurn ? { page: "changes", sessionId, turnId: chosen.slice("turn ".length) } : { page: "changes", sessionId }, true);
  };
  const base = session.pullRequest?.state === "open" ? session.pullRequest.base : session.source?.ref;
  const isSince = scope.startsWith("since ");
  const hasLanded = scope === "branch" && landing?.state === "landed";
  const repaired = hasLanded && (shown?.totals.files === 0 || !dismissed.all.value.has(landing.id)) && landing.repaired;
  const choice = (
    <>
      <select
        class="agent-choice"
        aria-label="Which changes"
        title={scope === "branch" && base !== undefined ? `All changes against ${base}` : undefined}
        value={showsUnread ? "unread" : isSince ? (isOfApproval ? "approval" : wanted) : scope}
        onChange={({ currentTarget }) => choose(currentTarget.value)}
      >
        <option value="branch">All changes</option>
        {unread !== undefined && <option value="unread">New code of the repair</option>}
        {approved !== undefined && <option value="approval">Since the approval</option>}
        <option value="since" disabled={lastLook === undefined}>
          Since I last looked
        </option>
        {(value?.hasUnpushed || wanted === "push") && <option value="push">All that a push publishes</option>}
        <option value="uncommitted">Uncommitted changes</option>
        <optgroup label="Turns">
          {view.turns.toReversed().map(({ id, start }) => (
            <option key={id} value={`turn ${id}`} label={start?.text.slice(0, PROMPT_LENGTH) || "The agent continued by itself"} />
          ))}
          {turn === undefined && isOfTurn && <option value={scope} label="An earlier turn" />}
        </optgroup>
      </select>
      {shown !== null && !showsUnread && <h2 class="unseen">{counted(shown.totals.files, "changed file")}</h2>}
      {shown !== null && !showsUnread && <Counts added={shown.totals.additions} removed={shown.totals.deletions} />}
      {scope === "branch" && shown !== null && lastLook !== undefined && lastLook.tree !== shown.to && (
        <Button variant="quiet" onClick={() => choose("since")}>
          Since I last looked
        </Button>
      )}
      <span class="push" />
      {turn !== undefined && mayChange(session) && (
        <Button
          size="small"
          disabled={!isIdle}
          onClick={() => {
            rewinding.value = turn;
          }}
        >
          Rewind this turn
        </Button>
      )}
      {testCommand.value !== undefined && value !== null && !isOfTurn && (
        <SessionTests session={session} view={view} checkpoint={value.shown.checkpoint} />
      )}
      {reviews.isOffered && <ReviewButton session={session} onStarted={reviews.reload} />}
    </>
  );
  const options = (
    <>
      <MenuItem onClick={() => prefer({ ignoreWhitespace: !ignoreWhitespace })}>
        {ignoreWhitespace ? "Show" : "Hide"} changes of whitespace
      </MenuItem>
      <MenuItem onClick={reload}>Refresh</MenuItem>
    </>
  );
  const draw = (file: ChangedFile) =>
    shown !== null && (
      <ChangedFileCard
        key={`${scope} ${file.path}`}
        sessionId={sessionId}
        file={file}
        from={shown.from}
        to={shown.to}
        mayChange={mayChange(session)}
        mayDiscard={mayChange(session) && !isSince}
        ignoreWhitespace={ignoreWhitespace}
      />
    );
  return (
    <ChangesFrame
      noted={[...shownFindings(sessionId), ...openThreads(sessionId)].flatMap(({ path }) => path ?? [])}
      sessionId={sessionId}
      scope={choice}
      options={options}
      files={showsUnread ? [] : (shown?.items ?? [])}
      draw={draw}
      footer={
        <>
          {shown !== null && <Commits changes={shown} />}
          <LastDiscard view={view} />
        </>
      }
    >
      <div ref={notes} class="changes-notes">
        {ignoreWhitespace && !showsUnread && <p class="soft">Changes of whitespace are hidden.</p>}
        {failure}
        <Failure message={landingLoad.problem} onRetry={landingLoad.reload} />
        {repaired && (
          <UnreviewedPatch
            key={repaired.to}
            warning="The agent repaired the work after the approval. These changes have landed with it:"
            sessionId={sessionId}
            {...repaired}
          />
        )}
        {showsUnread && (
          <UnreviewedPatch
            key={unread.from + unread.to}
            warning="Neither the approved work nor the base explains these changes of the repair:"
            sessionId={sessionId}
            from={unread.from}
            to={unread.to}
          />
        )}
        {shown === null && problem === null && <Skeleton lines={6} />}
        <ReviewCard session={session} reviews={reviews} />
        {!isOfTurn && session.pullRequest !== undefined && <PullRequestCard session={session} pullRequest={session.pullRequest} />}
        {session.inPlace && shown !== null && shown.totals.files > 0 && (
          <p class="soft">These are the files in your own folder, so your edits are among the changes.</p>
        )}
        {shown !== null && landing?.way !== "folder" && !(hasLanded && session.archived) && (
          <AlsoPublished changes={shown} onShow={scope === "branch" ? () => choose("push") : undefined} />
        )}
        {shown !== null && !(hasLanded && session.archived) && <Remarks changes={shown} />}
        {shown?.totals.files === 0 && !repaired && !showsUnread && (
          <p class="empty">
            {scope === "uncommitted"
              ? "Everything is committed."
              : isSince
                ? `Nothing has changed since ${isOfApproval ? "the approval" : "you last looked"}.`
                : hasLanded
                  ? "The work has landed."
                  : "No file was changed."}
          </p>
        )}
      </div>
      {(shown ?? problem) !== null && <OtherComments sessionId={sessionId} listed={shown?.items ?? []} />}
    </ChangesFrame>
  );
}

function Commits({ changes: { commits } }: { changes: ChangedFilePage }): JSX.Element | null {
  if (commits.length === 0) return null;
  return (
    <details class="quiet-item padded">
      <summary>
        <GitIcon name="commit" />
        <h3>{counted(commits.length, "commit")}</h3>
        <Icon name="open" size={14} />
      </summary>
      <CommitList commits={commits} class="looks" />
    </details>
  );
}
