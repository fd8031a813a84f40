import { createHmac } from "node:crypto";
import { expect, test } from "vitest";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import type { Config } from "../../../core/config/environment.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import type { TestGateway, TestGatewayOptions } from "../../../test/fixtures/test-gateway.ts";
import { EXPLAINED, LARGEST } from "../conversations/testing/questions.ts";
import { sessionsOf } from "../slack/testing/slack-gateway.ts";
import { BOT, KEY, MockLinear } from "./testing/mock-linear.ts";

const ADA = "acme~ada";
const SECRET = "linear-secret";

/** Links to sessions need the public address, and with it a private gateway. */
const WITH_LINKS = { publicUrl: "https://gateway.example/" };

async function start(
  body: object = {},
  settings: Partial<Config> = {},
  options: TestGatewayOptions = {},
): Promise<{ gateway: TestGateway; linear: MockLinear }> {
  const linear = await MockLinear.start();
  linear.addPerson("ada", "ada@example.com");
  linear.addPerson("eve", "eve@elsewhere.example");
  const config = { integrationNetworks: ["127.0.0.1"], ...settings };
  const gateway = await useGateway({ withTokens: true, config, ...options });
  const response = await connect(gateway, linear, body);
  expect(response.status, await response.clone().text()).toBe(200);
  return { gateway, linear };
}

function connect(gateway: TestGateway, linear: MockLinear, body: object = {}): Promise<Response> {
  const settings = { token: KEY, signingSecret: SECRET, agentType: "echo", url: linear.url, ...body };
  return gateway.request("PUT", "/api/v1/integrations/linear", { token: ADA, body: settings });
}

/** Sends a webhook as Linear does. */
function report(gateway: TestGateway, type: string, data: object, { secret = SECRET, age = 0 } = {}): Promise<Response> {
  const body = JSON.stringify({ action: "update", type, data, webhookTimestamp: Date.now() - age });
  const signature = createHmac("sha256", secret).update(body).digest("hex");
  const headers = { "content-type": "application/json", "linear-signature": signature };
  return fetch(`${gateway.url}/hooks/linear/${gateway.tenantId("acme")}`, { method: "POST", headers, body });
}

test("an assigned issue starts a session, whose state and answers follow into it, and comments are turns", async () => {
  const { gateway, linear } = await start({ workingState: "in progress", doneState: "In Review" }, WITH_LINKS);
  const issue = linear.create("eve", "Fix the door", { description: "It squeaks." });
  linear.comment("eve", issue, "Since Monday.");
  linear.assign("ada", issue);
  for (let times = 0; times < 3; times++) expect((await report(gateway, "Issue", { id: issue.id })).status).toBe(200);
  await linear.changes.until(() => issue.state.id === "in-review");
  expect(linear.answersIn(issue)).toEqual([expect.stringMatching(/ENG-1: Fix the door[\s\S]*It squeaks\.[\s\S]*eve: Since Monday\./)]);
  const [session, ...others] = await sessionsOf(gateway);
  expect([session, others]).toMatchObject([{ createdBy: "ada", name: "ENG-1: Fix the door" }, []]);
  const url = `https://gateway.example/s/${session?.id}`;
  expect(issue.attachments).toEqual([{ url, title: "Diminuendo session", subtitle: "The agent has answered" }]);
  const comment = linear.comment("ada", issue, "And the window");
  await report(gateway, "Comment", { id: comment.id, issueId: issue.id });
  await report(gateway, "Comment", { id: comment.id, issueId: issue.id });
  await linear.changes.until(() => linear.answersIn(issue).some((answer) => answer.includes("And the window")));
  expect(linear.answersIn(issue)).toHaveLength(2);
});

test("a screenshot is attached to the prompt, which names a file that cannot be read", async () => {
  const [linear, agents] = [await MockLinear.start(), new ScriptedAgents()];
  linear.addPerson("ada", "ada@example.com");
  const url = linear.upload(Buffer.from("pixels"));
  linear.assign("ada", linear.create("ada", "Cart", { description: `![cart.png](${url}) ![gone.png](${url}0)` }));
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue, config: { integrationNetworks: ["127.0.0.1"] } });
  await connect(gateway, linear, { agentType: "scripted" });
  const { input } = await agents.next();
  expect(input.attachments).toMatchObject([{ name: "cart.png", mimeType: "image/png" }]);
  expect(input.text).toContain("gone.png could not be read");
  expect(JSON.stringify(input)).not.toContain(KEY);
});

test("an issue with the label is found without webhooks, others are not", async () => {
  const linear = await MockLinear.start();
  linear.addPerson("ada", "ada@example.com");
  const labelled = linear.create("ada", "With label", { labels: { nodes: [{ id: "l1", name: "Agent" }] } });
  const other = linear.create("ada", "Without label");
  const gateway = await useGateway({ withTokens: true, config: { integrationNetworks: ["127.0.0.1"] } });
  expect((await connect(gateway, linear, { label: "Agent", signingSecret: undefined })).status).toBe(200);
  await linear.changes.until(() => linear.answersIn(labelled).length === 1);
  expect(linear.answersIn(other)).toEqual([]);
  expect(await sessionsOf(gateway)).toHaveLength(1);
});

