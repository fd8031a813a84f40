import { expect, test, vi } from "vitest";
import type { MergeStatus } from "../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { outcomeOf, stub } from "../../core/request/testing/access-checks.ts";
import type { HostedCheck } from "../hosts/code-host.ts";
import { PullRequestsOperations } from "./pull-requests-operations.ts";
import { hosted, KNOWN, NEW, OLD, prepared } from "./testing/test-pull-requests.ts";

const sleep = vi.hoisted(() => vi.fn());
vi.mock("node:timers/promises", async (original) => ({ ...(await original<object>()), setTimeout: sleep }));

const UNCONFIRMED = /^INVALID_STATE.*has not confirmed/;
const UNAVAILABLE = new GatewayError("INTEGRATION_UNAVAILABLE", "Timed out.");

/** Returns a session with a pull request, at a host that accepts every request and changes nothing. */
function begin(fields: object = {}) {
  const open = [hosted()];
  const parts = prepared({ pullRequest: KNOWN, ...fields }, open);
  const { service, session, host, call, statements } = parts;
  const operations = new PullRequestsOperations(service);
  const entries = () => statements.flatMap(({ notification }) => Object(notification).entryType?.replace("pull_request.", "") ?? []);
  return {
    ...parts,
    open,
    send: (name: keyof PullRequestsOperations, body = {}) =>
      outcomeOf(() => operations[name](stub({ body: { commit: OLD, ...body } }), stub(call))),
    refresh: () => service.refresh("acme", stub(session)),
    feedback: () => service.feedback("acme", stub(session)),
    setStatus: async (status: Partial<MergeStatus>) => void host.mergeStatus.mockResolvedValue({ methods: ["squash"], ...status }),
    entries,
    audited: () => entries().filter((type) => type !== "merge_requested"),
  };
}

test.each(["merge", "cancelAutoMerge", "requestReview", "rerunChecks"] as const)("%s needs an open pull request", async (name) => {
  const { send, open, session } = begin();
  open[0] = hosted({ state: "closed" });
  expect(await send(name)).toMatch(/^INVALID_STATE.*closed/);
  session.record.archived = true;
  expect(await send(name)).toMatch(/^SESSION_ARCHIVED/);
});

test("a merge needs the newest commit, a permitted method and no blocker, and is recorded once", async () => {
  const { send, open, session, host, audited } = begin();
  expect(await send("merge", { commit: NEW })).toMatch(/^CONFLICT/);
  expect(await send("merge", { method: "rebase" })).toMatch(/^INVALID_MESSAGE/);
  host.mergeStatus.mockResolvedValueOnce({ methods: ["squash"], blocker: "review", message: "Ask.", autoMerge: "available" });
  expect(await send("merge")).toMatch(/^INVALID_STATE.*Ask/);
  expect([session.record.pullRequest, host.merge.mock.calls]).toMatchObject([{ merge: { blocker: "review" } }, []]);
  host.merge.mockRejectedValueOnce(invalidField("", "", "Protected.")).mockRejectedValueOnce(UNAVAILABLE);
  expect([await send("merge"), await send("merge")]).toEqual(["INVALID_STATE: Protected.", "INTEGRATION_UNAVAILABLE: Timed out."]);
  host.merge.mockImplementationOnce(async () => {
    open[0] = hosted({ state: "merged" });
    throw UNAVAILABLE;
  });
  expect([await send("merge"), await send("merge"), host.merge.mock.calls.length]).toEqual(["passed", "passed", 3]);
  expect([session.record.pullRequest, audited()]).toMatchObject([{ state: "merged" }, ["merged"]]);
});

test.each([
  [OLD, /^passed/, ["merged"]],
  [NEW, /^CONFLICT/, []],
])("a merge counts only once the host shows it for the reviewed commit: %s", async (commit, outcome, entries) => {
  const { send, open, session, audited, effects } = begin();
  expect(await send("merge")).toMatch(UNCONFIRMED);
  expect([session.record.pullRequest, audited(), effects().at(-1)]).toMatchObject([{ state: "open" }, [], "job.added"]);
  sleep.mockImplementationOnce(() => open.fill(hosted({ state: "merged", commit })));
  expect([await send("merge"), audited()]).toEqual([expect.stringMatching(outcome), entries]);
});

test("a merge that the host completes after the wait has an entry that names its requester", async () => {
  const { send, open, refresh, entries } = begin();
  expect(await send("merge")).toMatch(UNCONFIRMED);
  open[0] = hosted({ state: "merged" });
  expect([(await refresh()).state, entries()]).toEqual(["merged", ["merge_requested"]]);
});

