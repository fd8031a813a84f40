import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { ChangedFilePage, DeliveryWays, Session } from "#sdk";
import type { SessionView } from "#sdk/view";
import { ACTIVITIES, type Outcome, type Plan, planOf, type Texts } from "../../../../shared/delivery.ts";
import { unreadRepair } from "../../../../shared/error-details.ts";
import { hasWork, ownPullRequest, rememberWay, updatedSource, type Way } from "../../../../shared/next-step.ts";
import { CopyButton } from "../../content/code-block.tsx";
import { visibleText } from "../../content/visible-text.tsx";
import { rest } from "../../gateway/rest.ts";
import { LandingFields, LoginField, landingOf, landingWaysOf } from "../../landings/landing-fields.tsx";
import { counted } from "../../page/format.ts";
import { TestCommandHint } from "../../repositories/test-command-hint.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Failure } from "../../ui/failure.tsx";
import { Checkbox } from "../../ui/form.tsx";
import { useLoaded } from "../../ui/use-loaded.ts";
import { ChangedSinceReview, LeftBehind, seenTree } from "../approval.tsx";
import { branchOf, showBranch } from "../branch/branch-state.ts";
import { shortHash } from "../session-origin.ts";
import { Progress } from "../step-status.tsx";
import { readBranch, readChanges } from "../use-changes.ts";
import { AlsoPublished } from "./also-published.tsx";
import { runOf, startRun } from "./delivery-run.ts";
import { chosenPaths, FileChoice } from "./file-choice.tsx";
import { Remedies, UnreviewedPatch } from "./run-status.tsx";
import { DraftField, DraftNote, ProposalFields } from "./text-fields.tsx";
import { useTexts } from "./use-texts.ts";
import { effectOf, switchCommand, wayName } from "./way-texts.ts";

/** Maximum number of files that are listed. With more, all but the personal ones are committed. */
const MAX_LISTED = 1000;

/** The delivery whose texts and warnings each way of landing shares. */
const LIKE = { folder: "merge", remote: "push", pull_request: "pull_request" } as const;

interface DeliveryDialogProps {
  readonly session: Session;
  readonly view: SessionView;
  readonly way: Way | "land";
  readonly ways: DeliveryWays;
  /** The changes of the whole branch, as the button knows them. */
  readonly changes: ChangedFilePage;
  readonly onClose: () => void;
}

