import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { GitServer, git } from "../../../test/fixtures/git-repository.ts";
import { CodeHosts } from "../../pull-requests/host-access/code-hosts.ts";
import { MockHost } from "../../pull-requests/testing/mock-hosts.ts";
import type { Remote } from "../../remotes/remote.ts";
import { HostApi } from "../host-api.ts";
import { GitlabHost } from "./gitlab-host.ts";

const FIELDS = { title: "Review", body: "/approve\r\n/usr/bin/env\n/clo\rse now", base: "main", draft: false };

/** Opens a merge request by the former path of its project. */
async function begin(hasTrains = false) {
  const mock = await MockHost.start();
  mock.gitlab.hasTrains = hasTrains;
  await git(mock.pushUrl, "branch", "agent/work");
  const api = new HostApi({ service: "GitLab", authorization: `Bearer ${mock.token}`, networks: ["127.0.0.1"] });
  const host = await GitlabHost.find(api, new URL(mock.location).origin, "acme/website");
  const created = await host.create("agent/work", FIELDS);
  const pull = { ...created, commit: created.commit ?? "", method: "squash" as const };
  await mock.reportFailure(pull.commit);
  return { mock, gitlab: mock.gitlab, host, pull };
}

test("a description runs no quick action, a rejection has its reason, and a failed pipeline counts without a failed job", async () => {
  const { gitlab, host, pull } = await begin();
  await expect(host.update(pull, { ...FIELDS, title: "x".repeat(250), draft: true })).rejects.toThrow(
    "title is too long (maximum is 255 characters)",
  );
  expect(pull.body).toBe(" /approve\n/usr/bin/env\n /close now");
  gitlab.pipelines[1] = { project: 7, status: "failed", jobs: [{ id: 5, name: "test", status: "success" }] };
  expect((await host.checks(pull)).checks).toMatchObject([
    { name: "test", state: "passed" },
    { name: "pipeline", state: "failed" },
  ]);
});

test("the jobs of downstream pipelines have logs and run again, and a cancelled job is no failure", async () => {
  const { gitlab, host, pull } = await begin();
  const failed = (id: number, name: string, more = {}) => ({ id, name, status: "failed", ...more });
  const triggers = [
    failed(2, "child", { downstream: 2 }),
    failed(3, "invalid", { downstream: null }),
    failed(4, "extra", { downstream: 4, allow_failure: true }),
  ];
  gitlab.pipelines = {
    1: { project: 7, status: "failed", jobs: [{ id: 1, name: "lint", status: "canceled" }, ...triggers] },
    2: { project: 7, status: "failed", jobs: [failed(5, "deploy", { downstream: 3 })] },
    3: { project: 8, status: "failed", jobs: [failed(6, "smoke")] },
    4: { project: 7, status: "failed", jobs: [failed(7, "load")] },
  };
  const { checks, problem } = await host.checks(pull);
  expect(problem).toBeUndefined();
  expect(checks).toMatchObject([
    { name: "lint", state: "skipped", cancelled: true },
    { name: "child / deploy / smoke", state: "failed" },
    { name: "invalid", state: "failed" },
    { name: "extra / load", state: "skipped", optional: true },
  ]);
  expect(await checks[1]?.readLog?.()).toContain("1 test failed");
  for (const { rerunKey = "" } of checks) await host.rerun(rerunKey);
  const pending = (await host.checks(pull)).checks.filter(({ state, rerunKey }) => state === "pending" && rerunKey === undefined);
  expect(pending.map(({ name }) => name)).toEqual(checks.map(({ name }) => name));
});

test("pipelines that cannot be read are reported, and an endless chain is cut", async () => {
  const { gitlab, host, pull } = await begin();
  const jobs = [{ id: 1, name: "deploy", status: "failed", downstream: 2 }];
  gitlab.pipelines = { 1: { project: 7, status: "failed", jobs }, 2: { project: 8, status: "failed" } };
  expect(await host.checks(pull)).toMatchObject({
    checks: [{ name: "deploy", state: "failed" }],
    problem: expect.stringContaining("pipelines/2"),
  });
  gitlab.pipelines[2] = { project: 8, status: "failed", jobs };
  expect((await host.checks(pull)).checks.map(({ name }) => name.split(" / ").length)).toEqual([25]);
  gitlab.canReadPipelines = false;
  expect(await host.checks(pull)).toEqual({ checks: [], problem: expect.stringContaining("may not read the pipelines") });
});

