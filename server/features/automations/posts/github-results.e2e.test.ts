import { execFileSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Project } from "../../../../generated/gateway/types.ts";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { pullView } from "../../../repositories/hosts/github/testing/mock-github-pulls.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { PATIENT, withGithub } from "./testing/posting-gateway.ts";

async function start() {
  const agents = new ScriptedAgents();
  const clock = { ahead: 0 };
  const config = { integrationNetworks: ["127.0.0.1"] };
  const options = { catalogue: agents.catalogue, config, now: () => Date.now() + clock.ahead };
  const first = await startTestGateway(options);
  const gateway = {
    url: first.url,
    async restart() {
      await first.close();
      gateway.url = (await startTestGateway({ ...options, dataDir: first.dataDir })).url;
    },
  };
  const connected = await withGithub(gateway);
  return {
    ...{ ...connected, gateway, clock },
    automate: (...[results, fields]: Parameters<typeof connected.automate>) =>
      connected.automate(results, { agentType: "scripted", ...fields }),
    /** Lets the next agent answer. Returns its prompt. */
    async answer(text: string, work?: (workspace: string) => Promise<void>): Promise<string> {
      const turn = await agents.next();
      await work?.(agents.context?.workspace ?? "");
      turn.output.text(text);
      turn.succeed();
      return turn.input.text;
    },
    /** Lets the jobs of results that wait or were given up run now. */
    async hurry(advanceMs = 0): Promise<void> {
      const waiting = async () =>
        (await connected.api<{ items: { id: string; state: string }[] }>("GET", "/jobs?type=automation.post")).items;
      await expect.poll(waiting, PATIENT).toMatchObject([{ state: expect.not.stringMatching("running") }]);
      const [job] = await waiting();
      // Not earlier, because a job that ends after its next attempt is due continues at once.
      clock.ahead += advanceMs;
      await connected.api("POST", `/jobs/${job?.id}/retry`);
    },
  };
}

test("the answer becomes a comment and permitted labels on the webhook's issue, and their webhooks start no run", async () => {
  const { threads, automate, answer, outcome, runsOf } = await start();
  const id = await automate({ post: "comment", labels: ["bug", "question"] });
  await threads.openIssue(7);
  expect(await answer("Thanks, @ada. See acme/secrets#1.\n\nLabels: Bug, urgent")).toMatch(/"Labels:".*bug, question$/);
  const run = await outcome(id, { status: "posted", labels: ["bug"], message: expect.stringMatching(/not permit: urgent$/) });
  const { comments: [comment, ...more] = [], labels } = threads.threads.get(7) ?? {};
  expect([more, labels, run.github?.url]).toEqual([[], new Set(["bug"]), comment?.html_url]);
  expect(comment?.body).toBe(`<!-- diminuendo automation=${id} run=${run.id} -->\n\nThanks, @\u200bada. See acme/secrets#1.`);

  const issue = { number: 7 };
  await threads.send("issue_comment", { action: "created", issue, comment });
  await threads.send("issues", { action: "labeled", issue, label: { name: "bug" } });
  expect(await runsOf(id)).toHaveLength(1);
  await threads.send("issue_comment", { action: "created", issue, comment: { body: `> ${comment?.body}\n\nWhy?` } });
  await threads.send("issues", { action: "labeled", issue, label: { name: "question" } });
  await threads.send("issues", { action: "labeled", issue: { number: 8 }, label: { name: "bug" } });
  await threads.send("issue_comment", { action: "created", issue, comment: { ...comment, html_url: "https://example.com/copy" } });
  expect(await runsOf(id)).toHaveLength(5);
});

test("labels count as posted only once GitHub lists them", async () => {
  const { github, threads, automate, answer, outcome } = await start();
  github.routes.unshift(async ({ path }) => (path.endsWith("/labels") ? { status: 200, body: [] } : undefined));
  const id = await automate({ labels: ["bug"] });
  await threads.openIssue(7);
  await answer("Labels: bug");
  await outcome(id, { status: "pending", message: expect.stringContaining("unusable answer") });
});

test.each([
  ["its response is lost", null],
  ["GitHub fails after it has stored it", { status: 502, body: { message: "Server Error" } }],
])("a comment is not repeated if %s, also behind 150 others", async (_, response) => {
  const { threads, automate, answer, outcome, hurry } = await start();
  const id = await automate({ post: "comment" });
  threads.faults.push((accept) => accept() && response);
  await threads.openIssue(7);
  const { comments = [] } = threads.threads.get(7) ?? {};
  comments.push(...Array.from({ length: 150 }, () => ({ id: 0, body: "+1", html_url: "https://github.example/other" })));
  await answer("Thanks.");
  await outcome(id, { status: "pending", message: expect.stringContaining("GitHub") });
  await hurry();
  const { github } = await outcome(id, { status: "posted" });
  expect([comments.length, github]).toEqual([151, { status: "posted", url: comments.at(-1)?.html_url }]);
});

