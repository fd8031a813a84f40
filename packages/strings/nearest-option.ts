import { nearestName } from "./nearest-name.ts";

/** Rewords the error of `parseArgs` for a misspelt option to name the nearest one. Returns other messages unchanged. Pure. */
export function withNearestOption(message: string, known: readonly string[]): string {
  const [problem, unknown = ""] = /^Unknown option '--([^']+)'/.exec(message) ?? [];
  const nearest = nearestName(unknown, known);
  return nearest === undefined ? message : `${problem}. Did you mean --${nearest}?`;
}
