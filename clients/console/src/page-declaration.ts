import type { Permission } from "#sdk";
import type { IconName } from "./ui/icon.tsx";

/** Groups of the settings, in their order. */
export const SETTINGS_GROUPS = ["Personal", "Agents", "Team", "Connections", "Operations"] as const;

/** Declaration of a page. Router, menus, the window's title and the command palette follow from it. */
export interface Page<Path extends string = string> {
  /** Addresses relative to the gateway. `:name` stands for a segment, `*name` for all remaining ones. */
  readonly paths: readonly Path[];
  /** Name in menus and in the window's title. */
  readonly title?: string;
  /** Required to see the page in menus. */
  readonly permission?: Permission | "operator";
  /** Group in which the settings list the page. Default: it is not part of the settings. */
  readonly group?: (typeof SETTINGS_GROUPS)[number];
  /** Name within its group. Default: the title. */
  readonly titleInGroup?: string;
  /** Icon of its link in the sidebar, which has no pages of a group or for operators. Default: no link. */
  readonly icon?: IconName;
  /** Position in menus, lowest first. Default: last. */
  readonly position?: number;
}

/** Declares a page, so that routes to it require the parameters of its addresses. */
export function page<Path extends string>(declaration: Page<Path>): Page<Path> {
  return declaration;
}