test("a request without an answer is repeated only when GitHub cannot be working on it any more", async () => {
  const { github, threads, automate, answer, outcome, hurry } = await start();
  const id = await automate({ post: "comment" });
  threads.faults.push(() => null);
  await threads.openIssue(7);
  await answer("Thanks.");
  await outcome(id, { status: "pending", message: expect.stringContaining("cannot be reached") });
  const requests = () => github.arrived.filter(({ path }) => path.endsWith("/comments")).map(({ method }) => method);
  await hurry();
  await expect.poll(requests, PATIENT).toEqual(["POST", "GET"]);
  await hurry(15_000);
  await outcome(id, { status: "posted" });
  expect([requests(), threads.threads.get(7)?.comments.length]).toEqual([["POST", "GET", "GET", "POST"], 1]);
});

test.each([
  [
    "primary",
    403,
    "API rate limit exceeded",
    () => ({ "x-ratelimit-remaining": "0", "x-ratelimit-reset": `${Math.ceil(Date.now() / 1000) + 600}` }),
  ],
  ["secondary", 403, "You have exceeded a secondary rate limit", () => ({ "retry-after": "600" })],
  ["content", 422, "Validation Failed: was submitted too quickly", () => ({})],
])("all results wait for the end of a %s rate limit, also after a restart", async (_, status, message, headers) => {
  const { github, gateway, threads, api, automate, answer, outcome, runsOf } = await start();
  const id = await automate({ post: "comment" });
  threads.faults.push(() => ({ status, body: { message }, headers: headers() }));
  await threads.openIssue(7);
  await answer("Thanks.");
  await outcome(id, { status: "pending", message: expect.stringContaining("limits the requests") });
  await threads.openIssue(8);
  await answer("Thanks.");
  await outcome(id, { status: "pending" });
  await gateway.restart();
  const { items } = await api<{ items: { state: string; runAt?: string }[] }>("GET", "/jobs?type=automation.post");
  expect(items.map(({ state }) => state)).toEqual(["queued", "queued"]);
  expect(Date.parse(items[1]?.runAt ?? "")).toBeGreaterThan(Date.now() + 30_000);
  expect([github.arrived.filter(({ method }) => method === "POST").length, (await runsOf(id)).length]).toEqual([1, 2]);
});

test("a rejected result shows GitHub's reason, holds up no other, and is posted when its job is retried", async () => {
  const { threads, automate, answer, outcome, runsOf, hurry } = await start();
  const id = await automate({ post: "comment" });
  threads.faults.push(() => ({ status: 403, body: { message: "Unable to create comment because issue is locked." } }));
  await threads.openIssue(7);
  await answer("Thanks.");
  await outcome(id, { status: "failed", message: expect.stringContaining("issue is locked") });
  await threads.openIssue(8);
  await answer("Thanks.");
  await outcome(id, { status: "posted" });
  await hurry();
  await expect.poll(async () => (await runsOf(id))[1]?.github, PATIENT).toEqual({ status: "posted", url: expect.any(String) });
});

test("a result for a deleted issue says so, and does not blame the token", async () => {
  const { threads, automate, answer, outcome } = await start();
  const id = await automate({ post: "comment" });
  threads.faults.push(() => ({ status: 410, body: { message: "This issue was deleted" } }));
  await threads.openIssue(7);
  await answer("Thanks.");
  await outcome(id, { status: "failed", message: "GitHub no longer has this resource: This issue was deleted" });
});

test("a result for which GitHub keeps failing lets the later ones pass", async () => {
  const { github, threads, clock, api, automate, answer, runsOf } = await start();
  const id = await automate({ post: "comment" });
  github.routes.unshift(async ({ path }) => (path.endsWith("/7/comments") ? { status: 500, body: { message: "Error" } } : undefined));
  for (const number of [7, 8]) {
    await threads.openIssue(number);
    await answer("Thanks.");
  }
  const later = async () => {
    clock.ahead += 5000;
    // Makes the gateway look for jobs that are due.
    await api("POST", "/jobs/retry", { type: "automation.post" });
    return (await runsOf(id)).map((run) => run.github);
  };
  await expect.poll(later, PATIENT).toMatchObject([{ status: "posted" }, { status: "pending", message: expect.stringContaining("500") }]);
});

test("a review of a commit that a forced push has removed is posted without it", async () => {
  const { threads, automate, answer, outcome } = await start();
  const id = await automate({ post: "review" }, { steps: [{ type: "agent", name: "review", prompt: "Review" }] });
  await threads.openPullRequest(7, "a".repeat(40));
  threads.threads.get(7)?.commits?.splice(0);
  expect(await answer("APPROVE")).toContain("posted at GitHub as a review");
  await outcome(id, { status: "posted" });
  expect(threads.threads.get(7)?.reviews).toMatchObject([{ event: "COMMENT", body: expect.stringMatching(/APPROVE$/) }]);
});

