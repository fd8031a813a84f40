import { expect, test } from "vitest";
import { runStartText } from "./automation-runs.ts";

test("a run that is skipped or held is not reported as started", () => {
  expect(runStartText({ status: "running" })).toBe("Started a run.");
  expect(runStartText({ status: "skipped" })).toMatch(/^Skipped the run/);
  expect(runStartText({ status: "queued", heldBy: "dailyLimit" })).toMatch(/^Queued a run\. The daily limit/);
});