/** Commits the work of a session and delivers or lands it. After a failure, it continues with the steps that are left. */
export function DeliveryDialog({ session, view, way: chosen, ways, changes: known, onClose }: DeliveryDialogProps): JSX.Element {
  const { id: sessionId, source } = session;
  const form = useRef<HTMLFormElement>(null);
  const run = runOf(sessionId).value;
  const { failure, committed } = run?.outcome ?? {};
  const isRunning = run !== null && run.outcome === undefined;
  const [step, setStep] = useState(chosen);
  const landingWays = landingWaysOf(session, ways);
  const [landingWay, setLandingWay] = useState(run?.plan.landing?.way ?? landingWays[0] ?? "folder");
  const isLanding = step === "land";
  const way = isLanding ? LIKE[landingWay] : step;
  const lacksTests = isLanding && ways.testCommand === undefined;
  const [openedTree] = useState(view.checkpoint?.tree ?? known.to);
  const reviewedTree = (isLanding && seenTree(sessionId)) || openedTree;
  const [ticked, setTicked] = useState<readonly string[] | undefined>(run?.plan.commit?.paths);
  // These outlast the run, which the next attempt replaces.
  const kept = useRef({
    commit: run?.plan.commit || way === "apply" ? undefined : run?.plan.head,
    login: run?.plan.login?.ownLogin,
  }).current;
  kept.commit = committed?.commit ?? kept.commit;
  kept.login = ways.ownLogin ?? kept.login;
  const {
    value: loaded,
    problem,
    reload,
  } = useLoaded(async () => {
    if (isRunning) return null;
    const uncommitted = await readChanges(sessionId, "uncommitted", MAX_LISTED);
    return { uncommitted, branch: await readBranch(sessionId) };
  }, [isRunning, view.activeTurn === null]);
  const changes = loaded?.branch ?? known;
  const paths = loaded === null ? undefined : chosenPaths(loaded.uncommitted, ticked);
  const hasFiles = way !== "apply" && kept.commit === undefined && (way === "commit" ? changes.hasUncommitted : hasWork(changes));
  const commits = hasFiles && paths?.length !== 0;
  const existing = ownPullRequest(session);
  const needed: (keyof Texts)[] = [
    ...(commits || isLanding ? (["message"] as const) : []),
    ...(way === "pull_request" && existing === undefined ? (["title", "body"] as const) : []),
  ];
  const texts = useTexts(sessionId, needed, paths);
  const [pushBack, setPushBack] = useState(run?.plan.pushBack ?? updatedSource(session) !== undefined);
  const isBack = way === "push" && pushBack;
  const isPublished = way === "push" || way === "pull_request";
  const hasContent = commits || way === "apply" || (way !== "commit" && changes.commits.length > 0);
  const isReady = loaded !== null && !isRunning && hasContent && (!lacksTests || way === "pull_request");
  const login = way === "pull_request" && (existing === undefined || isLanding) ? kept.login : undefined;
  const unread = unreadRepair(failure?.error);
  const submit = (fields: Partial<Plan> = {}, confirmUnread = run?.plan.landing?.confirmUnread) => {
    if (!isReady || form.current?.reportValidity() !== true) return;
    const values = Object.fromEntries(new FormData(form.current)) as Partial<Record<string, string>>;
    const { message, title, body, base, draft, ownLogin } = values;
    // A draft that arrives later must not replace what was confirmed.
    texts.keep(Object.fromEntries(needed.map((name) => [name, values[name]])));
    const isSameStep = failure?.step === (commits || isLanding ? "commit" : way);
    // A way that only gets around a failure is not the person's choice.
    if (way === chosen && way !== ways.ways[0]) void rememberWay(rest, session, way);
    const plan = planOf(session, loaded.uncommitted, {
      way,
      message,
      files: paths,
      title,
      // The description of an open pull request is not shown, so an empty one keeps it.
      body: body || undefined,
      base,
      draft: draft === "on",
      ownLogin,
      pushBack,
      ...(isSameStep && { skipHooks: run?.plan.skipHooks, replaces: run?.plan.replaces }),
      skipSigning: run?.plan.skipSigning,
    });
    const landing = isLanding
      ? { ...landingOf(landingWay, values), tree: loaded.uncommitted.to, ...(confirmUnread && { confirmUnread }) }
      : undefined;
    void startRun({ ...plan, ...fields, landing });
  };
  // The person may confirm before the files are listed.
  const [waiting, setWaiting] = useState<Partial<Plan> | null>(null);
  useEffect(() => {
    if (waiting === null || loaded === null) return;
    setWaiting(null);
    if (loaded.uncommitted.to === reviewedTree || run !== null) submit(waiting);
  }, [loaded, waiting]);
  const confirm = (fields: Partial<Plan> = {}) => (loaded === null ? setWaiting(fields) : submit(fields));
  const switchTo = (other: Way | "land") => {
    runOf(sessionId).value = null;
    setStep(other);
  };
  const name = isLanding ? "Land" : way === "push" && !pushBack ? "Push" : wayName(way, session);
  const branch = (isBack ? source?.head : way === "commit" ? changes.branch : (existing?.head ?? session.source?.branch)) ?? changes.branch;
  const target = (way === "pull_request" ? existing?.base : undefined) ?? source?.ref;
  const effect = isLanding
    ? `This approves the work. The gateway tests it with ${target}, lets the agent repair it, and merges it.`
    : effectOf(way, branch ?? "HEAD");
  return (
    <Dialog title={name} class="large review-dialog delivery-dialog" isForm onClose={onClose}>
      {lacksTests && !existing?.checks.length && (
        <TestCommandHint repositoryId={source?.repositoryId} effect="only a pull request with checks can land" />
      )}
      <form
        ref={form}
        onSubmit={(event) => {
          event.preventDefault();
          confirm();
        }}
        onKeyDown={({ key, ctrlKey, metaKey }) => key === "Enter" && (ctrlKey || metaKey) && confirm()}
      >
        <p class={session.inPlace ? "warning" : "soft"}>
          {kept.commit !== undefined && `Committed as ${shortHash(kept.commit)}. `}
          {session.inPlace
            ? visibleText(`This commits to ${branch ?? "HEAD"} in your own folder ${session.cwd ?? ""}.`)
            : visibleText(effect)}
        </p>
        {kept.commit === undefined && loaded !== null && loaded.uncommitted.to !== reviewedTree && (
          <ChangedSinceReview sessionId={sessionId} onOpen={onClose} />
        )}
        <LeftBehind sessionId={sessionId} />
        {isPublished && !isLanding && run === null && <BaseConflicts sessionId={sessionId} onClose={onClose} />}
        {isPublished && <AlsoPublished changes={changes} />}
        <fieldset disabled={isRunning}>
          {needed.includes("message") && <DraftField name="message" texts={texts} />}
          {hasFiles && !isRunning && (
            <FileChoice uncommitted={loaded?.uncommitted} ticked={ticked} onChange={isLanding ? undefined : setTicked} />
          )}
          {isLanding && (
            <LandingFields
              agentTypes={[session.agentType]}
              way={landingWay}
              ways={landingWays}
              hasTests={!lacksTests}
              preset={run?.plan.landing}
              onWay={setLandingWay}
            />
          )}
          {isLanding && needed.map((text) => text !== "message" && <DraftField key={text} name={text} texts={texts} />)}
          {step === "pull_request" && (
            <ProposalFields existing={existing} texts={texts} preset={{ base: session.source?.ref, ...existing, ...run?.plan.proposal }} />
          )}
          {step === "push" && source?.head !== undefined && (
            <Checkbox checked={pushBack} disabled={failure !== undefined} onChange={setPushBack}>
              Push to {visibleText(source.head)}, which the session began from
            </Checkbox>
          )}
        </fieldset>
        {committed?.expectedTree !== undefined && (
          <UnreviewedPatch
            warning="A hook changed the commit. It differs from what you reviewed:"
            sessionId={sessionId}
            from={committed.expectedTree}
            to={committed.tree}
          />
        )}
        {unread !== undefined && (
          <UnreviewedPatch
            key={unread.to}
            warning="An earlier landing has left a repair that nobody has read. It would land too:"
            sessionId={sessionId}
            {...unread}
          />
        )}
        <Failure message={problem} onRetry={reload} />
        <footer>
          {login !== undefined && <LoginField key={login} url={login} isDisabled={isRunning} />}
          {isRunning ? (
            <Progress activity={ACTIVITIES[run.step]} progress={run.progress} />
          ) : unread !== undefined ? (
            <div class="dialog-actions">
              <Button onClick={onClose}>Cancel</Button>
              {/* The second click of a double click on "Land" must not approve the repair. */}
              <Button variant="primary" disabled={!isReady} onClick={({ detail }) => detail < 2 && submit({}, unread.to)}>
                Approve the repair and land
              </Button>
            </div>
          ) : failure !== undefined ? (
            <Remedies
              session={session}
              ways={isLanding ? [] : ways.ways}
              changes={changes}
              failure={failure}
              onRetry={confirm}
              onSwitch={switchTo}
              onStopped={() => switchTo(step)}
              onClose={onClose}
            />
          ) : (
            <div class="dialog-actions">
              <DraftNote texts={texts} needed={needed} />
              {way === "commit" && kept.commit !== undefined ? (
                <Button onClick={onClose}>Done</Button>
              ) : (
                <Button type="submit" variant="primary" disabled={loaded !== null && !isReady}>
                  {login === undefined ? name : `Agree and ${name.toLowerCase()}`}
                </Button>
              )}
            </div>
          )}
        </footer>
      </form>
    </Dialog>
  );
}

