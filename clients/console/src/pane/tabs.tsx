import type { IconNode } from "lucide";
import AppWindow from "lucide/dist/esm/icons/app-window.mjs";
import FileDiff from "lucide/dist/esm/icons/file-diff.mjs";
import FolderTree from "lucide/dist/esm/icons/folder-tree.mjs";
import ListChecks from "lucide/dist/esm/icons/list-checks.mjs";
import SquareTerminal from "lucide/dist/esm/icons/square-terminal.mjs";
import type { FunctionComponent } from "preact";
import type { Session } from "#sdk";
import { mayChange } from "../gateway/may-change.ts";
import type { PaneRoute, TabProps } from "../page/tab-props.ts";
import { lazy } from "../ui/lazy.tsx";
import { PlanTab } from "./plan.tsx";

export interface PaneTab {
  readonly page: PaneRoute["page"];
  readonly name: string;
  readonly icon: IconNode;
  /** Fills the height of its container. */
  readonly Content: FunctionComponent<TabProps>;
  /** Shown after its name. */
  readonly Mark?: FunctionComponent<{ sessionId: string }>;
  /** Whether it can be shown below the other tabs. */
  readonly canDock?: boolean;
  /** Default: it is offered in every session. */
  readonly isOffered?: (session: Session) => boolean;
}

/** The tabs of the pane, in their order. */
export const TABS: readonly PaneTab[] = [
  { page: "changes", name: "Changes", icon: FileDiff, Content: lazy(async () => (await import("../files/changes.tsx")).Changes) },
  { page: "file", name: "Files", icon: FolderTree, Content: lazy(async () => (await import("../files/files-tab.tsx")).FilesTab) },
  {
    page: "terminal",
    name: "Terminal",
    icon: SquareTerminal,
    Content: lazy(async () => (await import("../terminal/terminal-tab.tsx")).TerminalTab),
    canDock: true,
    isOffered: mayChange,
  },
  {
    page: "preview",
    name: "Preview",
    icon: AppWindow,
    Content: lazy(async () => (await import("../preview/preview-tab.tsx")).PreviewTab),
    Mark: lazy(async () => (await import("../preview/listening-mark.tsx")).ListeningMark, true),
    canDock: true,
    isOffered: mayChange,
  },
  { page: "plan", name: "Plan", icon: ListChecks, Content: PlanTab },
];
