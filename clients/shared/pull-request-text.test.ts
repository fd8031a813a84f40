import { expect, test } from "vitest";
import type { SessionPullRequest } from "#sdk";
import { overallResult, reviewerNames } from "./pull-request-text.ts";

const passed = { state: "passed" };
const cancelled = { state: "skipped", cancelled: true };

test.each([
  ["passed", { checks: [passed, { state: "skipped", optional: true }] }],
  ["cancelled", { checks: [passed, cancelled] }],
  ["failed", { checks: [cancelled, { state: "failed" }] }],
  ["unreadable", { checks: [passed], checksProblem: "Forbidden." }],
])("checks read as %s", (result, pullRequest) => {
  expect(overallResult(pullRequest as SessionPullRequest)).toBe(result);
});

test("reviewers are separated by commas or spaces, and may be mentions", () => {
  expect(reviewerNames(" @one, acme/team two,")).toEqual(["one", "acme/team", "two"]);
});
