import type { JSX } from "preact";
import type { Landing, Session } from "#sdk";
import { isOpenLanding, landingDetail, landingStep, landingSummary } from "../../../shared/landing.ts";
import { visibleText } from "../content/visible-text.tsx";
import { identity } from "../gateway/client.ts";
import { mayChange } from "../gateway/may-change.ts";
import { rest } from "../gateway/rest.ts";
import { firstPage } from "../gateway/session-groups.ts";
import { groups, sessions } from "../gateway/sessions.ts";
import { recoveries } from "../page/reloading.ts";
import { Button } from "../ui/button.tsx";
import { Problem } from "../ui/form.tsx";
import { lazy } from "../ui/lazy.tsx";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useDialog } from "../ui/use-dialog.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { LandingPlace, RemainingTests, useFreshPlaces } from "./landing-place.tsx";
import { dismissed } from "./landing-state.ts";

/** Number of the newest landings that the summary covers. */
const NEWEST = 100;

const SeveralDialog = lazy(async () => (await import("./several-dialog.tsx")).SeveralDialog, true);

/** The queue of each repository and base, the summary of the person's landings, and the offer to land several sessions. */
export function LandingQueues(): JSX.Element {
  const { task: several, show, close } = useDialog<Session[]>();
  const statuses = [...(sessions.value?.values() ?? [])].flatMap(({ session }) => session.landing ?? []);
  const { value, problem } = useLoaded(readLandings, [JSON.stringify(statuses), recoveries.value]);
  const landings = useFreshPlaces(value, readOpen).filter(({ id }) => !dismissed.all.value.has(id));
  // A session that needs the person already has a card on the page.
  const waiting = new Set(groups.value.needsYou.map(({ session }) => session.id));
  const queued = landings.filter((landing) => isOpenLanding(landing) && !waiting.has(landing.sessionId));
  const queues = Map.groupBy(queued, ({ repositoryId, base }) => `${repositoryId} ${base}`);
  const own = landings.filter(({ approvedBy }) => approvedBy === identity.value?.userId);
  const ended = own.filter((landing) => !isOpenLanding(landing));
  const idle = groups.value.recent.map(({ session }) => session).reverse();
  const offers = [...Map.groupBy(idle.filter(hasWorkToLand), ({ source }) => source?.repositoryId)].filter(([, all]) => all.length > 1);
  const dismiss = () => {
    for (const { id } of ended) dismissed.set(id, true);
  };
  if (value === null && problem === null) return <Skeleton />;
  return (
    <div class="landings">
      <Problem message={problem && `The landings were not loaded. ${problem.message}`} />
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
          <Button variant="quiet" onClick={dismiss}>
            Dismiss
          </Button>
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

/** Reads the newest landings and all open ones, oldest first. Of each session, only the latest counts. */
async function readLandings(): Promise<Landing[]> {
  const { items, nextCursor } = (await rest.landings.list({ limit: NEWEST })).body;
  const open = nextCursor === null ? [] : await readOpen();
  return [...Map.groupBy([...items, ...open], ({ sessionId }) => sessionId).values()].flatMap((all) => all.slice(0, 1)).reverse();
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
        <p class={state === "landed" && message ? "needs-you" : "soft"}>{visibleText(landingDetail(landing))}</p>
        <LandingPlace landing={landing} />
      </div>
      <span class={state === "held" ? "needs-you" : "soft"}>{landingStep(landing)}</span>
    </li>
  );
}
