import { expect, test } from "vitest";
import { type FailedRun, missingNames } from "./missing-names.ts";
// Real output of each runner, without the stack frames of the runner itself.
import RECORDED from "./testing/recorded-runs.json" with { type: "json" };
import { judgeFailure } from "./verdict-tasks.ts";

test.each(RECORDED)("$name: incompatible is $isIncompatible", ({ isIncompatible, ...run }) => {
  expect(missingNames({ ...run, prompt: "Fix slugs.", testedChanges: [] }).length > 0).toBe(isIncompatible);
});

const RUN: FailedRun = {
  output: "TypeError: lib.truncate is not a function",
  prompt: "Slugs should truncate long titles.",
  authorChanges: [{ path: "src/cut.js", oldText: null, newText: "export const truncate = (s) => s.slice(0, 9);" }],
  testedChanges: [],
};

test("reports a name once, and a file by its path in the repository", () => {
  const output = `${RUN.output}\r\n\u001b[31m${RUN.output}\nError: Cannot find module '/sandbox/src/cut.js'`;
  expect(missingNames({ ...RUN, output })).toEqual(["truncate", "src/cut.js"]);
});

test.each(["Write `truncate`.", "Write truncate(text).", "We need a truncate function.", "Export truncate.", "Provide lib.truncate"])(
  "a name that the prompt asks for is a failure: %s",
  (prompt) => {
    expect(missingNames({ ...RUN, prompt })).toEqual([]);
  },
);

test("a name that the tested attempt removed is a failure", () => {
  expect(missingNames({ ...RUN, testedChanges: [{ path: "lib.js", oldText: "export function truncate() {}", newText: "" }] })).toEqual([]);
});

test("a name that the author only calls is a failure", () => {
  expect(missingNames({ ...RUN, output: "TypeError: slug(...).slice is not a function" })).toEqual([]);
});

test("a truncated output can hide a failure, so its run is not incompatible", async () => {
  expect(await judgeFailure("acme", RUN)).toEqual({ status: "incompatible", missingNames: ["truncate"] });
  expect(await judgeFailure("acme", { ...RUN, outputTruncated: true })).toEqual({
    status: "failed",
    message: expect.stringContaining("too long"),
  });
});
