import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import type { NewLanding } from "../../../generated/gateway/types.ts";
import { git } from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startGithub } from "../hosts/github/testing/mock-github-host.ts";
import type { Rules } from "../hosts/github/testing/mock-github-pull-request.ts";
import { startHosted } from "./testing/test-hosted-landings.ts";

/** Starts a landing in a repository without a test command. */
async function begin(rules: Rules = {}, options: NewLanding = {}, repair = "true") {
  const host = await startGithub();
  const { github, repository } = host;
  repository.rules = rules;
  const hosted = await startHosted(host);
  const landing = await hosted.land(options, { repair });
  const report = async (state: "success" | "failure") =>
    repository.checks.report(await landing.head(), { context: "test", state, description: "Total is wrong" });
  return { ...hosted, ...landing, github, repository, report, pull: repository.pull(1) };
}

test("a landing waits for a first check, for a late one that is not required, for its second run, and for a review", async () => {
  const { repository, pull, report, poll, until, staysAt, approve, lands } = await begin({ checks: ["test"] });
  await until(/^held: checks: No check has started/, 300_000);
  await approve();
  await report("success");
  await poll();
  const run = repository.checks.run(pull.commit, [{ name: "lint", conclusion: "cancelled" }]);
  await staysAt(/not ended: lint/);
  repository.rules.approvals = 1;
  for (const job of run.jobs) job.conclusion = "success";
  await staysAt(/^checking: .*needs an approval/);
  pull.review("APPROVED", "Fine.");
  expect([(await lands()).repairs, run.earlierAttempts.length]).toEqual([0, 1]);
});

test("one turn gets the failures and the comments of writers and named bots, and its changes need an approval", async () => {
  const { repository, pull, report, until, approve, lands, prompts, head } = await begin(
    {},
    { bots: ["Named[bot]"] },
    "echo fixed > fix.txt",
  );
  const approved = await head();
  repository.permissions = { reader: "read" };
  const thread = pull.startThread("lib/invoice.sh", "Wanted in a thread");
  pull.reply(thread, "Unwanted reply", "visitor");
  pull.comment("Unwanted comment", "reader");
  pull.startThread("lib/invoice.sh", "Unwanted report", { author: "other[bot]" });
  pull.comment("Wanted from a bot", "named[bot]");
  pull.review("APPROVED", "", "visitor");
  await report("failure");
  await until(/^held: changed: .*for a comment/);
  expect(await head()).toBe(approved);

  pull.reply(thread, "Unwanted again", "visitor");
  pull.comment("A question", "ada");
  await approve();
  await report("success");
  expect(await lands()).toMatchObject({ repairs: 2, files: expect.stringContaining("fix.txt") });
  const [first, second] = await prompts();
  for (const text of ["Total is wrong", "Wanted in a thread", "Wanted from a bot"]) expect(first).toContain(text);
  expect(first).not.toContain("Unwanted");
  expect(second).toContain("A question");
  expect(second).not.toMatch(/wanted/i);
});

test.each([
  ["unread", "echo true > tests/invoice.sh"],
  ["protected_files", "mkdir -p .github/workflows; echo 'on: []' > .github/workflows/CI.yml"],
])("the repair of a check is held for %s, and is not pushed", async (reason, repair) => {
  const { report, until, head } = await begin({}, {}, repair);
  const approved = await head();
  await report("failure");
  expect([(await until(/^held/)).reason, await head()]).toEqual([reason, approved]);
});

test("a check that the base fails too starts no repair, and without a test command a moved base is checked again", async () => {
  const { repository, first, push, report, until, lands } = await begin();
  repository.checks.run(first, [{ name: "test", conclusion: "failure" }], { event: "push", branch: "main" });
  await report("failure");
  await until(/^waiting: base_fails/);
  await push({ "fix.txt": "" });
  await until(/^checking/);
  await report("success");
  const moved = await push({ "theirs.txt": "" });
  await until(/No check has started/);
  await report("success");
  expect((await lands(moved)).repairs).toBe(0);
});

