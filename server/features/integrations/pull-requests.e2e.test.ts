import { execFileSync } from "node:child_process";
import { createHmac } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { GITHUB_TOKEN, MockGithub } from "../../repositories/hosts/github/testing/mock-github.ts";
import { AccessTenant } from "../../test/fixtures/access-tenant.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { KEY, MockLinear } from "./linear/testing/mock-linear.ts";
import { MockSlack, shownText } from "./slack/testing/mock-slack.ts";
import { answered, connectSlack, sessionsOf } from "./slack/testing/slack-gateway.ts";

/** Starts a gateway whose Slack and Linear start sessions in a repository at GitHub. */
async function start(permitted: { pullRequests?: true }) {
  const [github, slack, linear] = await Promise.all([MockGithub.start(), MockSlack.start(), MockLinear.start()]);
  const repository = await github.addRepository("acme", "website");
  slack.addPerson("UBOB", "bob@example.com");
  linear.addPerson("bob", "bob@example.com");
  const agents = new ScriptedAgents();
  const options = { withTokens: true, catalogue: agents.catalogue, config: { integrationNetworks: ["127.0.0.1"] } };
  const gateway = await startTestGateway(options);
  const tenant = await AccessTenant.on(gateway);
  await tenant.ok("ada", "PUT integrations/github", { token: GITHUB_TOKEN, url: github.apiUrl });
  const project = await tenant.ok("ada", "POST projects", { name: "Website", repository: { owner: "acme", name: "website" } });
  const settings = { agentType: "scripted", projectId: project.id, ...permitted };
  const states = { workingState: "In Progress", doneState: "In Review" };
  await tenant.ok("ada", "PUT integrations/linear", { token: KEY, signingSecret: "secret", url: linear.url, ...settings, ...states });
  expect((await connectSlack(gateway, slack, settings)).status).toBe(200);
  return {
    ...{ gateway, github, slack, linear, tenant, repository, pulls: repository.pulls },
    async restart() {
      await gateway.close();
      await startTestGateway({ ...options, dataDir: gateway.dataDir });
    },
    /** Lets the agent answer, and write its answer into a file. */
    async work(text: string, beforeEnd?: (workspace: string) => unknown) {
      const turn = await agents.next();
      const workspace = agents.context?.workspace ?? "";
      await writeFile(join(workspace, "door"), text);
      await beforeEnd?.(workspace);
      turn.output.text(text);
      turn.succeed();
    },
    async report({ id }: { id: string }) {
      const body = JSON.stringify({ type: "Issue", data: { id }, webhookTimestamp: Date.now() });
      const headers = { "linear-signature": createHmac("sha256", "secret").update(body).digest("hex") };
      expect((await fetch(`${gateway.url}/hooks/linear/acme`, { method: "POST", headers, body })).status).toBe(200);
    },
  };
}

function git(cwd: string, ...args: string[]): string {
  return execFileSync("git", ["-c", "user.name=Agent", "-c", "user.email=agent@example.com", ...args], { cwd, encoding: "utf8" }).trim();
}

test("a thread gets the link once across a restart, and later work keeps the text of the pull request", async () => {
  const { github, slack, pulls, work, restart } = await start({ pullRequests: true });
  const mention = await slack.say("UBOB", "C1", "<@UBOT> Fix the door");
  await answered(slack, mention, "Working");
  // Slack shows the link, but its response does not arrive.
  slack.fail("chat.postMessage", { isDone: true, afterMs: 60_000 });
  await work("Oiled for @ada.");
  const [, link] = await answered(slack, mention, "Pull request #1");
  expect(JSON.stringify(link?.blocks)).toContain(`"url":"${pulls[0]?.url}"`);
  expect(pulls).toMatchObject([{ title: "Fix the door" }]);
  await restart();
  await slack.changes.until(() => link?.edits === 1);
  Object.assign(pulls[0] ?? {}, { title: "A better title" });
  await slack.say("UBOB", "C1", "Paint it", mention.ts);
  await work("Painted.");
  expect(await answered(slack, mention, "has the latest changes")).toHaveLength(4);
  expect(pulls).toMatchObject([{ title: "A better title", body: "Oiled for @\u200bada." }]);
  expect(git(github.pathOf("acme", "website"), "show", `${pulls[0]?.head}:door`)).toBe("Painted.");
});

