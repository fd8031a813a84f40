import type { JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { GatewayError, type Session, type TurnStarted } from "#sdk";
import type { SessionView, TurnView } from "#sdk/view";
import { AgentControls } from "../composer/agent-controls.tsx";
import { ArchivedNote } from "../composer/archived-note.tsx";
import { Composer, type Message } from "../composer/composer.tsx";
import { changesOf } from "../files/changed-files.ts";
import { client, identity, may } from "../gateway/client.ts";
import { type OpenSession, openSession } from "../gateway/open-session.ts";
import { connected } from "../gateway/patience.ts";
import { rewinding } from "../gateway/rewinding.ts";
import { runAgain } from "../gateway/run-again.ts";
import { sessions } from "../gateway/sessions.ts";
import { announce } from "../page/announce.ts";
import { prefer, preferences } from "../page/preferences.ts";
import { attempt } from "../page/problems.ts";
import { addressOf, isStepping } from "../page/router.ts";
import type { Route } from "../page/routes.ts";
import { useShortcuts } from "../page/shortcuts.ts";
import { text } from "../texts/en.ts";
import { duration } from "../texts/format.ts";
import { ErrorBoundary } from "../ui/error-boundary.tsx";
import { Failure } from "../ui/failure.tsx";
import { Later, later } from "../ui/later.tsx";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { Panel } from "./panel.tsx";
import { PlanStrip } from "./plan.tsx";
import { QueueList } from "./queue-list.tsx";
import { hasRepository, RepositoryNotes, WorkspaceLines } from "./repository-parts.ts";
import { RequestDock } from "./request-dock.tsx";
import { Scroller } from "./scroller.tsx";
import { SessionHeader } from "./session-header.tsx";
import { Turn } from "./turn.tsx";
import { useShownTurn } from "./use-shown-turn.ts";

const PersonalNote = later(async () => (await import("../composer/personal-note.tsx")).PersonalNote);
const RewindDialog = later(async () => (await import("../review/rewind-dialog.tsx")).RewindDialog, true);

function rewind(turn: TurnView | null): void {
  rewinding.value = turn;
}

type SessionRoute = Extract<Route, { sessionId: string }>;

/** Time in which Escape has to be pressed twice to stop a turn, in ms. */
const TWICE_MS = 1000;

/** A session: its conversation, its changes or one of its files, with the text field below. */
export function SessionPage({ route }: { route: SessionRoute }): JSX.Element {
  const { sessionId } = route;
  const opened = useMemo(() => openSession(sessionId), [sessionId]);
  const view = opened.view.value;
  const session = sessions.value?.get(sessionId)?.session;
  // Below the width at which there is room for it, the panel opens over the page, and only when it is asked for.
  const [isOverlaid, setOverlaid] = useState(false);
  const changes = useMemo(() => (view === null ? 0 : changesOf(view, false).length), [view?.files]);
  useEffect(() => {
    setOverlaid(false);
    return () => rewind(null);
  }, [route]);
  useTurnAnnouncements(view);
  if (opened.problem.value !== null) return <Missing error={opened.problem.value} />;
  const togglePanel = () => {
    if (matchMedia("(min-width: 1240px)").matches) prefer({ panel: !preferences.value.panel });
    else setOverlaid(!isOverlaid);
  };
  const { panel } = preferences.value;
  return (
    <div class={`session ${panel ? "with-panel" : ""} ${isOverlaid ? "with-overlay" : ""}`}>
      {session !== undefined && (
        <SessionHeader
          session={session}
          view={view}
          changes={session.changes?.files ?? changes}
          onPanel={togglePanel}
          isPanelOpen={panel || isOverlaid}
        />
      )}
      <div class="session-main">
        {view === null ? (
          <div class="scroll-frame">
            <div class="column">
              <Skeleton lines={8} />
            </div>
          </div>
        ) : (
          <ErrorBoundary key={addressOf(route)} instead={<NotDrawn />}>
            <Content route={route} opened={opened} view={view} />
          </ErrorBoundary>
        )}
        {opened.wasReplaced.value && <Replaced opened={opened} />}
        <Dock opened={opened} view={view} isArchived={session?.archived ?? false} isForeign={isForeign(session)} onPlan={togglePanel} />
      </div>
      {rewinding.value !== null && session !== undefined && view !== null && (
        <RewindDialog session={session} view={view} turn={rewinding.value} onClose={() => rewind(null)} />
      )}
      {isOverlaid && <button type="button" class="shade" aria-label={text.close} onClick={() => setOverlaid(false)} />}
      {view !== null && (
        <ErrorBoundary key={`panel ${sessionId}`} instead={<NotDrawn />}>
          <Panel sessionId={sessionId} view={view} />
        </ErrorBoundary>
      )}
    </div>
  );
}

function Content({ route, opened, view }: { route: SessionRoute; opened: OpenSession; view: SessionView }): JSX.Element {
  const { sessionId, page } = route;
  const session = sessions.value?.get(sessionId)?.session;
  const isChangeable = may("session:write") && session?.archived !== true && !isForeign(session);
  const repeat = isChangeable ? (start: TurnStarted) => void runAgain(opened, start) : undefined;
  const last = view.turns.at(-1);
  const isIdle = view.activeTurn === null && view.queue.length === 0;
  useShortcuts({ "Alt ArrowUp": () => moveToTurn(-1), "Alt ArrowDown": () => moveToTurn(1) });
  const shown = useShownTurn(opened, view, "turnId" in route ? route.turnId : undefined);
  if (page === "changes") {
    return (
      <div class="scroll-frame">
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus */}
        <div class="scroller" tabIndex={0}>
          <Later
            key="changes"
            load={async () => (await import("../files/changes.tsx")).Changes}
            properties={{ sessionId, session, view }}
          />
        </div>
      </div>
    );
  }
  if (page === "file") {
    const newest = view.files.find(({ path }) => path === route.path)?.last.iteration ?? 0;
    return (
      <div class="scroll-frame">
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus */}
        <div class="scroller" tabIndex={0}>
          <Later
            key={route.path}
            load={async () => (await import("../files/file-page.tsx")).FilePage}
            properties={{ sessionId, path: route.path, newest }}
          />
        </div>
      </div>
    );
  }
  const earlierProblem = opened.earlierProblem.value;
  const { turns, workspaceEvents } = view;
  const linesBefore = (index: number) =>
    workspaceEvents.length > 0 && (
      <WorkspaceLines key={`before ${turns[index]?.id}`} events={workspaceEvents} previous={turns[index - 1]} next={turns[index]} />
    );
  return (
    <Scroller
      key={sessionId}
      label={text.conversation}
      shown={shown}
      onStart={(isMovedUp) => {
        // If what was loaded is folded, the person is still at the start, and decides whether to continue.
        const isFolded = document.querySelector(".turn")?.querySelector(".earlier-parts") != null;
        if (earlierProblem === null && (isMovedUp || !isFolded)) void opened.loadEarlier();
      }}
      onFollow={(isFollowing) => {
        opened.isFollowed = isFollowing;
      }}
    >
      {opened.isLoadingEarlier.value && <Skeleton lines={3} />}
      {earlierProblem !== null && (
        <Failure message={text.earlierFailed(earlierProblem.message)} onRetry={() => void opened.loadEarlier()} />
      )}
      {view.turns.length === 0 && <p class="empty">{text.emptyConversation}</p>}
      {turns.flatMap((turn, index) => [
        linesBefore(index),
        <Turn
          key={turn.id}
          turn={turn}
          onRepeat={turn === last ? repeat : undefined}
          onRewind={isIdle && isChangeable ? rewind : undefined}
        />,
      ])}
      {linesBefore(turns.length)}
      {session !== undefined && hasRepository(session) && <RepositoryNotes session={session} last={last} />}
    </Scroller>
  );
}

