import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { type ContextSize, GatewayError, type TurnStarted } from "#sdk";
import type { SessionView, TurnView } from "#sdk/view";
import { summaryAfterClear, withClear } from "../../../../packages/conversation/clear-command.ts";
import { UNSTORED_WARNING } from "../../../../packages/conversation/unstored-warnings.ts";
import { isOpenLanding } from "../../../shared/landing.ts";
import { sessionChoice } from "../../../shared/sandbox-notes.ts";
import { comparedTurn } from "../comparisons/compared-turn.ts";
import { AgentControls } from "../composer/agent-controls.tsx";
import { ArchivedNote } from "../composer/archived-note.tsx";
import { Composer, type Message } from "../composer/composer.tsx";
import { findInWorkspace } from "../composer/find-files.ts";
import { SandboxNote } from "../composer/sandbox-note.tsx";
import { fileChanges } from "../files/changed-files.ts";
import { client, connection, may } from "../gateway/client.ts";
import { isForeign, mayChange } from "../gateway/may-change.ts";
import { type OpenSession, openSession } from "../gateway/open-session.ts";
import { connected } from "../gateway/reconnection.ts";
import { branchReading } from "../gateway/repositories.ts";
import { rewinding } from "../gateway/rewinding.ts";
import { runAgain } from "../gateway/run-again.ts";
import { sessions } from "../gateway/sessions.ts";
import { announce } from "../page/announce.ts";
import { counted, duration, number, percent } from "../page/format.ts";
import { paneWidth } from "../page/layout.ts";
import { attempt } from "../page/problems.ts";
import { useRecovery, useReloads } from "../page/reloading.ts";
import { isStepping, open } from "../page/router.ts";
import type { Route } from "../page/routes.ts";
import { useShortcuts } from "../page/shortcuts.ts";
import { Pane } from "../pane/pane.tsx";
import { PlanStrip } from "../pane/plan.tsx";
import { Splitter } from "../pane/splitter.tsx";
import { dockOf, usePane } from "../pane/use-pane.ts";
import { CommentChips } from "../review/comments/comment-chips.tsx";
import { pendingComments, sendWithComments } from "../review/comments/line-comments.ts";
import { Button } from "../ui/button.tsx";
import { CANNOT_BE_SHOWN, ErrorBoundary } from "../ui/error-boundary.tsx";
import { Failure } from "../ui/failure.tsx";
import { lazy } from "../ui/lazy.tsx";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { clearing, forking } from "./continuing.ts";
import { endingOf } from "./ending.ts";
import { QueueList } from "./queue-list.tsx";
import { hasRepository, preloadReview, RepositoryNotes, StartNote, TaskNote, WorkspaceLines } from "./repository-parts.ts";
import { RequestDock } from "./request-dock.tsx";
import { Scroller } from "./scroller.tsx";
import { SessionHeader } from "./session-header.tsx";
import { Turn } from "./turn.tsx";
import { hasEdits } from "./turn-parts.ts";

/** Share of the context from which on the meter draws attention. Agents compact the conversation soon after. */
const CONTEXT_NEARLY_FULL = 0.8;

const PersonalNote = lazy(async () => (await import("../composer/personal-note.tsx")).PersonalNote);
const PauseBanner = lazy(async () => (await import("./pause-banner.tsx")).PauseBanner, true);
const CompareTurn = lazy(async () => (await import("../comparisons/compare-turn.tsx")).CompareTurn, true);
const ComparisonLinks = lazy(async () => (await import("../comparisons/comparison-links.tsx")).ComparisonLinks, true);
const RewindDialog = lazy(async () => (await import("../review/rewind-dialog.tsx")).RewindDialog, true);
const ClearDialog = lazy(async () => (await import("./continue-dialogs.tsx")).ClearDialog, true);
const ForkDialog = lazy(async () => (await import("./continue-dialogs.tsx")).ForkDialog, true);

function closeDialogs(): void {
  rewinding.value = null;
  clearing.value = null;
  forking.value = null;
}

function rewind(turn: TurnView): void {
  rewinding.value = turn;
}

type SessionRoute = Extract<Route, { sessionId: string }>;

/** Time in which Escape has to be pressed twice to stop a turn, in ms. */
const TWICE_MS = 1000;