test("somebody who is no member starts nothing, and learns so once", async () => {
  const { gateway, linear } = await start();
  const issue = linear.create("ada", "Not theirs");
  linear.assign("eve", issue);
  await report(gateway, "Issue", { id: issue.id });
  await linear.changes.until(() => linear.answersIn(issue).length === 1);
  expect(linear.answersIn(issue)[0]).toContain("members");
  await report(gateway, "Issue", { id: issue.id });
  expect(await sessionsOf(gateway)).toEqual([]);
});

test("a rule acts for the creator of an issue; without one, the agent says why it waits for a member", async () => {
  const { gateway, linear } = await start();
  const [own, alert] = [linear.create("ada", "By Ada"), linear.create("", "By a monitor", { creator: null })];
  for (const issue of [own, alert]) {
    linear.assign(null, issue);
    await report(gateway, "Issue", { id: issue.id });
    await linear.changes.until(() => linear.answersIn(issue).length === 1);
  }
  expect(await sessionsOf(gateway)).toMatchObject([{ createdBy: "ada", name: "ENG-1: By Ada" }]);
  expect(linear.answersIn(alert)[0]).toContain("when a member assigns it to me again");
  linear.assign("ada", alert, null);
  linear.assign("ada", alert);
  await report(gateway, "Issue", { id: alert.id });
  await linear.changes.until(() => linear.answersIn(alert).some((answer) => answer.includes("By a monitor")));
});

test.each(["assignment", "label"])("a repeated %s is one more turn, with what was written meanwhile", async (way) => {
  const { gateway, linear } = await start({ label: "Agent" });
  const issue = linear.create("ada", "Door", way === "label" ? { labels: { nodes: [{ id: "Agent", name: "Agent" }] } } : {});
  const toggle = () =>
    way === "label" ? linear.toggleLabel("ada", issue, "Agent") : linear.assign("ada", issue, issue.assignee === null ? BOT : null);
  const answered = async (text: string) => {
    for (let times = 0; times < 2; times++) await report(gateway, "Issue", { id: issue.id });
    await linear.changes.until(() => linear.answersIn(issue).some((answer) => answer.includes(text)));
  };
  if (way === "assignment") toggle();
  await answered("Door");
  toggle();
  linear.comment("ada", issue, "Still squeaks, @eve");
  toggle();
  await answered("again");
  // The other way is no repetition.
  if (way === "label") linear.assign(null, issue);
  else linear.toggleLabel(null, issue, "Agent");
  linear.comment("ada", issue, "Last");
  await answered("Last");
  expect(linear.answersIn(issue).slice(1)).toEqual([
    expect.stringMatching(/given to you again[\s\S]*ada: Still squeaks, @\u200beve/),
    expect.stringContaining("Last"),
  ]);
  expect(await sessionsOf(gateway)).toHaveLength(1);
});

test.each(["done", "canceled", "duplicate"])("a comment on an issue that is %s neither moves it nor starts a session", async (state) => {
  const { gateway, linear } = await start({ workingState: "In Progress", doneState: "In Review" }, WITH_LINKS);
  const [issue, unseen] = [linear.create("ada", "Door"), linear.create("ada", "Window")];
  linear.assign("ada", issue);
  await report(gateway, "Issue", { id: issue.id });
  await linear.changes.until(() => issue.state.id === "in-review");
  linear.assign("ada", unseen);
  for (const closed of [unseen, issue]) linear.move(closed, state);
  // The second answer follows all that the first one causes.
  for (const text of ["Thanks", "Really"]) {
    for (const closed of [unseen, issue])
      await report(gateway, "Comment", { id: linear.comment("ada", closed, text).id, issueId: closed.id });
    await linear.changes.until(() => linear.answersIn(issue).some((answer) => answer.includes(text)));
  }
  await linear.changes.until(() => issue.attachments[0]?.subtitle === "The agent has answered");
  expect([issue.state.id, unseen.state.id]).toEqual([state, state]);
  expect(await sessionsOf(gateway)).toHaveLength(1);
});

