import { expect, test } from "vitest";
import { GatewayError, type RestClient, type Session } from "#sdk";
import { deliver, type Plan, planOf, remediesFor } from "./delivery.ts";
import { nextStep, type Situation } from "./next-step.ts";

const changes = { head: "b", checkpoint: "c", hasUncommitted: false, commits: [{ commit: "b", subject: "Fix" }] };
const dirty = { changes: { ...changes, hasUncommitted: true } };
const conflict = { branch: { base: { conflicts: ["a.js"] } } };
const open = (fields: object = {}) => ({ session: { pullRequest: { number: 1, state: "open", commit: "b", checks: [], ...fields } } });
const updated = {
  ...open({ commit: "a", merge: { blocker: "behind" } }),
  changes: { ...changes, commits: [{ commit: "b" }, { commit: "a" }] },
};
const pushed = (commit: string, ahead: number, behind: number) => ({
  branch: { head: "b", isPushed: ahead === 0, pushed: { commit, ahead, behind } },
});
const delivered = (how: string, commit = "b") => ({ deliveries: [{ how, commit }] });

test.each<[string, object, string | undefined]>([
  ["uncommitted work", dirty, "pull_request"],
  ["only personal files", { changes: { ...dirty.changes, commits: [], onlyPersonalUncommitted: true } }, undefined],
  ["a session in place", { ...dirty, ways: [] }, "commit"],
  ["a push whose pull request has failed", delivered("push"), "pull_request"],
  ["a push as the user's choice", { ...delivered("push"), ways: ["push", "pull_request"] }, undefined],
  ["the agent's own push", { ways: ["push"], branch: { head: "b", isPushed: true } }, undefined],
  ["an outdated pull request", { ...open({ commit: "a" }), ways: ["merge", "pull_request"] }, "pull_request"],
  ["a pull request with a colleague's commit", { ...open({ commit: "z" }), ...delivered("push") }, undefined],
  ["a commit that the session lacks", { ...open({ commit: "z", merge: {} }), ...pushed("z", 0, 1) }, "pull"],
  ["its merge", { ...open({ commit: "z", state: "merged" }), branch: { head: "b", base: { ahead: 0 } } }, "archive"],
  ["its squash", { ...open({ commit: "z", state: "merged" }), ...pushed("z", 0, 1) }, "archive"],
  ["a commit that has missed the merge", { ...open({ commit: "z", state: "merged" }), ...pushed("z", 1, 1) }, "pull_request"],
  ["a push after the merge", { ...open({ commit: "z", state: "merged" }), ...pushed("b", 0, 0) }, "pull_request"],
  ["a start from a pull request", { session: { source: { remote: "origin", head: "login", pullRequest: 4 } } }, "push"],
  ["no work since such a start", { session: { ...open().session, source: { pullRequest: 1 } } }, undefined],
  ["a pull request with conflicts", { ...open(), ...conflict }, "resolve"],
  ["a merge with conflicts", { ...dirty, ...conflict, ways: ["merge"] }, "resolve"],
  ["an unfinished rebase", { ...dirty, branch: { operation: {} } }, "resolve"],
  ["feedback", open({ feedback: { comments: 0, checks: 1 }, merge: {} }), "feedback"],
  ["a missing review", open({ merge: { blocker: "review" } }), "requestReview"],
  ["a requested review", open({ merge: { blocker: "review", requestedReviewers: ["reviewer"] } }), undefined],
  ["open threads", open({ merge: { blocker: "review", needsResolvedThreads: true } }), "resolveThreads"],
  ["a draft", open({ merge: { blocker: "draft" } }), "ready"],
  ["a branch that is behind", open({ merge: { blocker: "behind" } }), "update"],
  ["its update", updated, "pull_request"],
  ["a push that the server has not noticed", { ...updated, ...delivered("push") }, undefined],
  ["a cancelled check", open({ merge: { blocker: "checks" }, checks: [{ canRerun: true }] }), "rerun"],
  ["a running check", open({ merge: { blocker: "checks" }, checks: [{ canRerun: true }, { state: "pending" }] }), undefined],
  ["unreadable checks", open({ merge: {}, checksProblem: "Forbidden." }), undefined],
  ["auto-merge", open({ merge: { autoMerge: "enabled" } }), undefined],
  ["the merge queue", open({ merge: { blocker: "queued" } }), undefined],
  ["a permitted merge", open({ merge: {} }), "mergePullRequest"],
  ["a merged pull request", open({ state: "merged" }), "archive"],
  ["work after the merge", { ...open({ state: "merged" }), ...dirty }, "pull_request"],
  ["a closed pull request", open({ state: "closed" }), "pull_request"],
  ["a merge into the folder", delivered("merge"), "archive"],
  ["applied files", { ...dirty, ...delivered("apply", "c"), ways: ["apply"] }, undefined],
])("the next step fits %s", (_, situation, step) => {
  const usual = { session: {}, ways: ["pull_request", "push"], changes, branch: null, deliveries: [], history: [] };
  expect(nextStep({ ...usual, ...situation } as Situation)).toBe(step);
});

