import { matchesGlob } from "node:path";
import type { Spec } from "../spec/spec.ts";
import { type Check, profileOf } from "./check.ts";

/** The suite has no check with a given id. The message lists the present ones. */
export class UnknownCheck extends Error {
  override readonly name = "UnknownCheck";
}

/** Selects the checks of some profiles whose id matches one of the patterns; all of them if there are no patterns. */
export function selectChecks(checks: readonly Check[], profiles: readonly string[], patterns: readonly string[]): Check[] {
  return checks.filter(
    (check) => profiles.includes(profileOf(check)) && (patterns.length === 0 || patterns.some((pattern) => fits(check, pattern))),
  );
}

/** A pattern may also be the id of a requirement that the check covers. */
function fits({ id, covers }: Check, pattern: string): boolean {
  return matchesGlob(id, pattern) || id.startsWith(`${pattern}/`) || covers.includes(pattern);
}

/** Rejects patterns of `--only` that match no check. @throws UnknownCheck */
export function requireMatches(checks: readonly Check[], patterns: readonly string[]): void {
  const unknown = patterns.filter((pattern) => !checks.some((check) => fits(check, pattern)));
  if (unknown.length > 0) throw unknownChecks(checks, unknown, `No check matches --only ${unknown.join(", ")}.`);
}

/** Returns an error that lists, for each unknown id, the checks that share the most parts with it: all checks if none shares any. */
export function unknownChecks(checks: readonly Check[], unknown: readonly string[], problem: string): UnknownCheck {
  const closest = new Set(
    unknown.flatMap((name) => {
      const parts = name.split("/");
      const byShared = Map.groupBy(checks, ({ id }) => new Set(id.split("/").filter((part) => parts.includes(part))).size);
      return byShared.get(Math.max(...byShared.keys())) ?? [];
    }),
  );
  const ids = checks.filter((check) => closest.has(check)).map(({ id }) => `  ${id}`);
  const profiles = [...new Set(checks.map(profileOf))].join(", ");
  // The problem comes last, where a long list does not push it off the screen.
  return new UnknownCheck(["Present checks with the closest ids:", ...ids, `The profiles are ${profiles}.`, "", problem].join("\n"));
}

/** Reports checks outside of the profiles or with a duplicate id, and covered requirements that the spec does not have. */
export function mistakesIn(checks: readonly Check[], spec: Spec): string[] {
  const seen = new Set<string>();
  return checks.flatMap((check) => {
    if (!spec.profiles.includes(profileOf(check))) return `${check.id} is in no profile. The profiles are ${spec.profiles.join(", ")}.`;
    const mistakes = check.covers
      .filter((rule) => !spec.ofProfile(profileOf(check)).some(({ id }) => id === rule))
      .map((rule) => `${check.id} covers ${rule}, which is not a requirement of ${profileOf(check)}.`);
    if (seen.has(check.id)) mistakes.push(`Duplicate check id ${check.id}.`);
    seen.add(check.id);
    return mistakes;
  });
}
