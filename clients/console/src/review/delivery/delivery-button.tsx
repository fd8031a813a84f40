import type { JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { ChangedFilePage, DeliveryWays, Session } from "#sdk";
import type { SessionView } from "#sdk/view";
import { ACTIVITIES, isWay } from "../../../../shared/delivery.ts";
import { isOpenLanding } from "../../../../shared/landing.ts";
import {
  hasWork,
  lacksCommit,
  nextStep,
  offersAutoMerge,
  ownPullRequest,
  possibleWays,
  readWays,
  type Step,
  usualWay,
  type Way,
} from "../../../../shared/next-step.ts";
import { mayChange } from "../../gateway/may-change.ts";
import { rest } from "../../gateway/rest.ts";
import { backgroundOf, pauseOf } from "../../gateway/sessions.ts";
import { landingWaysOf } from "../../landings/landing-fields.tsx";
import { testCommand } from "../../landings/landing-state.ts";
import { announce } from "../../page/announce.ts";
import { attempt, showProblem } from "../../page/problems.ts";
import { recoveries, useReloads, useWindowFocus } from "../../page/reloading.ts";
import { savedSetups } from "../../repositories/test-command-hint.tsx";
import { Button } from "../../ui/button.tsx";
import { useAction } from "../../ui/form.tsx";
import { Menu, MenuItem } from "../../ui/menu.tsx";
import { Dot } from "../../ui/status.tsx";
import { branchOf, lastChangeOf, showBranch } from "../branch/branch-state.ts";
import { MergeDialog } from "../pull-request/merge-dialog.tsx";
import { StepDialog } from "../pull-request/step-dialogs.tsx";
import {
  archiveSession,
  feedbackLabel,
  mayArchive,
  mayMerge,
  type PullRequestStep,
  sendFeedback,
  stepAction,
} from "../pull-request/steps.ts";
import { hasNewestCheckpoint, needsCheckpoint, readBranch, recentBranch, useOutsideEvent } from "../use-changes.ts";
import { DeliveryDialog, OutcomeDialog } from "./delivery-dialog.tsx";
import { type Run, runOf } from "./delivery-run.ts";
import { savePatch } from "./run-status.tsx";
import { wayName } from "./way-texts.ts";

/** The next step for the work of a session as a button, and the other ways in its menu. */
export function DeliveryButton({ session, view }: { session: Session; view: SessionView }): JSX.Element | null {
  const { id: sessionId, pullRequest } = session;
  const [dialog, setDialog] = useState<Way | "land" | "mergePullRequest" | null>(null);
  const running = runOf(sessionId);
  const run = running.value;
  const work = useWork(session, view, run?.outcome);
  const action = useAction();
  const once = (send: (id: string) => Promise<unknown>) => () =>
    action.run(() => send(sessionId).catch(({ message }: Error) => showProblem(message)));
  const close = () => {
    setDialog(null);
    if (running.value?.outcome !== undefined) running.value = null;
  };
  useEffect(() => {
    if (run?.outcome === undefined) return;
    // The person may have closed the dialog, or reloaded the page.
    if (!isFinished(run)) return setDialog((shown) => shown ?? dialogOf(run));
    announce(run.plan.landing ? "The landing has started" : `Done: ${wayName(run.plan.way, {})}`);
    close();
  }, [run]);
  useEffect(() => {
    testCommand.value = work?.ways.testCommand;
  }, [work?.ways]);
  if (work === null) return null;
  const { changes, ways } = work;
  const deliveries = view.workspaceEvents.filter((event) => event.type === "commit.delivered");
  const branch = branchOf(sessionId).state.value;
  const history = view.workspaceEvents.flatMap((event) => (event.type === "pull_request.updated" ? [event.pullRequest] : []));
  const situation = { session, ways: ways.ways, changes, branch, deliveries, history };
  const single = nextStep(situation);
  const isLanding = isOpenLanding(session.landing);
  const hasUnmerged = (hasWork(changes) || changes.commits.length > 0) && single !== "archive";
  const canLand = hasUnmerged && !isLanding && branch?.operation === undefined && landingWaysOf(session, ways).length > 0;
  const actionOf = (step: Step | PullRequestStep | "land"): [label: string, action: () => void] | undefined => {
    if (!mayChange(session)) return undefined;
    const resolve = branch?.operation?.hasMarkers === false ? "Finish the update" : "Resolve conflicts";
    if (step === "resolve") return [resolve, () => showBranch(sessionId, usualWay(situation) === "merge" ? "folder" : "base")];
    if (step === "land") return canLand ? ["Land", () => setDialog(step)] : undefined;
    if (step === "pull") return ["Update from the pull request", () => showBranch(sessionId, "pushed")];
    if (step === "feedback") return pullRequest && [feedbackLabel(pullRequest), once(sendFeedback)];
    if (step === "mergePullRequest")
      return mayMerge(session) ? [offersAutoMerge(pullRequest) ? "Merge when ready" : "Merge", () => setDialog(step)] : undefined;
    if (step === "archive") return mayArchive(session) ? ["Archive", once(archiveSession)] : undefined;
    if (isWay(step)) return [wayName(step, session), () => setDialog(step)];
    const offered = stepAction(session, step);
    return offered && [offered[0], once(offered[1])];
  };
  // The work may be half done. It can still be delivered from the menu, because a server may be all that runs.
  const isAtRest = (backgroundOf(sessionId) ?? pauseOf(sessionId)) === undefined && !isLanding;
  const next = isAtRest ? single : undefined;
  const isTested = ways.testCommand !== undefined || Boolean(ownPullRequest(session)?.checks.length);
  const isOnlyMergeLeft = session.landing?.state === "ready" && next === "mergePullRequest";
  const first = isAtRest && canLand && isTested && !isOnlyMergeLeft ? "land" : next;
  const main = first && actionOf(first);
  const steps = [...possibleWays(situation), "rerun", "requestReview", "mergePullRequest", "cancelAutoMerge", "deleteBranch"] as const;
  const others = [...new Set([next, "land", ...steps] as const)].map((step) => (step && step !== first ? actionOf(step) : undefined));
  if (changes.totals.files > 0) others.push(["Download patch", () => attempt(savePatch(session, changes))]);
  const items = others.flatMap((item) =>
    item === undefined ? (
      []
    ) : (
      <MenuItem key={item[0]} onClick={item[1]}>
        {item[0]}
      </MenuItem>
    ),
  );
  const isRunning = run !== null && run.outcome === undefined;
  const isWorking = view.activeTurn !== null;
  const sent = run?.outcome?.sent;
  return (
    <>
      <span class="split-button" data-step={next}>
        {isRunning ? (
          <Button onClick={() => setDialog(dialogOf(run))}>
            <Dot state="working" />
            <span class="cut">{ACTIVITIES[run.step]}…</span>
          </Button>
        ) : (
          main && (
            <Button
              variant="primary"
              disabled={isWorking || work.isBehind || action.isBusy || branchOf(sessionId).update.value !== null}
              title={isWorking ? "Available when the turn has ended" : main[0]}
              onClick={main[1]}
            >
              <span class="cut">{main[0]}</span>
            </Button>
          )
        )}
        {!isRunning && items.length > 0 && (
          <Menu label="Other ways" icon="open" isLabelled={!main && !isLanding} class={main ? "button primary" : ""}>
            {items}
          </Menu>
        )}
      </span>
      <StepDialog session={session} />
      {dialog === null ? null : dialog === "mergePullRequest" ? (
        <MergeDialog
          session={session}
          hasUndelivered={hasWork(changes) || next === usualWay(situation)}
          lacksCommit={lacksCommit(situation)}
          onClose={close}
        />
      ) : run !== null && sent !== undefined ? (
        !isFinished(run) && <OutcomeDialog session={session} way={run.plan.way} sent={sent} onClose={close} />
      ) : (
        <DeliveryDialog session={session} view={view} way={dialog} ways={ways} changes={changes} onClose={close} />
      )}
    </>
  );
}

function dialogOf({ plan }: Run): Way | "land" {
  return plan.landing ? "land" : plan.way;
}

/** Whether a delivery has succeeded, and the page shows all that there is to know about it. Pure. */
function isFinished({ plan: { way }, outcome }: Run): boolean {
  if (outcome === undefined || outcome.failure !== undefined || outcome.committed?.expectedTree !== undefined) return false;
  return way !== "branch" && !outcome.sent?.unchanged && outcome.sent?.warning === undefined;
}

interface Work {
  readonly changes: ChangedFilePage;
  readonly ways: DeliveryWays;
  /** Whether a turn or a delivery has ended since they were requested. */
  readonly isBehind: boolean;
}

/** Loads the changes of a session and its ways, and again when they may have changed. After a failure, the last ones stay. */
function useWork(session: Session, view: SessionView, outcome: object | undefined): Work | null {
  const [work, setWork] = useState<(Omit<Work, "isBehind"> & { readonly moment: string }) | null>(null);
  const [reloads, reload] = useReloads();
  const loading = useRef<object | null>(null);
  const isIdle = view.activeTurn === null;
  const isCloned = (session.source?.state ?? "ready") === "ready";
  // Updates of the pull request arrive at any time and change no file, so the button stays usable while they load.
  const workspaceEvents = view.workspaceEvents.filter(({ type }) => type !== "pull_request.updated");
  const moment = `${view.turns.length} ${lastChangeOf({ ...view, workspaceEvents })}`;
  const outside = useOutsideEvent(view, [outcome, reloads, branchOf(session.id).moves.value, savedSetups.value]);
  const cause = useMemo<{ loaded?: Omit<Work, "isBehind"> }>(() => ({}), [outside, view.files]);
  useEffect(() => {
    if (!isCloned || (!isIdle && work !== null)) return;
    const read = work === null && loading.current === null ? recentBranch : readBranch;
    const request = {};
    loading.current = request;
    const finish = (loaded: Omit<Work, "isBehind"> | null) => {
      if (loading.current !== request) return;
      loading.current = null;
      if (loaded !== null) cause.loaded = loaded;
      outside.isRead = loaded !== null && loaded.changes.warning === undefined;
      setWork((last) => {
        const current = loaded ?? last;
        return current && { ...current, moment };
      });
    };
    if (cause.loaded !== undefined && hasNewestCheckpoint(cause.loaded.changes, view)) return finish(cause.loaded);
    Promise.all([read(session.id, { takeCheckpoint: needsCheckpoint(view, outside) }), readWays(rest, session)]).then(
      ([changes, ways]) => finish({ changes, ways }),
      () => finish(null),
    );
  }, [isCloned, isIdle, moment, lastChangeOf(view), reloads, isIdle && cause, recoveries.value]);
  const checkpoint = view.checkpoint?.checkpoint;
  useEffect(() => {
    if (!isIdle && work !== null) return;
    // Reading takes a checkpoint. Only the focused page follows those of others, so that two pages do not keep each other loading.
    if (loading.current === null && checkpoint !== work?.changes.checkpoint && document.hasFocus()) reload();
  }, [checkpoint, work === null]);
  useWindowFocus(reload);
  return work && { ...work, isBehind: work.moment !== moment };
}
