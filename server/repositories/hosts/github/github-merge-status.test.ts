import { expect, test } from "vitest";
import { type MergeFacts, toMergeStatus } from "./github-merge-status.ts";

const pull = { mergeable_state: "blocked", base: { ref: "main" } };
const status = (facts: Partial<MergeFacts>) =>
  toMergeStatus({ pull, settings: { owner: { login: "acme" } }, rules: [], checks: [], ...facts });
const classic = (refUpdateRule: object) => ({ baseRef: { refUpdateRule } });
const open = { reviewThreads: { nodes: [{ isResolved: false }] } };
const matrix = Array.from({ length: 30 }, (_, index) => `test (ubuntu, ${index})`);
const failed = { checks: [{ name: "test", state: "failed" }] } as const;

test.for<[string, Partial<MergeFacts>, string, RegExp]>([
  ["a rule without a visible outcome", { rules: [{ type: "required_deployments" }], ...open }, "other", /successful deployment/],
  ["signatures", classic({ requiresSignatures: true }), "other", /signed commits/],
  ["a hidden protection and a conversation", { ...open, ...failed }, "review", /probably that conversations/],
  ["a hidden protection and a check", failed, "checks", /probably that checks/],
  ["an optional check and conversation", { ...classic({}), ...open, ...failed }, "other", /^A rule of the repository/],
  ["requested changes", { reviewDecision: "CHANGES_REQUESTED" }, "review", /requested changes/],
  ["a long name of a check", classic({ requiredStatusCheckContexts: ["x".repeat(900)] }), "checks", /: x{199}…\.$/],
  [
    "a matrix of checks",
    { ...classic({ requiredStatusCheckContexts: [...matrix, "test", ...matrix] }), ...failed },
    "checks",
    /passed\. Failed: test\. These have not started[^:]*: (test \(ubuntu, \d\),? ){5}and 25 more\.$/,
  ],
])("a merge that is blocked with %s is explained", ([, facts, blocker, message]) => {
  expect(status(facts)).toMatchObject({ blocker, message: expect.stringMatching(message) });
});

test("a queue takes a branch that is behind, but only if the other rules are met", () => {
  const behind = { pull: { ...pull, mergeable_state: "behind" }, isMergeQueueEnabled: true };
  expect([status(behind).blocker, status({ ...behind, reviewDecision: "REVIEW_REQUIRED" }).blocker]).toEqual([undefined, "review"]);
});

test("a classic protection can rule out merge commits", () => {
  expect(status(classic({ requiresLinearHistory: true })).methods).toEqual(["squash", "rebase"]);
});

test("leaving the queue by a merge is no removal", () => {
  const removals = ["merged", null].map((reason) => status({ timelineItems: { nodes: [{ reason }] } }).removedFromQueue);
  expect(removals).toEqual([undefined, "GitHub has removed it from the merge queue."]);
});
