import { createPrivateKey } from "node:crypto";
import { expect, test } from "vitest";
import { outcomeOf } from "../../../core/request/testing/access-checks.ts";
import { safeMessage } from "../../../core/security/error-message.ts";
import { AppLogin } from "./app/app-login.ts";
import { type AskGithub, GithubClient } from "./github-client.ts";
import { GithubHost } from "./github-host.ts";
import type { Answer } from "./testing/mock-github-answers.ts";
import { GITHUB_APP, MockGithubApp } from "./testing/mock-github-app.ts";
import { startGithub } from "./testing/mock-github-host.ts";

const LOOPBACK = ["127.0.0.1"];
const FIELDS = { title: "Title", body: "", base: "main", draft: false };
const GENERAL = { key: "comment 1", isResolved: false, comments: [] };

/** Opens a pull request in the company's repository. */
async function start() {
  const { github, repository, token } = await startGithub();
  // A client for each request, because one client waits a second between its writes.
  const ask: AskGithub = (request) => new GithubClient({ token, apiUrl: github.apiUrl }, LOOPBACK).ask(request);
  const hostAt = (path: string) => new GithubHost(ask, ask, path, LOOPBACK);
  const [host, commit] = [hostAt("acme/website"), repository.commit("task/one")];
  const pull = repository.open("task/one");
  const checks = () => host.checks(pull);
  const states = async () =>
    (await checks()).checks
      .map((each) => `${each.name} ${each.cancelled ? "cancelled" : each.state}${each.rerunKey ? " again" : ""}`)
      .sort();
  const status = async (number = 1) => host.mergeStatus({ number, ...(await checks()) });
  const merge = { number: 1, commit, method: "squash" } as const;
  return { github, repository, hostAt, host, commit, pull, checks, states, status, merge };
}

test.for([true, false])("the newest run of each workflow counts, and can run again (fine-grained: %s)", async (isFineGrained) => {
  const { github, repository, host, commit, checks, states } = await start();
  github.isFineGrained = isFineGrained;
  const run = (workflow: string, ...jobs: Parameters<typeof repository.checks.run>[1]) => repository.checks.run(commit, jobs, { workflow });
  const annotations = ["failure", "warning"].map((level) => ({ path: "a.ts", line: 3, message: `A\n${level}`, level }));
  run("Server", { name: "test", conclusion: "failure", log: "Expected 3", annotations }, { name: "build", conclusion: "cancelled" });
  run("Client", { name: "test", conclusion: "failure" }, { name: "superseded", conclusion: "cancelled" });
  run("Client", { name: "test", conclusion: "success" });
  repository.checks.run(commit, [{ name: "by hand", conclusion: "failure" }], { event: "workflow_dispatch" });
  expect(await states()).toEqual(["build cancelled again", "test failed again", "test passed"]);
  const found = await checks();
  const failed = found.checks.find(({ state }) => state === "failed");
  expect([found.problem, await failed?.readLog?.()]).toEqual([undefined, expect.stringContaining("Expected 3")]);
  expect(await failed?.readAnnotations?.()).toEqual(isFineGrained ? undefined : ["a.ts:3: A failure"]);
  await host.rerun(failed?.rerunKey ?? "");
  expect(await states()).toEqual(["build pending", "test passed", "test pending"]);
  await expect(host.rerun(failed?.rerunKey ?? "")).rejects.toThrow("already running");
});

test("a run without jobs is a check itself", async () => {
  const { github, host, checks, states } = await start();
  github.isFineGrained = false;
  const runs = ["startup_failure", "action_required", "cancelled", "skipped", null].map((conclusion, id) => ({
    ...{ id, workflow_id: id, name: conclusion ?? "queued", conclusion },
    status: conclusion === null ? "queued" : "completed",
  }));
  github.routes.push(async ({ path }) => (path.endsWith("/runs") ? { status: 200, body: { workflow_runs: runs } } : undefined));
  expect(await states()).toEqual(["action_required pending", "cancelled cancelled again", "queued pending", "startup_failure failed"]);
  const [key = ""] = (await checks()).checks.flatMap(({ rerunKey }) => rerunKey ?? []);
  github.nextAnswers.push({ status: 201 });
  await host.rerun(key);
  expect(github.arrived.at(-1)?.path).toMatch(/\/runs\/2\/rerun$/);
});

test.for([
  ["continue-on-error", "failure", "success", "test failed again"],
  ["timeout-minutes", "cancelled", "failure", "test cancelled again"],
  ["the conclusion timed_out", "timed_out", "failure", "test failed again"],
] as const)("a job with %s has its own result, not that of its run", async ([, ofJob, conclusion, expected]) => {
  const { github, repository, commit, states } = await start();
  const { id } = repository.checks.run(commit, [{ name: "test", conclusion: ofJob }]);
  const body = { workflow_runs: [{ id, status: "completed", conclusion }] };
  github.routes.push(async ({ path }) => (path.endsWith("/runs") ? { status: 200, body } : undefined));
  expect(await states()).toEqual([expected]);
});

