import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { mayPrompt } from "./findings.ts";
import { verdictOf } from "./review.ts";

const REVIEW = { state: "ready", findings: [], due: [], work: {}, tests: {}, requester: {}, createdBy: "ada", createdAt: 0, updatedAt: 0 };
const CLAIM = { number: 1, path: "a", severity: "low", claim: "Wrong." };

test.each([
  ["no findings", {}, "review_passed"],
  ["only dismissed findings", { findings: [{ ...CLAIM, isDismissed: true }] }, "review_passed"],
  ["a stop", { state: "stopped" }, "held"],
  ["a failure", { state: "failed", message: "No credits." }, "held"],
  ["a reviewer that somebody else has directed", { isDirectedByOthers: true }, "held"],
  [
    "a reproduced and an unchecked finding",
    {
      findings: [
        { ...CLAIM, onWork: { outcome: "failed" } },
        { ...CLAIM, number: 2 },
      ],
    },
    "held",
  ],
])("the verdict on unread code after %s", (_name, fields, expected) => {
  expect(verdictOf(stub({ ...REVIEW, ...fields }), stub({})).type).toBe(expected);
});

test("the findings of other people do not become the prompt of an agent that only its creator has directed", () => {
  const may = (fields: object, authorship = "creator") =>
    mayPrompt(stub({ ...REVIEW, ...fields }), stub({ authorship }), stub({ approval: { requester: { userId: "ada" } } }));
  const results = [may({}), may({ createdBy: "bob" }), may({ isDirectedByOthers: true }), may({ createdBy: "bob" }, "others")];
  expect(results).toEqual([true, false, false, true]);
});
