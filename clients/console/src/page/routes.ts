import type { Page } from "../page-declaration.ts";
import * as declared from "../pages.ts";

/** All pages by their names. */
export const PAGES: Readonly<Record<string, Page>> = declared;

/** Address of the link of an invitation. */
export const JOIN = "join";

type Parameter<Segment> = Segment extends `${":" | "*"}${infer Name}` ? Name : never;
type ParametersOf<Path> = Path extends `${infer First}/${infer Rest}` ? Parameter<First> | ParametersOf<Rest> : Parameter<Path>;
/** `query` is added to the address, for pages that read their filters from it. */
type RouteTo<Name, Path> = Path extends string
  ? { readonly page: Name; readonly query?: string } & { readonly [Key in ParametersOf<Path>]: string }
  : never;
type Declared = typeof declared;

/** A page of the console, with the parameters of one of its addresses. */
export type Route = { [Name in keyof Declared]: RouteTo<Name, Declared[Name]["paths"][number]> }[keyof Declared] | RouteTo<"unknown", "">;

/** Returns the page at a path relative to the gateway. A literal segment takes precedence over a parameter. Pure. */
export function readPath(path: string): Route {
  const address = path.replace(/\/$/, "");
  // The page of an invitation, behind the sign-in that accepts it.
  if (address === JOIN) return { page: "home" };
  const matches = Object.entries(PAGES).flatMap(([name, { paths }]) =>
    paths.flatMap((pattern) => {
      const parameters = match(pattern, address);
      return parameters === null ? [] : [{ page: name, ...parameters } as Route];
    }),
  );
  return matches.sort((one, other) => Object.keys(one).length - Object.keys(other).length)[0] ?? { page: "unknown" };
}

/** Returns the path of a page relative to the gateway: the last one for which the route has all parameters. Pure. */
export function pathOf(route: Route): string {
  const values: Readonly<Record<string, string | undefined>> = route;
  const isComplete = (pattern: string) => (pattern.match(/(?<=[:*])\w+/g) ?? []).every((name) => values[name] !== undefined);
  return (PAGES[route.page]?.paths.findLast(isComplete) ?? "").replace(/([:*])(\w+)/g, (_, kind: string, name: string) => {
    const value = values[name] ?? "";
    return kind === ":" ? value : value.split("/").map(encodeURIComponent).join("/");
  });
}

/** Returns the parameters of an address; null if it does not match the pattern. */
function match(pattern: string, address: string): Record<string, string> | null {
  const found = new RegExp(`^${pattern.replace(/:(\w+)/g, "(?<$1>[^/]+)").replace(/\*(\w+)/, "(?<$1>.+)")}$`).exec(address);
  if (found === null) return null;
  const rest = /\*(\w+)/.exec(pattern)?.[1];
  try {
    return { ...found.groups, ...(rest === undefined ? {} : { [rest]: decodeURIComponent(found.groups?.[rest] ?? "") }) };
  } catch {
    return null;
  }
}
