import { expect, test } from "vitest";
import { ALL_CHECKS } from "./checks/all-checks.ts";
import { EXPECTED_FAILURES, type ExpectedFailure, outcomeOf } from "./expected-failures.ts";

const LIST: ExpectedFailure[] = [{ check: "creates a file", agents: ["gemini"], failure: /missing/, cause: "A known fault." }];

test.each([
  ["a listed failure is expected", "gemini", "creates a file", "The file is missing.", "expected"],
  ["a listed check that passes fails the run", "gemini", "creates a file", null, "FAILED"],
  ["an entry hides no other failure of its check", "gemini", "creates a file", "The turn failed.", "FAILED"],
  ["an entry hides no failure of another agent", "codex", "creates a file", "The file is missing.", "FAILED"],
  ["an entry hides no failure of another check", "gemini", "edits a file", "The file is missing.", "FAILED"],
  ["a check that is not listed passes", "codex", "creates a file", null, "ok"],
] as const)("%s", (_, agent, check, failure, status) => {
  expect(outcomeOf(agent, { check, failure, seconds: 0 }, LIST).status).toBe(status);
});

test("a race stays a known fault when its check passes", () => {
  const races = LIST.map((entry) => ({ ...entry, isRace: true }));
  const passed = { check: "creates a file", failure: null, seconds: 0 };
  expect(outcomeOf("gemini", passed, races)).toEqual({ status: "expected", detail: "A known fault." });
});

test("every expected failure names a check, and each agent once", () => {
  expect(EXPECTED_FAILURES.filter(({ check }) => !Object.hasOwn(ALL_CHECKS, check))).toEqual([]);
  const pairs = EXPECTED_FAILURES.flatMap(({ check, agents }) => agents.map((agent) => `${agent}: ${check}`));
  expect(pairs).toEqual([...new Set(pairs)]);
});