/** The reason why the conversation is another one than before, at its end, where people read. */
function Replaced({ opened }: { opened: OpenSession }): JSX.Element {
  const close = () => {
    opened.wasReplaced.value = false;
  };
  return (
    <p class="banner" role="status">
      {text.logReplaced}
      <button type="button" class="button" onClick={close}>
        {text.close}
      </button>
    </p>
  );
}

/** Whether a session is the personal one of somebody else. */
function isForeign(session: Session | undefined): boolean {
  return session?.isPersonal === true && session.createdBy !== identity.value?.userId;
}

interface DockProps {
  readonly opened: OpenSession;
  readonly view: SessionView | null;
  readonly isArchived: boolean;
  /** See `isForeign`. */
  readonly isForeign: boolean;
  readonly onPlan: () => void;
}

/** What stands below the conversation: the running step, open requests, and the text field. */
function Dock({ opened, view, isArchived, isForeign, onPlan }: DockProps): JSX.Element {
  const { id: sessionId } = opened;
  const isWorking = view !== null && view.activeTurn !== null;
  const lastEscape = useRef(Number.NEGATIVE_INFINITY);
  const stop = () => attempt(client.stopTurn({ sessionId }));
  useShortcuts({
    Escape: () => {
      if (!isWorking || !may("session:write")) return;
      const pressed = performance.now();
      if (pressed - lastEscape.current < TWICE_MS) stop();
      else announce(text.escapeAgain);
      lastEscape.current = pressed;
    },
  });
  const send = async ({ text: content, attachments, moment }: Message) => {
    if (isWorking && moment === "now") {
      await connected();
      try {
        await client.steer({ sessionId, content });
        return;
      } catch (error) {
        // The turn has ended in the meantime.
        if (!(error instanceof GatewayError && error.code === "NO_ACTIVE_TURN")) throw error;
      }
    }
    await opened.run(content, attachments);
  };
  return (
    <div class="dock">
      {view?.plan != null && isWorking && <PlanStrip entries={view.plan.entries} onOpen={onPlan} />}
      {view !== null && <RequestDock view={view} />}
      {view !== null && <QueueList sessionId={sessionId} queue={view.queue} />}
      {isArchived ? (
        <ArchivedNote sessionId={sessionId} />
      ) : !may("session:write") ? (
        <p class="soft closed">{text.onlyMembersWrite}</p>
      ) : isForeign ? (
        <PersonalNote sessionId={sessionId} onStop={isWorking ? stop : undefined} />
      ) : (
        <Composer
          key={sessionId}
          draft={sessionId}
          placeholder={isWorking ? text.guide : text.whatShouldTheAgentDo}
          commands={view?.commands ?? []}
          onSend={send}
          autoFocus={!isStepping && (view?.requests ?? []).length === 0}
          {...(isWorking ? { onStop: stop } : {})}
        >
          {view?.settings != null && <AgentControls sessionId={sessionId} settings={view.settings} />}
        </Composer>
      )}
    </div>
  );
}

