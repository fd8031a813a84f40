/*
 * All settings of a connection travel as parameters of its URL, so that every process and command that is given the URL uses the same.
 * `URL` cannot parse the form for Unix sockets, which has a user and no host.
 */

/** The parameter that carries `DATABASE_SCHEMA`. */
export const SCHEMA_PARAMETER = "diminuendo_schema";

/** Returns the parameters of a database's URL. The last one of a name counts. */
export function urlParameters(url: string): Partial<Record<string, string>> {
  return Object.fromEntries(new URLSearchParams(/\?(.*)/s.exec(url)?.[1]));
}

/** Adds the parameters that are not empty, and that the URL lacks. */
export function withDefaults(url: string, defaults: Readonly<Record<string, string>>): string {
  const present = urlParameters(url);
  const added = Object.entries(defaults).filter(([name, value]) => value !== "" && !present[name]);
  return added.length === 0 ? url : `${url}${url.includes("?") ? "&" : "?"}${new URLSearchParams(added)}`;
}

export function withoutParameters(url: string, names: readonly string[]): string {
  const isKept = (pair: string) => !names.some((name) => new URLSearchParams(pair).has(name));
  return url.replace(/\?(.*)/s, (_, query: string) => `?${query.split("&").filter(isKept).join("&")}`);
}

/** Returns `DATABASE_SCHEMA`; null if the search path of the role applies. */
export function configuredSchema(url: string): string | null {
  return urlParameters(url)[SCHEMA_PARAMETER] ?? null;
}