test("an open thread blocks the merge until it is resolved, and a reply neither opens one nor runs a quick action", async () => {
  const { mock, gitlab, host, pull } = await begin();
  gitlab.needsResolvedThreads = true;
  await mock.comment(1, "README.md", "Why?");
  gitlab.note(1, { body: "Nice" });
  expect(await host.mergeStatus(pull)).toMatchObject({ blocker: "review", needsResolvedThreads: true });
  await expect(host.merge(pull)).rejects.toThrow("405");
  for (const thread of await host.threads(pull)) {
    await host.reply(1, thread, "/merge");
    if (thread.resolveKey !== undefined) await host.resolve(1, thread.resolveKey);
  }
  expect((await host.threads(pull)).map(({ comments }) => comments.map(({ body }) => body))).toEqual([
    ["Why?", " /merge"],
    ["Nice"],
    [" /merge"],
  ]);
  await host.merge(pull);
  expect([(await host.read(1)).state, await host.branchCommit(pull.head)]).toEqual(["merged", pull.commit]);
  await host.deleteBranch(pull.head);
  expect(await host.branchCommit(pull.head)).toBeNull();
});

test("a request keeps the other reviewers or asks again, and an approval counts until it is withdrawn", async () => {
  const { gitlab, host, pull } = await begin();
  const awaited = async () => (await host.mergeStatus(pull)).requestedReviewers;
  gitlab.reviewers.set(1, "approved");
  await expect(host.requestReview(1, ["ada", "nobody"])).rejects.toThrow("GitLab has no user nobody.");
  expect(await awaited()).toBeUndefined();
  await host.requestReview(1, ["ada"]);
  expect(await awaited()).toEqual(["ada"]);
  await host.requestReview(1, ["grace"]);
  expect(await awaited()).toEqual(["grace", "ada"]);
  gitlab.note(1, { system: true, body: "approved this merge request" });
  expect(await host.threads(pull)).toMatchObject([{ review: "approved", comments: [{ author: "grace", body: "" }] }]);
  gitlab.note(1, { system: true, body: "unapproved this merge request" });
  gitlab.note(1, { body: "approved this merge request" });
  expect(await host.threads(pull)).toMatchObject([{ review: undefined }]);
});

test.each([false, true])("the automatic merge is offered if GitLab offers it, with merge trains %s", async (usesQueue) => {
  const { gitlab, host, pull } = await begin(usesQueue);
  const autoMerge = async () => (await host.mergeStatus(pull)).autoMerge;
  gitlab.mergeStatus = "jira_association_missing";
  expect([(await host.mergeStatus(pull)).message, await autoMerge()]).toEqual([expect.stringContaining("Jira issue"), undefined]);
  gitlab.mergeStatus = "ci_still_running";
  await expect(host.enableAutoMerge({ ...pull, usesQueue, commit: "earlier" })).rejects.toThrow("SHA does not match");
  await host.enableAutoMerge({ ...pull, usesQueue });
  expect([await autoMerge(), await host.hasAutoMerge(1)]).toEqual(["enabled", true]);
  await host.cancelAutoMerge(1);
  expect([await autoMerge(), await host.hasAutoMerge(1)]).toEqual(["available", false]);
});

test.each([{ errors: [{ message: "Locked" }] }, { data: { mergeRequestReviewerRereview: { errors: ["Locked"] } } }])(
  "a failure of GraphQL keeps its reason: %j",
  async (response) => {
    const { gitlab, host } = await begin();
    gitlab.reviewers.set(1, "approved");
    gitlab.graphqlFailure = response;
    await expect(host.requestReview(1, ["grace"])).rejects.toThrow("GitLab rejects the request: Locked");
  },
);

test("a token that may not merge sees the automatic merge of others, and an empty response is no place on a train", async () => {
  const merge = { iid: 1, web_url: "https://git.example/1", title: "", state: "opened", source_branch: "", target_branch: "" };
  const project = { id: 7, path_with_namespace: "", merge_trains_enabled: false };
  const server = await GitServer.start();
  server.intercept = ({ url = "" }, response) => {
    const found = { ...project, ...merge, created_at: "", merge_when_pipeline_succeeds: true, user: { can_merge: false } };
    return Boolean(response.end(url.includes("merge_trains") ? "" : JSON.stringify(url.includes("reviewers") ? [] : found)));
  };
  const api = new HostApi({ service: "GitLab", authorization: "Bearer token", networks: ["127.0.0.1"] });
  const status = async () => (await GitlabHost.find(api, server.url, "acme/shop")).mergeStatus({ number: 1 });
  expect(await status()).toMatchObject({ blocker: "permission", autoMerge: "enabled" });
  project.merge_trains_enabled = true;
  await expect(status()).rejects.toThrow("not that of GitLab");
});