test("removal from the queue is reported until the commit is queued again or replaced, and a merge is no removal", async () => {
  const { send, open, host, setStatus, refresh } = begin();
  const removalWith = async (status: Partial<MergeStatus>) => (await setStatus(status).then(refresh)).merge?.removedFromQueue;
  await setStatus({ usesQueue: true });
  expect(await send("merge")).toMatch(UNCONFIRMED);
  host.merge.mockImplementation(() => setStatus({ blocker: "queued" }));
  expect(await send("merge")).toBe("passed");
  expect(await removalWith({})).toContain("removed");
  expect([await removalWith({ removedFromQueue: "Why" }), await removalWith({})]).toEqual(["Why", "Why"]);
  expect(await removalWith({ blocker: "queued" })).toBeUndefined();
  open[0] = hosted({ commit: NEW });
  expect(await removalWith({})).toBeUndefined();
  await removalWith({ blocker: "queued" });
  host.threads.mockImplementationOnce(async () => {
    open[0] = hosted({ commit: NEW, state: "merged" });
    return [];
  });
  expect(await removalWith({})).toBeUndefined();
});

test("the automatic merge is turned on and off as the host confirms", async () => {
  const { send, host, setStatus, audited } = begin();
  const enable = () => send("merge", { auto: true });
  await setStatus({ blocker: "checks" });
  expect(await enable()).toMatch(/^INVALID_STATE.*cannot be merged/);
  await setStatus({ blocker: "checks", autoMerge: "available" });
  expect(await enable()).toMatch(UNCONFIRMED);
  host.enableAutoMerge.mockImplementation(() => setStatus({ blocker: "checks", autoMerge: "enabled" }));
  expect([await enable(), await enable()]).toEqual(["passed", "passed"]);
  host.hasAutoMerge.mockResolvedValue(true);
  expect(await send("cancelAutoMerge")).toMatch(UNCONFIRMED);
  host.cancelAutoMerge.mockImplementation(async () => void host.hasAutoMerge.mockResolvedValue(false));
  expect([await send("cancelAutoMerge"), await send("cancelAutoMerge")]).toEqual(["passed", "passed"]);
  expect([audited(), host.merge.mock.calls]).toEqual([["auto_merge_enabled", "auto_merge_cancelled"], []]);
});

test("an automatic merge that the status leaves out is not taken for off, and neither is one that has merged", async () => {
  const { send, open, host, service, session, setStatus, audited } = begin();
  await setStatus({ blocker: "permission" });
  host.hasAutoMerge.mockRejectedValueOnce(new GatewayError("INTEGRATION_REFUSED", "No scope.")).mockResolvedValue(true);
  expect(await send("cancelAutoMerge")).toBe("INTEGRATION_REFUSED: No scope.");
  expect(await outcomeOf(() => service.stopAutoMerge("acme", stub(session), "own"))).toMatch(UNCONFIRMED);
  host.cancelAutoMerge.mockImplementation(async () => void open.fill(hosted({ state: "merged" })));
  expect([await send("cancelAutoMerge"), audited()]).toEqual(["INVALID_STATE: The pull request is merged.", []]);
});

test("auto does not merge a commit whose checks have not started", async () => {
  const { send, open } = begin();
  open[0] = hosted({ commit: NEW });
  expect(await send("merge", { commit: NEW, auto: true })).toMatch(/^INVALID_STATE.*not started/);
});

test("an unreachable API prevents a push only to a branch that is known to merge automatically", async () => {
  const stop = (merge: object, branch: string) => {
    const { service, session, host } = begin({ pullRequest: { ...KNOWN, merge } });
    for (const read of [host.hasAutoMerge, host.mergeStatus]) read.mockRejectedValue(UNAVAILABLE);
    return outcomeOf(() => service.stopAutoMerge("acme", stub(session), branch));
  };
  expect([await stop({}, "own"), await stop({ autoMerge: "enabled" }, "other")]).toEqual(["passed", "passed"]);
  expect(await stop({ autoMerge: "enabled" }, "own")).toMatch(/^INTEGRATION_UNAVAILABLE/);
});

test("a request to reply and resolve can be repeated after either step has failed, and replies once", async () => {
  const { send, host, feedback, audited } = begin();
  const thread = { key: "1", isResolved: false, comments: [{ author: "grace", body: "Why?", createdAt: "" }] };
  host.threads.mockImplementation(async () => [structuredClone(thread)]);
  const threadId = (await feedback()).threads[0]?.id;
  const reply = () => send("reply", { threadId, body: "Done", resolve: true });
  expect(await send("reply", { threadId, body: " " })).toMatch(/^INVALID_MESSAGE/);
  expect(await reply()).toMatch(/^INVALID_STATE.*cannot resolve/);
  Object.assign(thread, { resolveKey: "R" });
  expect((await feedback()).threads).toMatchObject([{ canResolve: true }]);
  expect([await reply(), host.reply.mock.calls]).toEqual([expect.stringMatching(UNCONFIRMED), []]);
  host.resolve.mockImplementation(async () => void Object.assign(thread, { isResolved: true }));
  expect(await reply()).toMatch(UNCONFIRMED);
  host.reply.mockImplementation(async (_number, _thread, body) => void thread.comments.push({ author: "ada", body, createdAt: "" }));
  expect([await reply(), await reply()]).toEqual(["passed", expect.stringMatching(/^CONFLICT/)]);
  expect((await feedback()).threads).toMatchObject([{ status: "resolved", comments: [{}, { body: "Done" }] }]);
  expect(audited()).toEqual(["thread_resolved", "replied"]);
});

