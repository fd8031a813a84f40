import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Landing, Session } from "#sdk";
import { counted } from "../../../shared/counted.ts";
import { countTasks, stopJob } from "../../../shared/job-plan.ts";
import { isOpenLanding, isStalled, landingDetail, landingStep, landingSummary } from "../../../shared/landing.ts";
import { visibleText } from "../content/visible-text.tsx";
import { identity, may } from "../gateway/client.ts";
import { mayChange } from "../gateway/may-change.ts";
import { rest } from "../gateway/rest.ts";
import { firstPage } from "../gateway/session-groups.ts";
import { groups, sessions } from "../gateway/sessions.ts";
import { LandingPlace, LinkedText, RemainingTests, useFreshPlaces } from "../landings/landing-place.tsx";
import { dismissed } from "../landings/landing-state.ts";
import { recoveries } from "../page/reloading.ts";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Problem } from "../ui/form.tsx";
import { lazy } from "../ui/lazy.tsx";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { useLoaded } from "../ui/use-loaded.ts";

/** Number of the newest landings that the summary covers. */
const NEWEST = 100;
/** Time after its last change for which the summary of an ended job is shown, in ms. */
const JOB_SHOWN_MS = 7 * 24 * 60 * 60_000;

const SeveralDialog = lazy(async () => (await import("./several-dialog.tsx")).SeveralDialog, true);

/** The jobs, the queue of each repository and base, the summary of the person's landings, and the offer to land several sessions. */
export function LandingQueues(): JSX.Element {
  const { task: several, show, close } = useDialog<Session[]>();
  const statuses = [...(sessions.value?.values() ?? [])].flatMap(({ session }) => session.landing ?? []);
  const { value, problem } = useLoaded(readLandings, [JSON.stringify(statuses), recoveries.value]);
  const byJob = Map.groupBy(useFreshPlaces(value?.landings ?? null, readOpen), ({ sessionId }) => value?.jobs.get(sessionId));
  const landings = (byJob.get(undefined) ?? []).filter(({ id }) => !dismissed.all.value.has(id));
  // A session that needs the person already has a card on the page.
  const waiting = new Set(groups.value.needsYou.map(({ session }) => session.id));
  const queued = landings.filter((landing) => isOpenLanding(landing) && !waiting.has(landing.sessionId));
  const queues = Map.groupBy(queued, ({ repositoryId, base }) => `${repositoryId} ${base}`);
  const own = landings.filter(isOwn);
  const ended = own.filter((landing) => !isOpenLanding(landing));
  // Rival attempts do the same work, so only the kept one is offered.
  const idle = groups.value.recent.flatMap(({ session }) => (groups.value.attempts.has(session.id) ? [] : session)).reverse();
  const offers = [...Map.groupBy(idle.filter(hasWorkToLand), ({ source }) => source?.repositoryId)].filter(([, all]) => all.length > 1);
  if (value === null && problem === null) return <Skeleton />;
  return (
    <div class="landings">
      <Problem message={problem && `The landings were not loaded. ${problem.message}`} />
      {[...byJob].reverse().map(([job, tasks]) => job !== undefined && <JobSection key={job} job={job} tasks={tasks} />)}
      {[...queues].map(([key, queue]) => (
        <section key={key}>
          <h2>{visibleText(queueName(queue[0] as Landing))}</h2>
          <RemainingTests landings={queue} />
          <ol class="card">{queue.toSorted((a, b) => rank(a) - rank(b)).map(landingRow)}</ol>
        </section>
      ))}
      {ended.length > 0 && (
        <section>
          <h2>{landingSummary(own)}</h2>
          <DismissButton landings={ended} />
          <ol class="card">{ended.toSorted((a, b) => Number(!a.message) - Number(!b.message)).map(landingRow)}</ol>
        </section>
      )}
      {offers.map(([key, all]) => (
        <Button key={key} variant="quiet" onClick={() => show(all)}>
          Land several sessions of {all[0]?.source?.name}
        </Button>
      ))}
      {several !== null && <SeveralDialog sessions={several} onClose={close} />}
    </div>
  );
}

