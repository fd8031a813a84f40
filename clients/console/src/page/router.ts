import { signal } from "@preact/signals";
import { ROOT } from "./root.ts";
import { pathOf, type Route, readPath } from "./routes.ts";

/** The current page. */
export const route = signal<Route>(current());

addEventListener("popstate", () => {
  route.value = current();
});

/** Whether the current page was opened by a key that also opens the next one. The focus then stays out of text fields. */
export let isStepping = false;

/** Returns the address of a page, for links. */
export function addressOf(target: Route): string {
  return new URL(pathOf(target), ROOT).pathname + ("query" in target ? target.query : "");
}

/** Opens a page. @param replace leave out the current page when going back @param step see `isStepping` */
export function open(target: Route, replace = false, step = false): void {
  isStepping = step;
  const address = addressOf(target);
  if (address !== location.pathname) history[replace ? "replaceState" : "pushState"](null, "", address);
  route.value = target;
}

function current(): Route {
  return readPath(location.pathname.slice(ROOT.pathname.length));
}