test.each<[string, object, object, object]>([
  ["a commit without personal files", {}, { message: "Fix" }, { commit: { message: "Fix", tree: "t", omitPersonal: true }, head: "b" }],
  ["all files", {}, { message: "Fix", files: "all" }, { commit: { omitPersonal: false } }],
  ["chosen files", {}, { message: "Fix", files: ["a.js"] }, { commit: { paths: ["a.js"] } }],
  ["the checkpoint to apply", {}, { way: "apply" }, { commit: undefined, head: "c", proposal: undefined }],
  ["no unchanged proposal", open({ title: "Fix", base: "main" }).session, { title: "Fix", base: "main" }, { proposal: undefined }],
  ["the title of the open pull request", open({ title: "Fix" }).session, { body: "" }, { proposal: { title: "Fix", body: "" } }],
  ["a push back", { source: { remote: "origin", head: "login", pullRequest: 4 } }, { way: "push" }, { pushBack: true }],
])("a plan has %s", (_, session, choices, plan) => {
  expect(planOf(session as Session, { ...changes, to: "t" }, { way: "pull_request", ...choices })).toMatchObject(plan);
});

test("a delivery sends the new commit, with hooks, unless a hook has changed it; a failure names its step", async () => {
  const error = new Error("Offline.");
  const run = async (receipt: object) => {
    const pushes: unknown[] = [];
    const push = async ({ body }: { body: object }) => Promise.reject(pushes.push(body) && error);
    const rest = { sessionCommits: { create: async () => ({ body: receipt }) }, sessionPullRequests: { push } };
    const plan: Plan = { sessionId: "s", key: "k", way: "push", head: "a", commit: { message: "Fix", tree: "t" }, skipHooks: true };
    return { pushes, ...(await deliver(rest as unknown as RestClient, plan, () => undefined)) };
  };
  const [plain, changed] = [{ commit: "b" }, { commit: "b", expectedTree: "t" }];
  expect(await run(plain)).toEqual({ pushes: [{ commit: "b", pushBack: false }], committed: plain, failure: { step: "push", error } });
  expect(await run(changed)).toEqual({ pushes: [], committed: changed });
});

test.each([
  ["commit", "INVALID_STATE", ["/body", "/body/skipHooks"], ["askAgent", "retry", "skipHooks"]],
  ["commit", "CONFLICT", [], ["review", "retry"]],
  ["commit", "TURN_IN_PROGRESS", [], ["stopTurn", "retry"]],
  ["push", "CONFLICT", ["/body/replaces"], ["update", "replace"]],
  ["push", "INVALID_STATE", ["/body/connection"], ["retry", "merge", "patch"]],
  ["push", "RATE_LIMITED", [], ["retry"]],
  ["pull_request", "INTEGRATION_NOT_CONNECTED", [], ["token", "retry"]],
  ["merge", "CONFLICT", ["/body/commit"], ["update", "branch"]],
  ["merge", "CONFLICT", ["/body/how"], ["retry", "apply", "branch"]],
  ["branch", "CONFLICT", [], ["retry", "merge", "patch"]],
] as const)("%s with %s and %j has its remedies", (step, code, paths, remedies) => {
  const error = new GatewayError({ code, message: "Failed.", details: paths.map((path) => ({ path, message: "" })) });
  expect(remediesFor({ step, error }, ["merge", "branch", "apply"])).toEqual(remedies);
});

test("a commit that meets another one has no turn to stop", () => {
  const error = new GatewayError({ code: "TURN_IN_PROGRESS", message: "Failed.", retryAfterMs: 2000 });
  expect(remediesFor({ step: "commit", error }, [])).toEqual(["retry"]);
});