/** The tasks of a job in the order of their plan, below their summary. An ended job stays until it is dismissed or old. */
function JobSection({ job, tasks }: { job: string; tasks: readonly Landing[] }): JSX.Element | null {
  const [isStopping, setStopping] = useState(false);
  const open = tasks.filter(isOpenLanding);
  const isNew = ({ id, updatedAt }: Landing) => !dismissed.all.value.has(id) && Date.now() - Date.parse(updatedAt) < JOB_SHOWN_MS;
  if (open.length === 0 && !(tasks.some(isOwn) && tasks.some(isNew))) return null;
  return (
    <section class="landing-job" aria-label={job}>
      <header>
        <h2 dir="auto">{visibleText(job)}</h2>
        <JobSummary tasks={tasks} />
      </header>
      {open.length === 0 && <DismissButton landings={tasks} />}
      {open.length > 0 && may("session:write") && <Button onClick={() => setStopping(true)}>Stop all</Button>}
      <ol class="card">{tasks.map(landingRow)}</ol>
      {isStopping && (
        <ConfirmDialog
          title={`Stop ${counted(open.length, "task")}?`}
          action="Stop all"
          isDangerous
          onConfirm={() => stopJob(rest, job)}
          onClose={() => setStopping(false)}
        >
          <p>
            Work that has landed stays in its branch. The other sessions keep their files, and nothing more of this job starts or lands.
          </p>
        </ConfirmDialog>
      )}
    </section>
  );
}

/** The summary of a job. It appears once the size of the plan is known, because the tasks are created one by one. */
function JobSummary({ tasks }: { tasks: readonly Landing[] }): JSX.Element {
  const first = tasks.find(({ job }) => job !== undefined);
  const { value: planned, problem } = useLoaded(() => countTasks(rest, first === undefined ? [] : [first]), [first?.sessionId]);
  if (problem !== null) return <Problem message={`The summary was not loaded. ${problem.message}`} />;
  return <p role="status">{planned !== null && landingSummary(tasks, planned)}</p>;
}

function DismissButton({ landings }: { landings: readonly Landing[] }): JSX.Element {
  const dismiss = () => {
    for (const { id } of landings) dismissed.set(id, true);
  };
  return (
    <Button variant="quiet" onClick={dismiss}>
      Dismiss
    </Button>
  );
}

function isOwn({ approvedBy }: Landing): boolean {
  return approvedBy === identity.value?.userId;
}

/**
 * Reads the newest landings, all open ones, and the rest of their jobs. Each session appears with its latest landing, at the place of its
 * first one. It stays in its job if a person lands it again.
 */
async function readLandings(): Promise<{ landings: Landing[]; jobs: Map<string, string> }> {
  const { items, nextCursor } = (await rest.landings.list({ limit: NEWEST })).body;
  const found = [...items];
  if (nextCursor !== null) {
    found.push(...(await readOpen()));
    const recent = found.filter((each) => isOpenLanding(each) || Date.now() - Date.parse(each.updatedAt) < JOB_SHOWN_MS);
    const names = [...new Set(recent.flatMap(({ job }) => job ?? []))];
    found.push(...(await Promise.all(names.map((job) => Array.fromAsync(rest.landings.list({ job, limit: NEWEST }))))).flat());
  }
  const oldestFirst = found.reverse().sort((a, b) => Date.parse(a.createdAt) - Date.parse(b.createdAt));
  return {
    landings: [...new Map(oldestFirst.map((landing) => [landing.sessionId, landing])).values()],
    jobs: new Map(oldestFirst.flatMap(({ sessionId, job }) => (job === undefined ? [] : [[sessionId, job] as const]))),
  };
}

function readOpen(): Promise<Landing[]> {
  return Array.fromAsync(rest.landings.list({ open: true, limit: NEWEST }));
}

/** Orders a queue: the landings that the gateway or an agent works on, the queued ones by their place, and the waiting ones. */
function rank({ state, queue }: Landing): number {
  return state === "waiting" ? Number.MAX_SAFE_INTEGER : (queue?.ahead ?? 0.5);
}

function hasWorkToLand(session: Session): boolean {
  const { source, changes, pullRequest } = session;
  return source !== undefined && !source.pullRequest && Boolean(changes?.files) && pullRequest?.state !== "merged" && mayChange(session);
}

function queueName({ sessionId, base }: Landing): string {
  return `Landing in ${base} of ${sessions.value?.get(sessionId)?.session.source?.name ?? "a repository"}`;
}

function landingRow(landing: Landing): JSX.Element {
  const { id, sessionId, subject, state, message } = landing;
  return (
    <li key={id} class="setting">
      <div>
        <Link to={firstPage({ id: sessionId, landing })}>{visibleText(sessions.value?.get(sessionId)?.session.name || subject)}</Link>
        <p class={state === "landed" && message ? "needs-you" : "soft"}>
          <LinkedText text={landingDetail(landing)} landing={landing} />
        </p>
        <LandingPlace landing={landing} />
      </div>
      <span class={state === "held" || isStalled(landing) ? "needs-you" : "soft"}>{landingStep(landing)}</span>
    </li>
  );
}