/** Warns of known conflicts with the base. They do not prevent a push, but the merge after it. */
function BaseConflicts({ sessionId, onClose }: { sessionId: string; onClose: () => void }): JSX.Element | null {
  const base = branchOf(sessionId).state.value?.base;
  if (!base?.conflicts?.length) return null;
  const resolve = () => {
    onClose();
    showBranch(sessionId, "base");
  };
  return (
    <p class="warning">
      The work conflicts with {visibleText(base.name)} in {counted(base.conflicts.length, "file")}.{" "}
      <Button size="small" onClick={resolve}>
        Resolve first
      </Button>
    </p>
  );
}

interface OutcomeDialogProps {
  readonly session: Session;
  readonly way: Way;
  readonly sent: NonNullable<Outcome["sent"]>;
  readonly onClose: () => void;
}

/** The outcome of a delivery that leaves something to read or to do. */
export function OutcomeDialog({ session, way, sent: { branch = "", unchanged, warning }, onClose }: OutcomeDialogProps): JSX.Element {
  return (
    <Dialog title={unchanged ? "Your folder already has this work" : "Your folder has the work"} class="review-dialog" onClose={onClose}>
      {way === "branch" && (
        <p class="shell-command">
          <code>{switchCommand(branch)}</code>
          <CopyButton content={switchCommand(branch)} />
        </p>
      )}
      {way === "branch" && session.source?.includeUncommitted && (
        <p>The session began with your uncommitted files. If git refuses to overwrite them, set them aside first: git stash -u</p>
      )}
      {warning !== undefined && <p class="warning">{visibleText(warning)}</p>}
      <div class="dialog-actions">
        <Button onClick={onClose}>Done</Button>
      </div>
    </Dialog>
  );
}