test("an issue learns why a delivery has failed, and moves only with its pull request", async () => {
  const { github, linear, tenant, pulls, work, report } = await start({ pullRequests: true });
  const issue = linear.create("bob", "Door");
  const failure = (index: number) => linear.changes.until(() => linear.answersIn(issue).filter((text) => text.includes("failed"))[index]);
  const retry = async () => {
    expect([issue.state.id, pulls]).toEqual(["in-progress", []]);
    linear.comment("bob", issue, "Again");
    await report(issue);
    await work("Oiled.");
  };
  linear.assign("bob", issue);
  await report(issue);
  await work("Oiled.", () => tenant.limitBob("session:write"));
  expect(await failure(0)).toContain("does not include session:write");
  await tenant.limitBob();
  github.forbidden.push("pulls/create");
  await retry();
  expect(await failure(1)).toContain("GitHub");
  github.forbidden.pop();
  linear.refusals.push({ field: "issueUpdate", status: 200, body: { data: { issueUpdate: { success: false } } } });
  await retry();
  await linear.changes.until(() => issue.state.id === "in-review");
  expect(linear.answersIn(issue).at(-1)).toBe(`[Pull request #1](${pulls[0]?.url}) is open.`);
  expect(pulls).toMatchObject([{ title: "ENG-1: Door" }]);
});

test("without the setting, an issue gets the link and moves when a person opens the pull request", async () => {
  const { gateway, linear, tenant, pulls, work, report } = await start({});
  const issue = linear.create("bob", "Door");
  linear.assign("bob", issue);
  await report(issue);
  let commit = "";
  await work("Oiled.", async (workspace) => {
    git(workspace, "add", "door");
    git(workspace, "commit", "-m", "Oil");
    commit = git(workspace, "rev-parse", "HEAD");
    await linear.changes.until(() => issue.state.id === "in-progress");
  });
  await linear.changes.until(() => linear.answersIn(issue).length === 1);
  const answersAtMove = linear.changes.until(() => issue.state.id === "in-review" && linear.answersIn(issue));
  const [session] = await sessionsOf(gateway);
  await tenant.ok("ada", `PUT sessions/${session?.id}/pull-request`, { commit, title: "By hand" });
  expect(await answersAtMove).toEqual(["Oiled.", `[Pull request #1](${pulls[0]?.url}) is open.`]);
  expect((await tenant.ok("ada", "GET journal?type=pull_request.proposed")).items).toMatchObject([{ actor: "user:ada" }]);
});

test("a thread gets the link of a pull request that was opened on the host's page", async () => {
  const { gateway, slack, tenant, repository, work } = await start({});
  const mention = await slack.say("UBOB", "C1", "<@UBOT> Fix the door");
  await work("Oiled.", (workspace) => git(workspace, "commit", "--allow-empty", "-m", "Oil"));
  await answered(slack, mention, "Oiled.");
  const path = `sessions/${(await sessionsOf(gateway))[0]?.id}`;
  const { head: commit } = await tenant.ok("ada", `GET ${path}/changes`);
  const { url } = repository.open((await tenant.ok("ada", `POST ${path}/push`, { commit })).branch, { title: "By hand" });
  await tenant.ok("ada", `GET ${path}/pull-request`);
  expect(JSON.stringify(await answered(slack, mention, "Pull request #1"))).toContain(url);
});

test.each(["D1", "CPRIVATE"])("the work of a direct message or private channel is not published (%s)", async (channel) => {
  const { slack, pulls, work } = await start({ pullRequests: true });
  slack.channels.set(channel, { is_private: true });
  const message = await slack.say("UBOB", channel, "<@UBOT> Fix the door");
  await work("Oiled.");
  await answered(slack, message, "Oiled.");
  await slack.say("UBOB", channel, "Paint it", message.ts);
  await work("Painted.");
  expect((await answered(slack, message, "Painted.")).map(shownText)).toEqual([
    expect.stringContaining("Oiled."),
    expect.stringContaining("Painted."),
  ]);
  expect(pulls).toEqual([]);
});