/** A session: its conversation with the text field below, and the pane with its workspace. */
export function SessionPage({ route }: { route: SessionRoute }): JSX.Element {
  const { sessionId } = route;
  const session = sessions.value?.get(sessionId)?.session;
  const [reopenings, reopen] = useReloads();
  // A session that was missing is opened again once the person is invited.
  const opened = useMemo(() => openSession(sessionId), [sessionId, session === undefined, reopenings]);
  useRecovery(opened.problem.value !== null, reopen);
  useRecovery(opened.earlierProblem.value !== null, () => void opened.loadEarlier());
  const view = opened.view.value;
  const versioned = useMemo(() => (view === null ? 0 : fileChanges(view, false).length), [view?.files]);
  const recorded = session?.changes?.files ?? versioned;
  const read = branchReading.value;
  const changes = read?.sessionId === sessionId && read.checkpoint === view?.checkpoint?.checkpoint ? read.files : recorded;
  const pane = usePane(route, recorded > 0 || (session !== undefined && hasRepository(session) && hasEdits(view?.activeTurn?.items ?? [])));
  useLayoutEffect(() => {
    if (pane.isOpen && session?.changes?.files) preloadReview(sessionId);
  }, [session?.id]);
  useEffect(() => closeDialogs, [route]);
  useTurnAnnouncements(view);
  if (opened.problem.value !== null) return <Missing sessionId={sessionId} error={opened.problem.value} />;
  const isBeside = pane.isOpen && !pane.isCovering;
  const upper = pane.visited.findLast(({ page }) => !dockOf(sessionId).current.value.includes(page));
  return (
    <div class={`session ${isBeside ? "with-pane" : ""}`} style={{ "--pane": `${paneWidth.current.value}%` }}>
      {session !== undefined && <SessionHeader session={session} view={view} changes={changes} pane={pane} />}
      {!pane.isCovering && (
        <div class="session-main">
          {view !== null && <ComparisonLinks key={`comparisons ${sessionId}`} sessionId={sessionId} />}
          {view === null ? (
            <div class="scroll-frame">
              <div class="column">
                <Skeleton lines={8} />
              </div>
            </div>
          ) : (
            <ErrorBoundary key={sessionId} instead={<NotDrawn />}>
              <Content route={route} opened={opened} view={view} showsChanges={isBeside && upper?.page === "changes"} />
            </ErrorBoundary>
          )}
          {opened.wasReplaced.value && <Replaced opened={opened} />}
          {connection.value !== "closed" && (
            <Dock
              opened={opened}
              view={view}
              isArchived={session?.archived ?? false}
              isForeign={isForeign(session)}
              agentType={session?.agentType}
            />
          )}
        </div>
      )}
      {isBeside && <Splitter label="Width of the workspace" orientation="vertical" share={paneWidth} />}
      {pane.visited.length > 0 && session !== undefined && view !== null && (
        <Pane key={sessionId} session={session} view={view} pane={pane} changes={changes} />
      )}
      {comparedTurn.value?.sessionId === sessionId && session !== undefined && (
        <CompareTurn session={session} seq={comparedTurn.value.seq} />
      )}
      {rewinding.value !== null && session !== undefined && view !== null && (
        <RewindDialog session={session} view={view} turn={rewinding.value} onClose={closeDialogs} />
      )}
      {clearing.value !== null && session !== undefined && <ClearDialog session={session} text={clearing.value} onClose={closeDialogs} />}
      {forking.value !== null && session !== undefined && <ForkDialog session={session} seq={forking.value} onClose={closeDialogs} />}
    </div>
  );
}

interface ContentProps {
  readonly route: SessionRoute;
  readonly opened: OpenSession;
  readonly view: SessionView;
  readonly showsChanges: boolean;
}

