import { matchesGlob } from "node:path";
import type { Spec } from "../spec/spec.ts";
import { type Check, profileOf } from "./check.ts";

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

/** Reports checks with a duplicate id, and covered requirements that the spec does not have. */
export function mistakesIn(checks: readonly Check[], spec: Spec): string[] {
  const seen = new Set<string>();
  return checks.flatMap((check) => {
    const mistakes = check.covers
      .filter((rule) => !spec.ofProfile(profileOf(check)).some(({ id }) => id === rule))
      .map((rule) => `${check.id} covers ${rule}, which is not a requirement of ${profileOf(check)}.`);
    if (seen.has(check.id)) mistakes.push(`Duplicate check id ${check.id}.`);
    seen.add(check.id);
    return mistakes;
  });
}