test.each([
  [["grace", "acme/web"], true],
  [["grace", "member"], true],
  [["grace"], false],
  [["acme/web"], false],
])("the reviewers %j confirm a request for a person and a team: %s", async (requestedReviewers, isConfirmed) => {
  const { send, host, setStatus, audited } = begin();
  host.requestReview.mockImplementation(() => setStatus({ requestedReviewers }));
  expect(await send("requestReview", { reviewers: ["Grace", "acme/web"] })).toMatch(isConfirmed ? "passed" : UNCONFIRMED);
  expect(audited()).toEqual(isConfirmed ? ["review_requested"] : []);
});

test("checks that run again and fail under the same URL are new feedback, with their new log and annotations", async () => {
  const { send, host, refresh, feedback, audited } = begin();
  const report = async (fields: Omit<HostedCheck, "name">) =>
    void host.checks.mockResolvedValue({ checks: ["a", "b"].map((name) => ({ name, ...fields })) });
  const fail = (log: string) =>
    report({ state: "failed", rerunKey: "run", readLog: async () => log, readAnnotations: async () => ["a.ts:1 token=abc"] });
  expect(await send("rerunChecks")).toMatch(/^INVALID_STATE.*no check/);
  await fail("first");
  await send("sendFeedback");
  expect((await refresh()).checks[0]).toEqual({ name: "a", state: "failed", canRerun: true });
  expect(await send("rerunChecks", { names: ["a", "c"] })).toMatch(/^INVALID_STATE.*check c/);
  expect([await send("rerunChecks"), (await refresh()).feedback?.checks]).toEqual([expect.stringMatching(UNCONFIRMED), 0]);
  host.rerun.mockClear().mockImplementation(() => report({ state: "pending" }));
  expect([await send("rerunChecks"), host.rerun.mock.calls, audited()]).toEqual(["passed", [["run"]], ["checks_restarted"]]);
  await fail("second");
  expect((await feedback()).checks[0]).toMatchObject({ status: "new", log: "a.ts:1 token=[redacted]\nsecond" });
});

test("unreadable checks are reported until they can be read", async () => {
  const { host, refresh } = begin();
  host.checks.mockRejectedValueOnce(UNAVAILABLE).mockResolvedValueOnce({ checks: [], problem: "Some are hidden." });
  const problems = [await refresh(), await refresh(), await refresh()].map(({ checksProblem }) => checksProblem);
  expect(problems).toEqual(["The checks cannot be read. Timed out.", "Some are hidden.", undefined]);
});

test.each([
  ["is not merged", {}, { state: "closed" }, OLD, /^INVALID_STATE/],
  ["is somebody else's", {}, { head: "theirs" }, OLD, /^INVALID_STATE/],
  ["the session began from", {}, { head: "main" }, OLD, /^INVALID_STATE/],
  ["has the pull request that the session began from", { source: { pullRequest: 1 } }, {}, OLD, /^INVALID_STATE/],
  ["has newer commits", {}, {}, NEW, /^CONFLICT/],
] as const)("a branch that %s is not deleted", async (_name, fields, change, tip, outcome) => {
  const { send, open, host, refresh } = begin(fields);
  open[0] = hosted({ state: "merged", ...change });
  host.branchCommit.mockResolvedValue(tip);
  expect(await send("deleteBranch")).toMatch(outcome);
  expect([(await refresh()).canDeleteBranch, host.deleteBranch.mock.calls]).toEqual([undefined, []]);
});

test("the merged branch is deleted once no other pull request needs it, also for an archived session", async () => {
  const { send, open, host, session, refresh, audited } = begin({ archived: true });
  open.splice(0, 1, hosted({ state: "merged" }), hosted({ number: 2 }));
  host.branchCommit.mockResolvedValue(OLD);
  expect(await send("deleteBranch")).toMatch(/^CONFLICT.*#2/);
  open[1] = hosted({ number: 3, head: "upper", base: "own" });
  expect(await send("deleteBranch")).toMatch(/^CONFLICT.*base of pull request #3/);
  expect(host.deleteBranch).not.toHaveBeenCalled();
  open.pop();
  expect([(await refresh()).canDeleteBranch, await send("deleteBranch")]).toEqual([true, expect.stringMatching(UNCONFIRMED)]);
  host.deleteBranch.mockImplementation(async () => void host.branchCommit.mockResolvedValue(null));
  expect([await send("deleteBranch"), await send("deleteBranch"), audited()]).toEqual(["passed", "passed", ["branch_deleted"]]);
  expect(session.record.pullRequest).not.toHaveProperty("canDeleteBranch");
});

test("a branch that its host deletes at the same time counts as deleted, but not by the member", async () => {
  const { send, open, host, audited } = begin();
  open[0] = hosted({ state: "merged" });
  host.branchCommit.mockResolvedValue(OLD);
  host.deleteBranch.mockImplementation(async () => {
    host.branchCommit.mockResolvedValue(null);
    throw new GatewayError("NOT_FOUND", "No such branch.");
  });
  expect([await send("deleteBranch"), audited()]).toEqual(["passed", []]);
});