test("a branch that is behind is updated, and a stop before the merge leaves it open without a review", async () => {
  const { repository, pull, push, tip, report, until } = await begin(
    { checks: ["test"], upToDate: true, approvals: 1 },
    { stopBeforeMerge: true },
  );
  const moved = await push({ "theirs.txt": "" });
  await report("success");
  await until(/No check has started/);
  await report("success");
  await until(/^ready$/);
  expect([pull.state, await tip(), repository.git("merge-base", "main", pull.commit)]).toEqual(["open", moved, moved]);
});

test("the push of a colleague lands only after an approval", async () => {
  const { branch, push, report, until, approve, lands } = await begin();
  await push({ "theirs.txt": "" }, branch);
  await report("success");
  await until(/^held: changed: .*now has their commits/);
  await approve();
  expect((await lands()).files).toContain("theirs.txt");
});

test.each(["closed", "merged"] as const)("a pull request that somebody has %s ends the landing", async (state) => {
  const { pull, until, session } = await begin();
  if (state === "closed") pull.edit({ state });
  else pull.merge("squash");
  await until(state === "closed" ? /^stopped: .*was closed/ : /^landed: .*at its server/);
  expect((await session()).pullRequest?.state).toBe(state);
});

test("a removal from the merge queue holds, an approval queues again, and a stop dequeues whoever has queued", async () => {
  const { pull, first, tip, report, until, approve, stop } = await begin({ queue: true });
  const leaveQueue = async () => {
    await until(/^merging: .*merge queue/);
    pull.dequeue();
    await until(/^held: blocked: .*failed checks/);
    await approve();
  };
  await report("success");
  await leaveQueue();
  await leaveQueue();
  pull.enqueue();
  await until(/^merging: .*merge queue/);
  await stop();
  await until(/^stopped/);
  expect([pull.isQueued, pull.state, await tip()]).toEqual([false, "open", first]);
});

test("a landing outlasts unreadable comments, rejected merges and a lost response, and merges once", async () => {
  const { github, pull, report, until, staysAt, approve, lands } = await begin();
  let unreachable: RegExp | null = /comments$/;
  let [isRejected, merges] = [true, 0];
  github.routes.push(({ method, path, close }) => {
    if (method === "PUT" && path.endsWith("/merge")) {
      if (isRejected) return { status: 405, body: { message: "Base branch was modified." } };
      merges++;
      pull.merge("squash");
      unreachable = /./;
    }
    if (unreachable?.test(path)) close();
    return undefined;
  });
  await report("success");
  await until(/^checking: .*GitHub/);
  unreachable = null;
  await until(/^merging: .*checking the pull request again/);
  await until(/^held: blocked: .*Base branch was modified/);
  isRejected = false;
  await approve();
  await staysAt(/^merging: .*GitHub/);
  unreachable = null;
  await lands();
  expect(merges).toBe(1);
});

test("work has landed if the base has it, although the host has failed to record the merge", async () => {
  const { github, repository, pull, report, until } = await begin();
  github.routes.push(({ method, path }) => {
    if (method !== "PUT" || !path.endsWith("/merge")) return undefined;
    repository.git("update-ref", "refs/heads/main", pull.commit);
    return { status: 500, body: { message: "Timeout" } };
  });
  await report("success");
  expect((await until(/^landed: .*still shows the pull request as open/)).commit).toBe(pull.commit);
});

test("work has landed although its branch cannot be deleted, which is reported", async () => {
  const { github, pull, report, until, head, session } = await begin();
  github.forbidden.push("git/delete-ref");
  await report("success");
  await until(/^landed: The gateway could not delete the merged branch. GitHub does not permit/);
  expect([await head(), (await session()).pullRequest?.canDeleteBranch]).toEqual([pull.commit, true]);
});