test("a removal from the merge train is reported until the next push", async () => {
  const { gitlab, host, pull } = await begin(true);
  await host.merge({ ...pull, usesQueue: true });
  expect(await host.mergeStatus(pull)).toMatchObject({ blocker: "queued" });
  gitlab.isOnTrain = false;
  const after = async (body: string, system = true) => {
    gitlab.note(1, { system, body });
    return (await host.mergeStatus(pull)).removedFromQueue;
  };
  const removal = "removed this merge request from the merge train because";
  expect(await after(`${removal} I say so`, false)).toBeUndefined();
  expect(await after(`${removal} the pipeline did not succeed.`)).toBe(
    "It was removed from the merge train because the pipeline did not succeed.",
  );
  expect([await after("added 1 commit"), await after(`${removal} source branch was updated`)]).toEqual([undefined, undefined]);
});

test("the open merge requests of a base are found", async () => {
  const { mock, host, pull } = await begin();
  expect([await host.basedOn("main"), await host.basedOn(pull.head)]).toMatchObject([[{ number: 1 }], []]);
  await mock.close(1);
  expect(await host.basedOn("main")).toEqual([]);
});

test("a comment with an incomplete range of lines is read", async () => {
  const { gitlab, host, pull } = await begin();
  gitlab.note(1, { body: "Why?", position: { new_path: "a.ts", new_line: 3, line_range: { end: { new_line: 3 } } } });
  expect(await host.threads(pull)).toMatchObject([{ path: "a.ts", lines: { line: 3 } }]);
});

test("a project that takes over the path gets the next request", async () => {
  const { mock, gitlab } = await begin();
  const hosts = new CodeHosts(stub({ gitAccess: { token: async () => mock.token }, networks: ["127.0.0.1"] }));
  const remote = { kind: "gitlab", location: mock.location } as Remote;
  await (await hosts.of(remote)).read(1);
  gitlab.isPathTaken = true;
  await expect((await hosts.of(remote)).read(1)).rejects.toThrow("no such resource");
  expect(mock.answered.at(-1)).toBe("GET /api/v4/projects/9/merge_requests/1 404");
});

test("members can write from the role of a developer, and a token that may not ask gets an error", async () => {
  const { gitlab, host } = await begin();
  gitlab.members = { grace: 30, ada: 20 };
  const results = await Promise.all(["grace", "ada", "acme-agents", "nobody"].map((name) => host.canWrite(name)));
  expect(results).toEqual([true, false, false, false]);
  gitlab.members = null;
  await expect(host.canWrite("grace")).rejects.toThrow("does not permit");
});

test("leaving the merge train changes only a merge request that is on it", async () => {
  const { gitlab, host, pull } = await begin(true);
  await host.merge({ ...pull, usesQueue: true });
  await host.leaveQueue(1);
  expect(gitlab.isOnTrain).toBe(false);
  gitlab.hasAutoMerge = true;
  await host.leaveQueue(1);
  expect(gitlab.hasAutoMerge).toBe(true);
});

test("the failures of a branch are those of the newest pipeline for the push of the commit", async () => {
  const { gitlab, host } = await begin();
  for (const [id, change] of [{}, {}, { source: "schedule" }, { ref: "other" }, { sha: "newer" }].entries()) {
    const jobs = ["failed", "canceled", "success"].map((status) => ({ id, name: `${status} ${id}`, status }));
    gitlab.pipelines[id] = { project: 7, status: "failed", jobs, on: { ref: "main", sha: "tip", ...change } };
  }
  expect([await host.failedOnBranch("main", "tip"), await host.failedOnBranch("main", "untested")]).toEqual([["failed 1"], []]);
  gitlab.canReadPipelines = false;
  await expect(host.failedOnBranch("main", "tip")).rejects.toThrow("does not permit");
});