function Content({ route, opened, view, showsChanges }: ContentProps): JSX.Element {
  const { sessionId, page } = route;
  const session = sessions.value?.get(sessionId)?.session;
  const isChangeable = session !== undefined && mayChange(session);
  const repeat = isChangeable ? (start: TurnStarted) => void runAgain(opened, start) : undefined;
  const last = view.turns.at(-1);
  const isIdle = view.activeTurn === null && view.queue.length === 0;
  useShortcuts({ "Alt ArrowUp": () => moveToTurn(-1), "Alt ArrowDown": () => moveToTurn(1) });
  const shown = useShownTurn(opened, view, page === "conversation" && "turnId" in route ? route.turnId : undefined);
  const earlierProblem = opened.earlierProblem.value;
  const { turns, workspaceEvents } = view;
  const linesBefore = (index: number) =>
    workspaceEvents.length > 0 && (
      <WorkspaceLines key={`before ${turns[index]?.id}`} events={workspaceEvents} previous={turns[index - 1]} next={turns[index]} />
    );
  return (
    <Scroller
      key={sessionId}
      sessionId={sessionId}
      label="Conversation"
      shown={shown}
      sought={location.search}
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
        <Failure message={`Earlier turns were not loaded. ${earlierProblem.message}`} onRetry={() => void opened.loadEarlier()} />
      )}
      {session !== undefined && hasRepository(session) && <StartNote session={session} />}
      {turns.length === 0 && (session?.landing ? <TaskNote session={session} /> : <p class="empty">Nothing has happened here yet.</p>)}
      {turns.flatMap((turn, index) => [
        linesBefore(index),
        <Turn
          key={turn.id}
          turn={turn}
          cwd={session?.cwd}
          onRepeat={turn === last ? repeat : undefined}
          onRewind={isIdle && isChangeable ? rewind : undefined}
        />,
      ])}
      {linesBefore(turns.length)}
      {session !== undefined && hasRepository(session) && <RepositoryNotes session={session} view={view} showsChanges={showsChanges} />}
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
      The log of this session was replaced, for example from a backup. This is its current content.
      <Button onClick={close}>Close</Button>
    </p>
  );
}

interface DockProps {
  readonly opened: OpenSession;
  readonly view: SessionView | null;
  readonly isArchived: boolean;
  /** See `isForeign`. */
  readonly isForeign: boolean;
  readonly agentType: string | undefined;
}

