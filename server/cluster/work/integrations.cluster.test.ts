import { createHmac } from "node:crypto";
import { readdir } from "node:fs/promises";
import { expect, test } from "vitest";
import type { Session } from "../../../generated/gateway/types.ts";
import { MockLinear } from "../../features/integrations/linear/testing/mock-linear.ts";
import { threadId } from "../../features/integrations/slack/slack-events.ts";
import { buttonsOf, isOpenRequest, MockSlack } from "../../features/integrations/slack/testing/mock-slack.ts";
import { answered, sessionsOf } from "../../features/integrations/slack/testing/slack-gateway.ts";
import { GITHUB_TOKEN, MockGithub } from "../../repositories/hosts/github/testing/mock-github.ts";
import type { ClusterGateway } from "../testing/test-cluster.ts";
import { ADA, ask, PATIENT, startTwoGateways } from "./testing/two-gateways.ts";

const config = { integrationNetworks: ["127.0.0.1"] };

/** Waits until one of two gateways has a connection. Returns it first. */
async function byHolder(both: readonly ClusterGateway[], name: string): Promise<[ClusterGateway, ClusterGateway]> {
  const holds = ({ cluster }: ClusterGateway) => cluster.claims.has(`integration/acme/${name}`);
  await expect.poll(() => both.some(holds), PATIENT).toBe(true);
  return both.toSorted((left, right) => Number(holds(right)) - Number(holds(left))) as [ClusterGateway, ClusterGateway];
}

test("one gateway is connected to Slack, works with sessions of the other, and is replaced when it leaves", async () => {
  const slack = await MockSlack.start();
  slack.addPerson("UADA", "ada@example.com");
  const { owner, worker } = await startTwoGateways({ config });
  await ask(worker, "PUT", "/integrations/slack", { token: "xoxb-1", appToken: "xapp-1", agentType: "coding-agent", url: slack.url });
  const [holder, other] = await byHolder([owner, worker], "slack");
  const session = await ask<Session>(other, "POST", "/sessions", { agentType: "coding-agent" });
  const thread = slack.write("UADA", "C1", "earlier");
  const sql = "INSERT INTO conversations (integration, thread, session_id) VALUES ('slack', ?, ?)";
  await other.cluster.storage.transact({ kind: "registry", tenantId: "acme" }, [{ sql, params: [threadId("C1", thread.ts), session.id] }]);

  await slack.say("UADA", "C1", "greet", thread.ts);
  const request = await slack.changes.until(() => slack.answersIn(thread).find(isOpenRequest));
  await slack.send("interactive", slack.click("UADA", request, buttonsOf(request)[0]?.text.text ?? ""));
  await answered(slack, thread, "Whom should");
  await slack.say("UADA", "C1", "Grace", thread.ts);
  await answered(slack, thread, "greets Grace");
  expect(other.cluster.claims.has(`session/${session.id}`)).toBe(true);
  // One call has checked the settings.
  const opened = () => slack.calls.filter((method) => method === "apps.connections.open").length;
  expect(opened()).toBe(2);

  await ask(other, "PUT", "/integrations/slack", { agentType: "echo", url: slack.url });
  await answered(slack, await slack.say("UADA", "C1", "<@UBOT> changed"), "changed");
  expect(opened()).toBe(4);
  await holder.close();
  await answered(slack, await slack.say("UADA", "C1", "<@UBOT> moved"), "moved");
  expect((await sessionsOf(other)).map(({ agentType }) => agentType).sort()).toEqual(["coding-agent", "echo", "echo"]);
  await ask(other, "DELETE", "/integrations/slack");
  await expect.poll(() => other.cluster.claims.has("integration/acme/slack"), PATIENT).toBe(false);
});

test("a clone continues where its session does, and hooks of Linear arrive at any gateway, also after a drain", async () => {
  const [linear, github] = await Promise.all([MockLinear.start(), MockGithub.start()]);
  linear.addPerson("ada", "ada@example.com");
  const { cluster, worker, owner } = await startTwoGateways({ config });
  await github.addRepository("acme", "website");
  await ask(worker, "PUT", "/integrations/github", { token: GITHUB_TOKEN, url: github.apiUrl });
  const cloning = Promise.withResolvers<void>();
  github.gate = cloning.promise;
  const repository = { owner: "acme", name: "website" };
  const { id } = await ask<Session>(owner, "POST", "/sessions", { agentType: "echo", repository });
  await expect.poll(() => github.arrived.some(({ path }) => path.endsWith("/info/refs")), PATIENT).toBe(true);
  await owner.close();
  cloning.resolve();
  await expect.poll(async () => (await ask<Session>(worker, "GET", `/sessions/${id}`)).source?.state, PATIENT).toBe("ready");
  expect((await readdir(worker.cluster.storage.layout.workspace(id))).sort()).toEqual([".git", "README.md"]);

  await ask(worker, "PUT", "/integrations/linear", { token: "lin_api_1", signingSecret: "secret", agentType: "echo", url: linear.url });
  const [holder, other] = await byHolder([worker, await cluster.start({ withTokens: true, config })], "linear");
  const issue = linear.create("ada", "Fix the door");
  linear.assign("ada", issue);
  const hook = async (tenantId: string, secret: string, gateway = other) => {
    const body = JSON.stringify({ type: "Issue", data: { id: issue.id }, webhookTimestamp: Date.now() });
    const headers = { "linear-signature": createHmac("sha256", secret).update(body).digest("hex") };
    return (await fetch(`${gateway.url}/hooks/linear/${tenantId}`, { method: "POST", headers, body })).status;
  };
  expect([await hook("acme", "wrong"), await hook("nobody", "secret"), await hook("acme", "secret")]).toEqual([401, 401, 200]);
  await linear.changes.until(() => linear.answersIn(issue).length > 0);
  expect(await sessionsOf(other, ADA)).toHaveLength(2);
  await holder.cluster.beginDrain();
  await byHolder([other], "linear");
  linear.comment("ada", issue, "And the window");
  expect(await hook("acme", "secret", holder)).toBe(200);
  await linear.changes.until(() => linear.answersIn(issue).some((answer) => answer.includes("And the window")));
});
