import { isObject } from "../trace/match.ts";
import type { Outcome } from "./check.ts";

/** A known failure, with the reason why it is accepted for now. */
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
  /** Explains why a failure is accepted, or why a passed check fails the run. */
  note?: string;
}

/** Compares outcomes with the expected failures. An expected failure is accepted; if it does not occur, the run fails. */
export function applyExpectedFailures(outcomes: readonly Outcome[], expected: readonly ExpectedFailure[]): ReportedOutcome[] {
  return outcomes.map((outcome) => {
    if (outcome.status === "missing") return { ...outcome, isFailure: false };
    const known = expected.find(({ check }) => check === outcome.check.id);
    if (known === undefined) return { ...outcome, isFailure: outcome.status !== "passed" };
    if (outcome.status === "passed") {
      return {
        ...outcome,
        isFailure: true,
        note: `Expected to fail (${known.reason}), but passed. Remove it from the list of expected failures.`,
      };
    }
    const isAsExpected = outcome.status === "failed" && outcome.rule === known.rule;
    return {
      ...outcome,
      isFailure: !isAsExpected,
      note: isAsExpected ? `Expected: ${known.reason}` : `Expected to violate ${known.rule}.`,
    };
  });
}
