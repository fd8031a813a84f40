import type { Spec } from "../spec/spec.ts";
import type { Outcome } from "./check.ts";

/** Result of a run for one requirement. */
export interface Traced {
  id: string;
  level: string;
  sentence: string;
  source: string;
  /** Checks that cover it and passed. */
  checks: string[];
}

/**
 * Lists the requirements by profile with the checks that cover them. Contains no timings, so that two runs of the same suite
 * produce the same file.
 */
export function traceability(spec: Spec, outcomes: readonly Outcome[]): Record<string, Traced[]> {
  const passed = outcomes.filter(({ status }) => status === "passed").map(({ check }) => check);
  return Object.fromEntries(
    spec.profiles.map((profile) => [
      profile,
      // A rule that the core shares is listed once, in its own profile.
      spec
        .ofProfile(profile)
        .filter((rule) => rule.profile === profile)
        .map(({ id, level, sentence, source }) => ({
          id,
          level,
          sentence,
          source,
          checks: passed.filter(({ covers }) => covers.includes(id)).map((check) => check.id),
        })),
    ]),
  );
}

/** Returns the ids of the MUST requirements that no check covers. */
export function uncovered(traced: Readonly<Record<string, readonly Traced[]>>): string[] {
  return Object.values(traced)
    .flat()
    .filter(({ level, checks }) => level === "MUST" && checks.length === 0)
    .map(({ id }) => id);
}