/** What stands below the conversation: the running step, open requests, and the text field. */
function Dock({ opened, view, isArchived, isForeign, agentType }: DockProps): JSX.Element {
  const { id: sessionId } = opened;
  const isWorking = view !== null && view.activeTurn !== null;
  const activity = sessions.value?.get(sessionId);
  const lastEscape = useRef(Number.NEGATIVE_INFINITY);
  const stop = () => attempt(client.stopTurn({ sessionId, ...(view?.activeTurn && { turnId: view.activeTurn.id }) }));
  useShortcuts({
    Escape: () => {
      if (!isWorking || !may("session:write")) return;
      const pressed = performance.now();
      if (pressed - lastEscape.current < TWICE_MS) stop();
      else announce("Press Escape again to stop the turn");
      // Number keys answer a request only outside of the text field.
      document.querySelector<HTMLElement>(".dock .request")?.focus({ preventScroll: true });
      lastEscape.current = pressed;
    },
  });
  const deliver = async ({ text: content, attachments, moment }: Message) => {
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
  const send = async (message: Message) => {
    const summary = summaryAfterClear(message.text);
    if (summary !== undefined) {
      if (isWorking) throw new Error("A new conversation cannot start while the agent works. Wait for it, or stop it.");
      if (message.attachments.length > 0) throw new Error("/clear takes no files. Remove them, and attach them to your next message.");
      clearing.value = summary;
      return;
    }
    // A command would take the comments as its arguments. They wait for the next prompt.
    const isCommand = view?.commands?.some(({ name }) => message.text.split(/\s/, 1)[0] === `/${name}`);
    return isCommand ? deliver(message) : sendWithComments(sessionId, message.text, (content) => deliver({ ...message, text: content }));
  };
  return (
    <div class="dock">
      {view?.hasUnstoredFiles && (
        <p class="note bad" role="alert">
          {UNSTORED_WARNING}
        </p>
      )}
      {view?.plan != null && isWorking && <PlanStrip entries={view.plan.entries} onOpen={() => open({ page: "plan", sessionId })} />}
      {view !== null && <RequestDock view={view} />}
      {activity?.pause && view !== null && <PauseBanner session={activity.session} pause={activity.pause} queue={view.queue} />}
      {view !== null && <QueueList sessionId={sessionId} queue={view.queue} />}
      {isOpenLanding(activity?.session.landing) && <p class="note">A prompt ends the landing of this session.</p>}
      {activity?.session.isInTerminal && (
        <p class="note">
          The agent is <Link to={{ page: "terminal", sessionId }}>open in a terminal</Link>. Exit it there to continue here.
        </p>
      )}
      {isArchived ? (
        <ArchivedNote sessionId={sessionId} />
      ) : !may("session:write") ? (
        <p class="soft closed">You can read this session. Members can write to the agent.</p>
      ) : isForeign ? (
        <PersonalNote sessionId={sessionId} onStop={isWorking ? stop : undefined} />
      ) : (
        <Composer
          key={sessionId}
          draft={sessionId}
          placeholder={isWorking ? "Guide the agent while it works" : "What should the agent do?"}
          findFiles={findInWorkspace(sessionId)}
          commands={withClear(view?.commands ?? [])}
          onSend={send}
          above={<CommentChips sessionId={sessionId} />}
          hasContent={pendingComments(sessionId).length > 0}
          autoFocus={!isStepping && (view?.requests ?? []).length === 0}
          {...(isWorking ? { onStop: stop } : {})}
        >
          {view !== null && <AgentControls sessionId={sessionId} agentType={agentType} view={view} />}
          {view?.context !== undefined && <ContextMeter context={view.context} />}
        </Composer>
      )}
      {!isArchived && <ModeNote agentType={agentType} view={view} />}
    </div>
  );
}

/** Shows that the session's agent may act unasked without a sandbox. An open request has its own note. */
function ModeNote({ agentType, view }: Pick<DockProps, "agentType" | "view">): JSX.Element | null {
  if (agentType === undefined || view === null || view.requests.length > 0 || !may("session:write")) return null;
  // An agent that is still starting has not reported its mode.
  if (view.settings == null && view.activeTurn?.items.length === 0) return null;
  return <SandboxNote choices={[sessionChoice(agentType, view.settings)]} />;
}

/** Takes the place of a part of the page that cannot be drawn. */
function NotDrawn(): JSX.Element {
  return <p class="bad not-drawn">{CANNOT_BE_SHOWN}</p>;
}

function Missing({ sessionId, error }: { sessionId: string; error: Error }): JSX.Element {
  const isGone = error instanceof GatewayError && error.code === "SESSION_NOT_FOUND";
  return (
    <div class="missing">
      <h1>{isGone ? "There is no such session" : "The session cannot be shown"}</h1>
      <p class="soft">{isGone ? "It was deleted, is private, or belongs to another tenant." : error.message}</p>
      {isGone && may("session:manage") && (
        <Link to={{ page: "privateSessions", query: `?open=${encodeURIComponent(sessionId)}` }} class="button">
          Look among the private sessions
        </Link>
      )}
      <Link to={{ page: "home" }} class="button">
        Go to the start page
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
      const ending = endingOf(last.end) ?? "The turn failed";
      announce(ending === "Done" ? `Done in ${took}` : ending);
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

/**
 * Loads earlier turns until the one that the address names is there.
 *
 * @returns the ID of its heading once it is; else null
 */
function useShownTurn(opened: OpenSession, view: SessionView, turnId: string | undefined): string | null {
  const [reached, setReached] = useState<string | null>(null);
  const isLoaded = view.turns.some(({ id }) => id === turnId);
  const canLoad = !opened.isLoadingEarlier.value && opened.earlierProblem.value === null;
  useEffect(() => {
    if (turnId === undefined || reached === turnId) return;
    opened.isFollowed = false;
    if (isLoaded) setReached(turnId);
    else if (canLoad) void opened.loadEarlier();
  }, [turnId, isLoaded, canLoad, view.firstSeq]);
  return reached === turnId ? `turn-${turnId}` : null;
}

/** A ring that fills with the agent's context. */
function ContextMeter({ context: { used, size } }: { context: ContextSize }): JSX.Element {
  const share = Math.min(1, used / size);
  const tokens = `${number(used)} of ${counted(size, "token")}`;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a meter element cannot be drawn as a ring
    <span
      class={`context-meter ${share >= CONTEXT_NEARLY_FULL ? "nearly-full" : ""}`}
      role="meter"
      aria-label="Context"
      aria-valuenow={Math.round(share * 100)}
      aria-valuetext={tokens}
      title={`Context: ${tokens}`}
    >
      <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">
        <circle cx="8" cy="8" r="6" />
        <circle cx="8" cy="8" r="6" pathLength={1} stroke-dasharray={`${share} 1`} />
      </svg>
      {percent(share)}
    </span>
  );
}