test("checks that the token cannot read are reported", async () => {
  const { github, repository, commit, checks } = await start();
  repository.rules = {};
  expect(await checks()).toEqual({ checks: [] });
  repository.checks.fail(commit);
  github.routes.push(async ({ path }) => (path.endsWith("/runs") ? { status: 200, body: { workflow_runs: [] } } : undefined));
  expect((await checks()).problem).toContain("checks of other apps");
  github.forbidden.push("actions/");
  expect((await checks()).problem).toMatch(/access to Actions\.$/);
  github.forbidden.push("repos/get-combined-status");
  expect((await checks()).problem).toMatch(/access to Actions and Commit statuses\.$/);
});

test.for([false, true])("each rule that blocks the merge is named until it is met (classic: %s)", async (isClassic) => {
  const { repository, host, commit, pull, status, merge } = await start();
  repository.rules = { isClassic, checks: ["test", "deploy"], approvals: 1, resolvedThreads: true };
  repository.checks.run(commit, [{ name: "test", conclusion: "cancelled" }]);
  repository.checks.report(commit, { context: "optional", state: "failure" });
  await expect(host.requestReview(1, ["other/reviewers"])).rejects.toThrow("Only teams of acme");
  await host.requestReview(1, ["grace", "Acme/reviewers"]);
  expect(await status()).toMatchObject({
    message:
      "It needs an approval. Required checks have not passed. Cancelled: test. These have not started, or the token cannot see them: deploy.",
    requestedReviewers: ["grace", "acme/reviewers"],
  });
  repository.checks.run(commit, [{ name: "test", conclusion: "success" }]);
  repository.checks.report(commit, { context: "deploy", state: "success" });
  const { comments } = pull.startThread("README.md", "Why?");
  const { time } = pull.review("APPROVED");
  expect(await status()).toMatchObject({ blocker: "review", message: "Open conversations must be resolved.", needsResolvedThreads: true });
  const [, approval = GENERAL, thread] = await host.threads(pull);
  expect(approval).toMatchObject({ review: "approved", comments: [{ createdAt: time }] });
  await host.reply(1, approval, "Thanks");
  await host.reply(1, thread ?? GENERAL, "Done");
  expect([pull.comments, comments]).toMatchObject([[{ body: "Thanks" }], [{ body: "Why?" }, { body: "Done" }]]);
  await host.resolve(1, thread?.resolveKey ?? "");
  expect(await status()).not.toHaveProperty("blocker");
  await host.merge(merge);
  expect(pull.state).toBe("merged");
});

test("the automatic merge is turned on for one commit, and off", async () => {
  const { repository, host, status, merge } = await start();
  await expect(host.enableAutoMerge({ ...merge, commit: "0".repeat(40) })).rejects.toThrow("Head branch was modified");
  await host.enableAutoMerge(merge);
  expect([(await status()).autoMerge, await host.hasAutoMerge(1)]).toEqual(["enabled", true]);
  await host.cancelAutoMerge(1);
  expect([(await status()).autoMerge, await host.hasAutoMerge(1)]).toEqual(["available", false]);
  repository.allowsAutoMerge = false;
  expect(await status()).not.toHaveProperty("autoMerge");
});

test.for([false, true])("a removal from the queue is reported until the next commit (stacked: %s)", async (isStacked) => {
  const { repository, host, pull, status, merge } = await start();
  repository.rules = { queue: true };
  if (isStacked) repository.stack(pull);
  await host.merge({ ...merge, usesQueue: true });
  expect((await status()).blocker).toBe("queued");
  pull.dequeue();
  expect((await status()).removedFromQueue).toContain("failed checks");
  repository.commit(pull.head);
  expect(await status()).toEqual({ methods: ["squash"], usesQueue: true });
});

test("a stack is merged from its lowest pull request, whose branch is the base of the next", async () => {
  const { repository, host, commit, pull, status, merge } = await start();
  repository.commit("two", pull.head);
  const upper = repository.open("two", { base: pull.head });
  repository.stack(pull, upper);
  expect(await status(2)).toEqual({ methods: ["squash"], blocker: "other", message: expect.stringContaining("stacked on task/one") });
  await expect(host.merge(merge)).rejects.toThrow("Required status check");
  repository.rules = {};
  await host.merge(merge);
  expect([pull.state, upper.state]).toEqual(["merged", "open"]);
  upper.base = pull.head;
  expect(await host.basedOn(pull.head)).toMatchObject([{ number: 2 }]);
  expect(await host.branchCommit(pull.head)).toBe(commit);
  upper.base = "main";
  expect(await host.basedOn(pull.head)).toEqual([]);
  await host.deleteBranch(pull.head);
  expect(await host.branchCommit(pull.head)).toBeNull();
});

test("the branch of a transferred fork is proposed, found and deleted under its new owner", async () => {
  const { github, repository, hostAt } = await start();
  const fork = await github.addRepository("ada", "website", undefined, { parent: repository });
  fork.commit("task/one");
  const host = await hostAt("ada/website").upstream("acme/website");
  fork.owner = "grace";
  await host?.create("task/one", FIELDS);
  expect(await host?.openFor("task/one")).toMatchObject([{ number: 2 }]);
  await host?.deleteBranch("task/one");
  expect([fork, repository].map((each) => each.branches().has("task/one"))).toEqual([false, true]);
});

