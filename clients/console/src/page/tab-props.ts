import type { Session } from "#sdk";
import type { SessionView } from "#sdk/view";
import type { Route } from "./routes.ts";

/** A route that opens the pane. */
export type PaneRoute = Exclude<Extract<Route, { sessionId: string }>, { page: "conversation" }>;

/** Properties of a tab of the workspace pane. */
export interface TabProps {
  readonly session: Session;
  readonly view: SessionView;
  /** The route that opened the tab last. */
  readonly route: PaneRoute;
  /** False while the pane is closed. The tab stays mounted then, as it does behind other tabs. */
  readonly isPaneOpen: boolean;
}
