import { useRef } from "preact/hooks";
import { isWide } from "../page/layout.ts";
import { prefer, preferences } from "../page/preferences.ts";
import { open } from "../page/router.ts";
import type { Route } from "../page/routes.ts";
import { stored } from "../page/stored.ts";
import type { PaneRoute } from "../page/tab-props.ts";

export interface PaneState {
  readonly isOpen: boolean;
  /** Whether it takes the place of the conversation. */
  readonly isCovering: boolean;
  /** The last route of each tab that was opened, the most recent last. Empty until the pane has been open. */
  readonly visited: readonly PaneRoute[];
  readonly toggle: () => void;
}

/** Returns the stored pages of the tabs that a wide pane shows below the others. */
export function dockOf(sessionId: string) {
  return stored(`console.dock ${sessionId}`, (json): readonly unknown[] => (Array.isArray(json) ? json : []));
}

/**
 * Tracks the pane of a session. A route to one of its tabs opens it. Beside the conversation it then stays open until the person closes it.
 *
 * @param hasWork whether the session has something to review, for which the pane opens by itself
 */
export function usePane(route: Extract<Route, { sessionId: string }>, hasWork: boolean): PaneState {
  const { sessionId } = route;
  const state = useRef({ sessionId, wasOpen: false, visited: [] as readonly PaneRoute[] });
  if (state.current.sessionId !== sessionId) state.current = { sessionId, wasOpen: false, visited: [] };
  const { current } = state;
  const changes = { page: "changes", sessionId } as const;
  const isOpen = route.page !== "conversation" || (isWide.value && (current.wasOpen || (hasWork && preferences.value.panel)));
  current.wasOpen = isOpen;
  // The header offers the actions of the tab Changes, so that tab is always there.
  if (isOpen && current.visited.length === 0) current.visited = [changes];
  if (route.page !== "conversation") current.visited = [...current.visited.filter(({ page }) => page !== route.page), route];
  const toggle = () => {
    current.wasOpen = false;
    if (isWide.value) prefer({ panel: !isOpen });
    open(isOpen ? { page: "conversation", sessionId } : (current.visited.at(-1) ?? changes));
  };
  return { isOpen, isCovering: isOpen && !isWide.value, visited: current.visited, toggle };
}