test("a question is answered by a comment, a permission only in the console", async () => {
  const { gateway, linear } = await start({ agentType: "coding-agent" }, WITH_LINKS);
  const issue = linear.create("ada", "greet");
  linear.assign("ada", issue);
  await report(gateway, "Issue", { id: issue.id });
  await linear.changes.until(() => linear.answersIn(issue).some((answer) => answer.includes("node hello.mjs")));
  const [session] = await sessionsOf(gateway);
  expect(linear.answersIn(issue).at(-1)).toContain(`Open [the session](https://gateway.example/s/${session?.id}) to answer.`);
  const client = await gateway.connect(ADA);
  const { pendingRequests } = await client.join(session?.id ?? "");
  const [request] = pendingRequests;
  const optionId = request?.options?.[0]?.optionId;
  await client.request({ type: "answer_question", sessionId: session?.id, requestId: request?.requestId, optionId }, "ack");
  await linear.changes.until(() => linear.answersIn(issue).some((answer) => answer.includes("Answer with a comment")));
  const comment = linear.comment("ada", issue, "Grace");
  await report(gateway, "Comment", { id: comment.id, issueId: issue.id });
  await linear.changes.until(() => linear.answersIn(issue).some((answer) => answer.includes("greets Grace")));
});

test.each([
  {
    asked: EXPLAINED,
    reply: "2. Alias",
    answers: { q: "Alias" },
    listed: /Field\n1\. Rename — Breaks \\\*old\\\* carts of @\u200beve.*\n2\. Alias — Keeps/,
  },
  { ...LARGEST, listed: /\n\nj\n1\. Rename — long.*\n2\. Alias — long/ },
])("explained options are listed in one comment, and answered by one: $asked.question", async ({ asked, reply, answers, listed }) => {
  const agents = new ScriptedAgents();
  const { gateway, linear } = await start({ agentType: "scripted" }, {}, { catalogue: agents.catalogue });
  const issue = linear.create("ada", "Ask");
  linear.assign("ada", issue);
  await report(gateway, "Issue", { id: issue.id });
  const answer = (await agents.next()).output.ask(asked);
  const comment = await linear.changes.until(() => linear.answersIn(issue).find((text) => text.includes("Answer with a comment")));
  expect(comment).toMatch(listed);
  expect(comment.length).toBeLessThan(20_000);
  await report(gateway, "Comment", { id: linear.comment("ada", issue, reply).id, issueId: issue.id });
  expect((await answer).answers).toEqual(answers);
  await linear.changes.until(() => linear.answersIn(issue).some((text) => text.includes("Alias (ada")));
});

test("requests wait when Linear limits them, and nothing appears twice when it fails", async () => {
  const { gateway, linear } = await start();
  const issue = linear.create("ada", "Patience");
  linear.assign("ada", issue);
  const limited = { errors: [{ message: "Rate limit exceeded", extensions: { type: "ratelimited", code: "RATELIMITED" } }] };
  const reset = { "x-ratelimit-requests-reset": String(Date.now() + 1000) };
  linear.refusals.push({ status: 400, headers: reset, body: limited }, { status: 502, body: "Bad gateway" });
  await report(gateway, "Issue", { id: issue.id });
  await report(gateway, "Issue", { id: issue.id });
  await linear.changes.until(() => linear.answersIn(issue).length === 1);
  expect(await sessionsOf(gateway)).toHaveLength(1);
});

test("webhooks with a wrong signature or an old time are rejected, and a wrong key is not stored", async () => {
  const { gateway, linear } = await start();
  const issue = linear.create("ada", "Forged");
  expect((await report(gateway, "Issue", { id: issue.id }, { secret: "other" })).status).toBe(401);
  expect((await report(gateway, "Issue", { id: issue.id }, { age: 600_000 })).status).toBe(401);
  const response = await connect(gateway, linear, { token: "wrong" });
  expect([response.status, await response.json()]).toMatchObject([400, { details: [{ path: "/body/token" }] }]);
});

test("an issue has a private session unless its team is public, and whoever comments joins it", async () => {
  const { gateway, linear } = await start();
  linear.addPerson("bob", "bob@example.com");
  const seenByBob = async () => (await sessionsOf(gateway, "acme~bob")).map(({ name }) => name);
  const assign = async (title: string, visibility: "public" | "restricted" | "private") => {
    const issue = linear.create("ada", title, { team: { private: visibility === "private", visibility } });
    linear.assign("ada", issue);
    await report(gateway, "Issue", { id: issue.id });
    await linear.changes.until(() => linear.answersIn(issue).length === 1);
    return issue;
  };
  const [open, closed] = [await assign("Open", "public"), await assign("Closed", "private"), await assign("Inside", "restricted")];
  expect(await seenByBob()).toEqual(["ENG-1: Open"]);
  const patch = { token: ADA, body: { visibility: "private" } };
  expect((await gateway.request("PATCH", `/api/v1/sessions/${(await sessionsOf(gateway, "acme~bob"))[0]?.id}`, patch)).status).toBe(409);
  open.team = closed.team;
  await report(gateway, "Issue", { id: open.id });
  await expect.poll(seenByBob).toEqual([]);
  linear.comment("bob", closed, "Me too");
  await report(gateway, "Issue", { id: closed.id });
  await linear.changes.until(() => linear.answersIn(closed).some((answer) => answer.includes("Me too")));
  expect(await seenByBob()).toEqual(["ENG-2: Closed"]);
});