test("a folder that only gh can push from opens a pull request, and a merge that bypasses it says that it stays open", async () => {
  const host = await startGithub();
  const { api, clone, first, land } = await startHosted(host);
  const programs = await temporaryFolder();
  await writeFile(join(programs, "gh"), `#!/bin/sh\necho ${host.token}`, { mode: 0o755 });
  vi.stubEnv("PATH", `${programs}:${process.env["PATH"]}`);
  await git(clone, "update-ref", "refs/remotes/origin/main", first);
  await git(clone, "remote", "set-url", "origin", host.location);
  const { id: repositoryId } = await api.post("/repositories", { kind: "folder", location: clone, testCommand: "true" });
  await api.call("PATCH", `/repositories/${repositoryId}`, { ownLogin: host.location.replace(/\.git$/, "") });
  const { session, stop } = await land({}, { repositoryId });
  await stop();
  const { id } = await session();
  await api.land(id, { way: "folder" });
  expect(await api.until(id)).toMatchObject({ state: "landed", message: expect.stringContaining("left pull request #1 open") });
});

test.each(["the gateway", "a merge queue", "somebody else"])("a merge by %s is held if the base lacks it", async (merger) => {
  const { github, pull, push, report, until, stop } = await begin({ queue: merger === "a merge queue" });
  const pretend = async () => {
    await push({ "theirs.txt": "" });
    pull.edit({ state: "merged" });
  };
  github.routes.push(({ method, path }) => {
    if (method !== "PUT" || !path.endsWith("/merge")) return undefined;
    pull.edit({ state: "merged" });
    return { status: 200, body: { merged: true, sha: pull.commit } };
  });
  if (merger !== "somebody else") {
    await report("success");
    await until(/^merging: .*(merge queue|lacks)/);
  }
  await pretend();
  await until(/^held: blocked: .*main lacks its work/, 120_000);
  await stop();
  await until(/^stopped/);
});

test("a squash has landed although the base has changed before it, and the same lines after it", async () => {
  const { pull, push, until } = await begin();
  await push({ "theirs.txt": "" });
  pull.merge("squash");
  await push({ "lib/invoice.sh": "invoice() { echo 5; }\n" });
  await until(/^landed: .*at its server/);
});

test("six landings whose checks keep changing use less than half of GitHub's 5,000 requests an hour", async () => {
  const { github, repository, pull, pass } = await begin();
  const { jobs } = repository.checks.run(
    pull.commit,
    Array.from({ length: 4 }, (_, index) => ({ name: `test ${index}`, conclusion: null })),
  );
  github.arrived.length = 0;
  for (const job of jobs.slice(1)) {
    job.conclusion = "success";
    for (let second = 0; second < 60; second += 5) await pass(5000);
  }
  // Unchanged responses are free. The mock's repository is renamed, and GraphQL has its own limit.
  const counted = github.arrived.filter(({ status, path }) => status !== 304 && status !== 301 && !path.endsWith("/graphql"));
  expect(counted.length).toBeGreaterThanOrEqual(3);
  // One landing has waited for three minutes.
  expect(counted.length * 6 * 20).toBeLessThan(2500);
});

test("a rejected repair is repeated for the same comments, and a stop returns to the pushed commit", async () => {
  const { api, pull, report, until, prompts, head, session, stop } = await begin({}, {}, "echo fixed > fix.txt");
  const [{ id }, approved] = [await session(), await head()];
  pull.comment("Round the total", "ada");
  await report("success");
  await until(/^held: changed/);
  await api.reject(id, "Round down.");
  await until(/^held: changed/);
  expect((await prompts())[1]).toMatch(/Round the total.*Round down\./s);
  expect(await stop()).toMatchObject({ message: expect.stringContaining("is undone") });
  expect((await api.events(id, "checkpoint.created")).at(-1)).toMatchObject({ head: approved });

  await api.post(`/sessions/${id}/discards/${(await api.latest(id)).discardId}/undo`, {});
  expect(await api.call("POST", `/sessions/${id}/landings`, {})).toMatchObject({ code: "CONFLICT" });
});
