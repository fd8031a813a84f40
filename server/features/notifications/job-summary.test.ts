import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { jobSummary } from "./job-summary.ts";

test("a summary counts a session once, and the cost of all its landings", () => {
  const landings = [
    { sessionId: "a", phase: "stopped", usage: { credits: "1" } },
    { sessionId: "b", phase: "ready", usage: { unchargedCredits: "0.25" } },
    { sessionId: "a", phase: "landed", usage: { credits: "2" } },
  ];
  expect(jobSummary(stub(landings))).toBe("Tasks landed: 1 of 2. Cost in credits: 3.25.\n\nReady for you to merge: b.");
});
