import { signal } from "@preact/signals";
import type { Page } from "../page-declaration.ts";
import { ROOT } from "./root.ts";
import { PAGES, pathOf, type Route, readPath } from "./routes.ts";
import { mayDiscard } from "./unsaved.ts";

/** The current page. */
export const route = signal<Route>({ page: "unknown" });

/** Whether the current page was opened by a key that also opens the next one. The focus then stays out of text fields. */
export let isStepping = false;

/** Follows the browser's address from now on. */
export function startRouter(): void {
  const read = () => {
    route.value = readPath(location.pathname.slice(ROOT.pathname.length));
  };
  // The browser has changed the address already.
  addEventListener("popstate", () =>
    mayDiscard(document.querySelector("dialog[open]")) ? read() : history.pushState(null, "", addressOf(route.value)),
  );
  read();
}

/** Returns the address of a page, for links. */
export function addressOf(target: Route): string {
  return new URL(pathOf(target), ROOT).pathname + (target.query ?? "");
}

/** Opens a page. @param replace leave out the current page when going back @param step see `isStepping` */
export function open(target: Route, replace = false, step = false): void {
  const address = addressOf(target);
  const current = location.pathname + (target.query === undefined ? "" : location.search);
  // An editor replaces itself once it has saved.
  if (address !== current && !replace && !mayDiscard()) return;
  isStepping = step;
  if (address !== current) history[replace ? "replaceState" : "pushState"](null, "", address);
  route.value = target;
}

/** A page with a title and an address without parameters. */
export interface MenuPage extends Page {
  readonly title: string;
  readonly to: Route;
}

/** Returns the pages that menus can list, in their order. */
export function menuPages(): MenuPage[] {
  const listed = Object.entries(PAGES).flatMap(([name, page]) => {
    const [path = ""] = page.paths;
    if (page.title === undefined || /[:*]/.test(path)) return [];
    return [{ ...page, title: page.title, to: { page: name } as Route }];
  });
  return listed.sort(({ position: one = Number.MAX_VALUE }, { position: other = Number.MAX_VALUE }) => one - other);
}
