import { isObject } from "../trace/match.ts";
import type { Outcome } from "./check.ts";

/** The `rule` of an entry that accepts only a skip. No requirement has this id, so the entry cannot cover a later failure. */
const ONLY_SKIPPED = "skipped";

/** A known failure or skip, with the reason why it is accepted for now. */
export interface ExpectedFailure {
  check: string;
  rule: string;
  reason: string;
}

/** Returns true for a list of expected failures. */
export function isExpected(value: unknown): value is ExpectedFailure[] {
  return (
    Array.isArray(value) &&
    value.every((one) => isObject(one) && [one["check"], one["rule"], one["reason"]].every((text) => typeof text === "string"))
  );
}

/** An outcome after comparison with the expected failures. */
export interface ReportedOutcome extends Outcome {
  /** True if the outcome fails the run. */
  isFailure: boolean;
  /** True if the check was skipped, and the list has no entry for it. */
  isUnlistedSkip?: boolean;
  /** Explains why a failure or a skip is accepted, or why a passed check fails the run. */
  note?: string;
}

/** Compares outcomes with the expected failures. A listed check may violate its rule or be skipped; if it passes, the run fails. */
export function applyExpectedFailures(outcomes: readonly Outcome[], expected: readonly ExpectedFailure[]): ReportedOutcome[] {
  return outcomes.map((outcome) => {
    const known = expected.find(({ check }) => check === outcome.check.id);
    if (outcome.status === "missing") {
      return { ...outcome, isFailure: false, ...(known === undefined ? { isUnlistedSkip: true } : { note: `Expected: ${known.reason}` }) };
    }
    if (known === undefined) return { ...outcome, isFailure: outcome.status !== "passed" };
    const expectation = known.rule === ONLY_SKIPPED ? "Expected to be skipped" : `Expected to violate ${known.rule}`;
    if (outcome.status === "passed") {
      return {
        ...outcome,
        isFailure: true,
        note: `${expectation} (${known.reason}), but passed. Remove it from the list of expected failures.`,
      };
    }
    const isAsExpected = outcome.status === "failed" && outcome.rule === known.rule;
    return {
      ...outcome,
      isFailure: !isAsExpected,
      note: isAsExpected ? `Expected: ${known.reason}` : `${expectation}.`,
    };
  });
}

/** Returns the list that accepts the skips and violations of a run. Keeps the entries that the run does not contradict. */
export function updatedExpectations(outcomes: readonly Outcome[], expected: readonly ExpectedFailure[]): ExpectedFailure[] {
  const unexpected = applyExpectedFailures(outcomes, expected).filter(
    ({ status, isFailure, isUnlistedSkip }) => status !== "broken" && (isFailure || isUnlistedSkip),
  );
  const kept = expected.filter((entry) => !unexpected.some(({ check }) => check.id === entry.check));
  const added = unexpected
    .filter(({ status }) => status !== "passed")
    .map(({ check, rule = ONLY_SKIPPED, what = "" }) => ({ check: check.id, rule, reason: what }));
  return [...kept, ...added];
}