test("a result without a place is skipped; a fixed issue gets labels alone", async () => {
  const { github, threads, api, automate, answer, outcome } = await start();
  await github.addRepository("acme", "other");
  const id = await automate({ post: "comment", repository: "acme/other" });
  await threads.openIssue(7);
  await answer("Thanks.");
  await outcome(id, { status: "skipped", message: "The webhook is not about acme/other." });
  await api("PATCH", `/automations/${id}`, { prompt: "Go" });
  await api("POST", `/automations/${id}/run`);
  await answer("Thanks.");
  await outcome(id, { status: "skipped", message: expect.stringContaining("No webhook") });
  expect(github.arrived.filter(({ method }) => method === "POST")).toEqual([]);

  await api("PATCH", `/automations/${id}`, { triggers: [], github: { labels: ["bug"], repository: "acme/website", number: 7 } });
  await api("POST", `/automations/${id}/run`);
  await answer("Broken.\nLabels: bug");
  await outcome(id, { status: "posted", url: `${github.url}/acme/website/issues/7` });
  expect(threads.threads.get(7)).toMatchObject({ comments: [], labels: new Set(["bug"]) });
});

test.for([{}, { number: 7 }])("a repository's former name gets the result, whose label starts no run: %o", async (place) => {
  const { github, threads, automate, answer, outcome, runsOf } = await start();
  const { name } = await github.addRepository("acme", "website");
  const subject = { repository: { full_name: `acme/${name}` }, issue: { number: 7, title: "Login fails", body: "Since today." } };
  const id = await automate({ post: "comment", labels: ["bug"], repository: "acme/website", ...place });
  threads.add(7);
  await threads.send("issues", { action: "opened", ...subject });
  await answer("Thanks.\nLabels: bug");
  await outcome(id, { status: "posted" });
  expect(threads.threads.get(7)?.comments).toHaveLength(1);
  await threads.send("issues", { action: "labeled", ...subject, label: { name: "bug" } });
  expect(await runsOf(id)).toHaveLength(1);
});

test("the changes of a read-only agent become one pull request, and no changes none", async () => {
  const { github, threads, api, automate, answer, outcome, runsOf } = await start();
  const { pulls } = await github.addRepository("acme", "website", undefined, { isRenamed: false });
  const project = await api<Project>("POST", "/projects", { name: "Website", repository: { owner: "acme", name: "website" } });
  const id = await automate({ post: "pullRequest" }, { projectId: project.id });
  await threads.openIssue(7);
  await answer("Nothing to do.");
  await outcome(id, { status: "skipped", message: "The agent has changed no files." });

  await threads.openIssue(8);
  await answer("# Greet everybody\n\nAs @ada asked.", (workspace) => writeFile(join(workspace, "greeting"), "Hello\n"));
  const run = await outcome(id, { status: "posted" });
  expect(pulls).toMatchObject([
    { title: "Greet everybody", url: run.github?.url, body: expect.stringMatching(/-->\n\nAs @\u200bada asked.$/) },
  ]);
  const git = (...args: string[]) => execFileSync("git", args, { cwd: github.pathOf("acme", "website"), encoding: "utf8" });
  const branch = git("for-each-ref", "--format=%(refname)", `refs/heads/diminuendo/*-${run.sessionId?.slice(0, 8)}`).trim();
  expect([git("show", `${branch}:greeting`), git("log", "--format=%s", "main")]).toEqual(["Hello\n", "First commit\n"]);
  await threads.send("push", { ref: `refs/heads/${branch}`, after: git("rev-parse", branch).trim() });
  await threads.send("pull_request", { action: "opened", pull_request: pulls.map(pullView)[0] });
  expect(await runsOf(id)).toHaveLength(2);
});

test("a token that may not see webhooks is no problem of the integration", async () => {
  const { github, gateway, threads, api, automate } = await start();
  threads.showsHooks = false;
  await automate({ post: "comment", repository: "acme/website" });
  await gateway.restart();
  await expect.poll(() => github.arrived.at(-1), PATIENT).toMatchObject({ path: expect.stringMatching(/hooks$/), status: 403 });
  await expect.poll(() => api("GET", "/jobs?type=automation.redeliver"), PATIENT).toMatchObject({ items: [] });
  expect(await api("GET", "/integrations/github")).not.toHaveProperty("failure");
});

test("results that could have no place are rejected", async () => {
  const { api } = await start();
  const unsigned = { triggers: [{ type: "webhook", scheme: "none" }] };
  const { id: projectId } = await api<Project>("POST", "/projects", { name: "Website" });
  for (const [path, fields] of [
    ["github", { github: {} }],
    ["github/number", { github: { post: "comment" }, ...unsigned }],
    ["github/repository", { github: { post: "comment", number: 1 } }],
    ["projectId", { github: { post: "pullRequest" } }],
    ["github/labels", { github: { post: "pullRequest", labels: ["bug"] }, projectId }],
    ["session", { github: { post: "pullRequest" }, projectId, session: "own" }],
  ] as const) {
    const problem = await api("POST", "/automations", { name: "Triage", prompt: "Go", ...fields });
    expect(problem).toMatchObject({ code: "INVALID_MESSAGE", details: [{ path: `/body/${path}` }] });
  }
});
