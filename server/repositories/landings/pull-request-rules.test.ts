import { expect, test } from "vitest";
import type { MergeBlocker, PullRequestCheck, SessionPullRequest } from "../../../generated/gateway/types.ts";
import { KNOWN, NEW, OLD } from "../pull-requests/testing/test-pull-requests.ts";
import { checksPassed, conditionKey, foreignEnd, isSettled, SETTLE_MS, unfinishedChecks, unmetRule } from "./pull-request-rules.ts";
import type { StoredLanding } from "./stored-landing.ts";

type Change = Partial<SessionPullRequest>;

const LANDING = { base: "main", work: { head: OLD }, pullRequestUrl: "https://git.example/acme/website/pull/1" };
const landing = (fields: object = {}) => ({ ...LANDING, options: {}, failedChecks: [], ...fields }) as unknown as StoredLanding;
const waits = (text: string, minutes: number, reason = "checks") => ({
  type: "waiting",
  message: expect.stringContaining(text),
  key: expect.any(String),
  limit: { ms: minutes * 60_000, reason },
});
const PASSED: PullRequestCheck = { name: "test", state: "passed" };
const FAILED: PullRequestCheck = { name: "test", state: "failed" };
const PENDING: PullRequestCheck = { name: "lint", state: "pending" };
const SKIPPED: PullRequestCheck = { name: "lint", state: "skipped" };
const CANCELLED: PullRequestCheck = { ...SKIPPED, cancelled: true, canRerun: true };
const REPEATED = { pushed: { reruns: ["lint", "test"] } };
const WITHOUT_CHECKS = { options: { allowNoChecks: true } };

test.each<[string, PullRequestCheck[], object, object | null]>([
  ["a pass is a result", [PASSED, SKIPPED], {}, null],
  ["a failure is a result", [FAILED], {}, null],
  ["a pass waits for the others", [PASSED, PENDING], WITHOUT_CHECKS, waits("not ended: lint", 360)],
  ["a failure waits for the others", [{ ...FAILED, canRerun: true }, PENDING], {}, waits("not ended: lint", 360)],
  ["none is no pass", [], {}, waits("No check has started", 10)],
  ["none can be allowed", [], WITHOUT_CHECKS, null],
  ["skipped ones are no pass", [SKIPPED], {}, waits("were skipped", 10)],
  [
    "failed and cancelled ones run again",
    [CANCELLED, { ...FAILED, canRerun: true }],
    {},
    { type: "checks_restarted", names: ["lint", "test"] },
  ],
  ["a second failure is a result", [CANCELLED, { ...FAILED, canRerun: true }], REPEATED, null],
  ["a second cancellation is no pass", [CANCELLED, PASSED], REPEATED, waits("cancelled checks again: lint", 10)],
  ["one that may fail is ignored", [PASSED, { ...SKIPPED, optional: true, canRerun: true }], {}, null],
  ["a repair cannot skip a failed one", [PASSED, SKIPPED], { failedChecks: ["lint"] }, waits("not run since: lint", 10)],
  ["a repair cannot remove a failed one", [], { ...WITHOUT_CHECKS, failedChecks: ["lint"] }, waits("not run since: lint", 10)],
])("checks: %s", (_name, checks, fields, event) => {
  expect(unfinishedChecks(landing(fields), { ...KNOWN, checks })).toEqual(event);
});

test("checks that cannot be read are no pass", () => {
  expect(unfinishedChecks(landing(WITHOUT_CHECKS), { ...KNOWN, checksProblem: "Hidden" })).toEqual(waits("Hidden", 360));
});

const HELD = { type: "held", reason: "blocked", message: expect.stringContaining("Rule") };

test.each<[MergeBlocker, object | null, boolean]>([
  ["queued", null, true],
  ["checks", waits("Rule", 10), false],
  ["checking", waits("Rule", 360, "blocked"), false],
  ["conflict", waits("Rule", 360, "blocked"), false],
  ["behind", waits("Rule", 360, "blocked"), true],
  ["other", waits("Rule", 360, "blocked"), true],
  ["review", { ...waits("Rule", 0), limit: { ms: 7 * 86_400_000, reason: "blocked", isForPerson: true } }, true],
  ["permission", HELD, true],
  ["draft", HELD, true],
])("the blocker %s, with and without a merge", (blocker, event, isReady) => {
  const pullRequest = { ...KNOWN, merge: { methods: [], blocker, message: "Rule" } };
  expect(unmetRule(landing(), pullRequest)).toEqual(event);
  expect(unmetRule(landing({ options: { stopBeforeMerge: true } }), pullRequest)).toEqual(isReady ? null : event);
});

test("a merge needs the host's consent", () => {
  expect(unmetRule(landing(), KNOWN)).toEqual(waits("has not reported", 360, "blocked"));
  expect(unmetRule(landing(), { ...KNOWN, merge: { methods: [] } })).toBeNull();
});

test.each<[Change, string | undefined]>([
  [{ commit: NEW }, undefined],
  [{ url: "https://git.example/acme/renamed/pull/1" }, undefined],
  [{ state: "merged" }, "merged"],
  [{ state: "merged", commit: NEW }, "abandoned"],
  [{ state: "merged", base: "next" }, "abandoned"],
  [{ state: "closed" }, "abandoned"],
  [{ number: 11 }, "abandoned"],
])("the end of a landing whose pull request has %j is %s", (change, type) => {
  expect(foreignEnd(landing(), { ...KNOWN, ...change })?.type).toBe(type);
});

test.each<[Change, number, boolean]>([
  [{ title: "Other" }, SETTLE_MS, true],
  [{}, SETTLE_MS - 1, false],
  [{ commit: NEW }, SETTLE_MS, false],
  [{ checks: [PASSED, SKIPPED] }, SETTLE_MS, false],
  [{ merge: { methods: [], blocker: "conflict" } }, SETTLE_MS, false],
])("a pull request with %j has settled after %i ms: %s", (change, now, expected) => {
  expect(isSettled(landing({ waiting: { key: conditionKey(KNOWN), since: 0 } }), { ...KNOWN, ...change }, now)).toBe(expected);
});

test("only a check that has passed in its second run is reported as flaky", () => {
  const kinds = (fields: object, checks = [PASSED]) => checksPassed(landing(fields), { ...KNOWN, checks }).notes?.map(({ kind }) => kind);
  expect([kinds({}), kinds(REPEATED), kinds(REPEATED, [])]).toEqual([["passed"], ["flaky", "passed"], []]);
});