test("an App changes to the installation of a repository's new owner", async () => {
  const { github, repository, pull } = await start();
  const app = new MockGithubApp(github);
  for (const owner of ["acme", "globex"]) app.install(owner, ["website"]);
  const key = createPrivateKey(GITHUB_APP.privateKey);
  const login = new AppLogin({ appId: GITHUB_APP.appId, key, apiUrl: github.apiUrl, networks: LOOPBACK, now: Date.now });
  const ask: AskGithub = (request) => login.ask({ owner: "acme", name: "website" }, request);
  const host = new GithubHost(ask, ask, "acme/website", LOOPBACK);
  await host.read(1);
  repository.owner = "globex";
  await host.reply(1, GENERAL, "Moved");
  expect([pull.comments, await host.openFor(pull.head)]).toMatchObject([[{ body: "Moved" }], [{ number: 1 }]]);
});

test("a response that does not confirm a change is an error", async () => {
  const { github, host, merge } = await start();
  const answers: Answer[] = [
    { status: 307, body: {}, headers: { location: `${github.url.replace("127.0.0.1", "localhost")}/comments` } },
    { status: 200, body: "Sign in", headers: { "content-type": "text/html" } },
    { status: 200, body: { merged: false } },
    { status: 202, body: {} },
    { status: 204 },
  ];
  for (const answer of answers) {
    github.nextAnswers.push(answer, answer, { status: 200, body: {} }, answer);
    for (const change of [() => host.reply(1, GENERAL, "Done"), () => host.resolve(1, "thread"), () => host.merge(merge)]) {
      expect(await outcomeOf(change)).toMatch(`INTEGRATION_UNAVAILABLE: GitHub gave an unusable answer with the status ${answer.status}.`);
    }
  }
});

test("a rejection has GitHub's reason and link", async () => {
  const { github, host, checks } = await start();
  const headers = { "x-accepted-github-permissions": "actions=write" };
  const rejections: [Answer, RegExp][] = [
    [{ status: 401, body: { message: "Token expired" } }, /Token expired$/],
    [{ status: 403, body: { message: "Resource not accessible by personal access token" }, headers }, /permission “actions: write”/],
    [{ status: 403, body: { message: "Restricted", documentation_url: "https://docs.example/a" } }, /Restricted - https:..docs.example.a$/],
    [{ status: 422, body: { message: "Failed", errors: [{ field: "head", code: "invalid" }, "No"] } }, /Failed - head is invalid; No$/],
    [{ status: 403, body: { message: "x".repeat(600) } }, /^.{499}…$/],
  ];
  for (const [answer, message] of rejections) {
    github.nextAnswers.push(answer);
    await expect(host.rerun("rerun-failed-jobs 1")).rejects.toThrow(message);
  }
  github.ssoUrl = `${github.url}/orgs/acme/sso?authorization_request=${"AB3".repeat(50)}`;
  for (const request of [checks, () => host.resolve(1, "thread")]) {
    expect(safeMessage(await outcomeOf(request))).toMatch(`INTEGRATION_REFUSED: Open ${github.ssoUrl} to authorize`);
  }
});

test("only writers and administrators can write, and a token that may not ask gets an error", async () => {
  const { repository, host, hostAt } = await start();
  repository.permissions = { ada: "admin", visitor: "read", "lint[bot]": "none" };
  const results = await Promise.all(["grace", "ada", "visitor", "lint[bot]", "nobody"].map((name) => host.canWrite(name)));
  expect(results).toEqual([true, true, false, false, false]);
  await expect(hostAt("acme/hidden").canWrite("grace")).rejects.toThrow("no such resource");
  repository.mayPush = false;
  await expect(host.canWrite("grace")).rejects.toThrow("push access");
});

test("leaving the queue can be repeated", async () => {
  const { repository, host, pull } = await start();
  repository.rules = { queue: true };
  pull.enqueue();
  await host.leaveQueue(1);
  expect(pull.isQueued).toBe(false);
  await host.leaveQueue(1);
});

test.for([true, false])("the failures of a branch are those of its own runs (fine-grained: %s)", async (isFineGrained) => {
  const { github, repository, host } = await start();
  github.isFineGrained = isFineGrained;
  const commit = repository.commit("main");
  repository.checks.run(commit, [{ name: "test", conclusion: "failure" }], { event: "push", branch: "main" });
  repository.checks.run(commit, [{ name: "docs", conclusion: "cancelled" }], { event: "push", branch: "main", workflow: "Docs" });
  repository.checks.run(commit, [{ name: "lint", conclusion: "failure" }], { event: "push", branch: "other" });
  repository.checks.report(commit, { context: "deploy", state: "error" });
  expect(await host.failedOnBranch("main", commit)).toEqual(["test", "deploy"]);
});