/** Takes the place of a part of the page that cannot be drawn. */
function NotDrawn(): JSX.Element {
  return <p class="bad not-drawn">{text.notDrawn}</p>;
}

function Missing({ error }: { error: Error }): JSX.Element {
  const isGone = error instanceof GatewayError && error.code === "SESSION_NOT_FOUND";
  return (
    <div class="missing">
      <h1>{isGone ? text.noSuchSession : text.sessionFailed}</h1>
      <p class="soft">{isGone ? text.noSuchSessionWhy : error.message}</p>
      <Link to={{ page: "home" }} class="button">
        {text.toHome}
      </Link>
    </div>
  );
}

/** Announces to screen readers how a turn has ended. */
function useTurnAnnouncements(view: SessionView | null): void {
  const running = useRef<string | null>(null);
  useEffect(() => {
    const last = view?.turns.at(-1);
    if (last === undefined) return;
    if (last.end !== undefined && running.current === last.id) {
      const took = duration(last.end.ts - (last.startedAt ?? last.start?.ts ?? last.end.ts));
      const { type } = last.end;
      announce(type === "turn_error" ? text.turnFailed : type === "turn_stopped" ? text.stopped : text.doneIn(took));
    }
    running.current = last.end === undefined ? last.id : null;
  }, [view?.activeTurn === null, view?.turns.length]);
}

/** Moves the focus to the turn before or after the focused one, or after the one at the top of the page if none in sight is focused. */
function moveToTurn(step: 1 | -1): void {
  const turns = [...document.querySelectorAll<HTMLElement>(".turn")];
  const { top = 0, bottom = 0 } = document.querySelector(".scroller")?.getBoundingClientRect() ?? {};
  const focused = turns.findIndex((turn) => {
    const heading = turn.querySelector("h2");
    if (heading === null || heading !== document.activeElement) return false;
    const place = heading.getBoundingClientRect();
    return place.bottom > top && place.top < bottom;
  });
  const current = focused >= 0 ? focused : turns.findLastIndex((turn) => turn.getBoundingClientRect().top <= top + 24);
  const target = turns[Math.max(0, current + step)];
  target?.scrollIntoView({ block: "start" });
  target?.querySelector("h2")?.focus({ preventScroll: true });
}
