import Maximize from "lucide/dist/esm/icons/maximize-2.mjs";
import PanelBottom from "lucide/dist/esm/icons/panel-bottom.mjs";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Session } from "#sdk";
import type { SessionView } from "#sdk/view";
import { draftOf } from "../page/drafts.ts";
import { counted } from "../page/format.ts";
import { dockHeight, isWide } from "../page/layout.ts";
import { open } from "../page/router.ts";
import type { PaneRoute } from "../page/tab-props.ts";
import { pendingComments } from "../review/comments/line-comments.ts";
import { IconButton } from "../ui/button.tsx";
import { CANNOT_BE_SHOWN, ErrorBoundary } from "../ui/error-boundary.tsx";
import { Drawing } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { Splitter } from "./splitter.tsx";
import { type PaneTab, TABS } from "./tabs.tsx";
import { dockOf, type PaneState } from "./use-pane.ts";

interface PaneProps {
  readonly session: Session;
  readonly view: SessionView;
  readonly pane: PaneState;
  /** Number of changed files. */
  readonly changes: number;
}

/** The workspace of a session in tabs. A tab stays mounted once it was shown, and so keeps its place, its edits and its connection. */
export function Pane({ session, view, pane: { isOpen, isCovering, visited }, changes }: PaneProps): JSX.Element {
  const { id: sessionId } = session;
  const tabs = TABS.filter(({ isOffered }) => isOffered?.(session) ?? true);
  const dock = dockOf(sessionId);
  const dockable = tabs.filter(({ canDock }) => canDock && isWide.value);
  const docked = dockable.filter(({ page }) => dock.current.value.includes(page));
  const [mounted] = useState(() => new Set<PaneTab["page"]>(["changes"]));
  const above = tabs.filter((tab) => !docked.includes(tab));
  const current = visited.findLast(({ page }) => above.some((tab) => tab.page === page))?.page ?? "changes";
  mounted.add(current);
  for (const { page } of docked) mounted.add(page);
  const routeOf = ({ page }: PaneTab) => visited.find((route) => route.page === page) ?? ({ page, sessionId } as PaneRoute);
  // A new route makes the tab Changes read the files again.
  const linkTo = (tab: PaneTab) => (tab.page === "changes" ? { ...routeOf(tab) } : routeOf(tab));
  const move = (tab: PaneTab) => {
    const others = dock.current.value.filter((page) => page !== tab.page);
    dock.set(docked.includes(tab) ? others : [...others, tab.page]);
    if (docked.includes(tab)) open(routeOf(tab));
  };
  useReturnToDraft(sessionId, isCovering);
  return (
    <aside
      class={`pane ${docked.length === 0 ? "" : "with-dock"}`}
      style={{ "--dock": `${dockHeight.current.value}%` }}
      aria-label="Workspace"
      hidden={!isOpen}
    >
      <div class="pane-bar">
        <nav class="tabs" aria-label="Tabs of the workspace">
          {above.map((tab) => (
            <Link key={tab.page} to={linkTo(tab)} aria-current={tab.page === current ? "page" : undefined}>
              <Drawing node={tab.icon} size={14} />
              {tab.name}
              {tab.page === "changes" && changes > 0 && ` ${changes}`}
              {tab.Mark !== undefined && <tab.Mark sessionId={sessionId} />}
            </Link>
          ))}
        </nav>
      </div>
      {tabs
        .filter(({ page }) => mounted.has(page))
        .map((tab) => (
          <div
            key={tab.page}
            class={`pane-tab ${docked.includes(tab) ? "docked" : ""}`}
            style={docked.length > 1 && docked.includes(tab) ? { gridColumn: `${docked.indexOf(tab) + 1} / span 1` } : {}}
            hidden={!docked.includes(tab) && tab.page !== current}
          >
            {dockable.includes(tab) && <DockButton name={tab.name} isDocked={docked.includes(tab)} onClick={() => move(tab)} />}
            <ErrorBoundary instead={<p class="bad not-drawn">{CANNOT_BE_SHOWN}</p>}>
              <tab.Content session={session} view={view} route={routeOf(tab)} isPaneOpen={isOpen} />
            </ErrorBoundary>
          </div>
        ))}
      {docked.length > 0 && <Splitter label="Height of the tabs below" orientation="horizontal" share={dockHeight} />}
      {isCovering && <WaitingComments sessionId={sessionId} />}
    </aside>
  );
}

function DockButton({ name, isDocked, onClick }: { name: string; isDocked: boolean; onClick: () => void }): JSX.Element {
  const label = isDocked ? `Show ${name} in full height` : `Show ${name} below`;
  return (
    <IconButton class="dock-button" label={label} onClick={onClick}>
      <Drawing node={isDocked ? Maximize : PanelBottom} size={15} />
    </IconButton>
  );
}

/** Shows the conversation when a tab that covers it has put something into the text field. */
function useReturnToDraft(sessionId: string, isCovering: boolean): void {
  useEffect(() => {
    if (!isCovering) return;
    const draft = draftOf(sessionId);
    const before = draft.peek();
    return draft.subscribe((now) => {
      if (now !== before) open({ page: "conversation", sessionId });
    });
  }, [isCovering]);
}

/** The way to the text field, while it is covered and comments wait for it. */
function WaitingComments({ sessionId }: { sessionId: string }): JSX.Element | null {
  const { length } = pendingComments(sessionId);
  if (length === 0) return null;
  return (
    <p class="waiting-comments">
      {counted(length, "comment goes", "comments go")} with the next message
      <Link to={{ page: "conversation", sessionId }} class="button primary">
        Write it
      </Link>
    </p>
  );
}
