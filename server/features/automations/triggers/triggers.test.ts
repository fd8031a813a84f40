import { createHmac } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { expect, test } from "vitest";
import type { Automation, RecordedRun, RecordedRunPage } from "../../../../generated/gateway/types.ts";
import { ADA, AUTOMATIONS, AutomatedGateway, RUNS } from "../testing/automated-gateway.ts";

const runsOf = async (acme: AutomatedGateway, id: string) =>
  (await acme.call<RecordedRunPage>("GET", `${AUTOMATIONS}/${id}/runs?limit=200`)).body.items;
const every = (seconds: number) => ({ type: "interval", seconds });

test("an interval starts runs at its times, until the automation is paused", async () => {
  const acme = await AutomatedGateway.start();
  const { agents } = acme;
  const automation = await acme.create({ overlap: "queue", triggers: [every(1)] });
  const anchor = Date.parse(automation.createdAt);
  for (const round of [1, 2]) {
    (await agents.next()).succeed();
    const run = await acme.until("succeeded");
    expect([run.cause, Date.parse(run.plannedAt)]).toEqual(["interval", anchor + round * 1000]);
  }
  const paused = await acme.call<Automation>("POST", `${AUTOMATIONS}/${automation.id}/pause`);
  expect([paused.body.state, paused.body.nextRunAt]).toEqual(["paused", undefined]);
  const { length } = await runsOf(acme, automation.id);
  await setTimeout(1200);
  expect(await runsOf(acme, automation.id)).toHaveLength(length);
});

test.each([
  ["none", 0, 1],
  ["one", 1, 0],
  ["all", 10, 0],
])("runs that were missed while the gateway was down are made up for as the policy says: %s", async (catchUp, made, missed) => {
  const first = await AutomatedGateway.start({ isPrivate: true });
  const { id } = await first.create({ catchUp, triggers: [every(3600)] });
  await first.gateway.close();
  const ahead = 24.5 * 3_600_000;
  const acme = await AutomatedGateway.start({ dataDir: first.gateway.dataDir, now: () => Date.now() + ahead });
  const { agents } = acme;
  for (let run = 0; run < made; run++) (await agents.next()).succeed();
  const statuses = async () => (await runsOf(acme, id)).map(({ status }) => status).sort();
  await expect.poll(statuses).toEqual([...Array(missed).fill("missed"), ...Array(made).fill("succeeded")]);
  const planned = (await runsOf(acme, id)).map(({ plannedAt }) => plannedAt);
  expect(planned).toEqual(planned.toSorted().reverse());
});

test("an event starts a run with its data, and a chain of automations does not return to one of them", async () => {
  const acme = await AutomatedGateway.start();
  const { agents, watcher } = acme;
  const fields = { prompt: "{{event.type}} {{event.data.turnId}}", triggers: [{ type: "event", types: ["turn.completed"] }] };
  const both = [await acme.create(fields), await acme.create(fields)];
  const sessionId = await watcher.createSession("scripted");
  const { turnId = "" } = await watcher.request({ type: "run_turn", sessionId, text: "hello" }, "ack");
  (await agents.next()).succeed();
  const first = await agents.next();
  expect(first.input.text).toBe(`turn.completed ${turnId}`);
  first.succeed();
  for (let run = 1; run < 4; run++) (await agents.next()).succeed();
  for (let run = 0; run < 4; run++) await acme.until("succeeded");
  await acme.journalRead();
  // Each has run for the person's turn, and for the other one's first run.
  for (const { id } of both) expect(await runsOf(acme, id)).toHaveLength(2);
});

test("members without access to the audit get no events except those of sessions", async () => {
  const acme = await AutomatedGateway.start();
  const { agents, watcher } = acme;
  await watcher.request({ type: "manage_members", action: "add", userId: "bob", role: "member" }, "member_list");
  const types = ["member.added", "session.created"];
  const { id } = await acme.create({ prompt: "{{event.type}}", overlap: "skip", triggers: [{ type: "event", types }] }, "acme~bob");
  await watcher.request({ type: "manage_members", action: "add", userId: "eve", role: "member" }, "member_list");
  await watcher.createSession("scripted");
  expect((await agents.next()).input.text).toBe("session.created");
  expect((await runsOf(acme, id)).filter(({ status }) => status !== "skipped")).toHaveLength(1);
});

test("a signed request starts one run, however often it is delivered", async () => {
  const acme = await AutomatedGateway.start();
  const { agents } = acme;
  const { id } = await acme.create({
    prompt: "{{headers.x-github-event}}: {{body.issue.title}}",
    triggers: [{ type: "webhook", scheme: "github" }],
    webhookSecret: "a secret",
  });
  const { webhookUrl = "" } = (await acme.call<Automation>("GET", `${AUTOMATIONS}/${id}`)).body;
  const body = JSON.stringify({ issue: { title: "Login {{time}} fails" } });
  const send = (secret: string, url = webhookUrl) => {
    const signature = `sha256=${createHmac("sha256", secret).update(body).digest("hex")}`;
    const headers = { "content-type": "application/json", "x-github-event": "issues", "x-hub-signature-256": signature };
    return fetch(url, { method: "POST", body, headers });
  };
  expect((await send("another")).status).toBe(401);
  expect((await send("a secret", `${webhookUrl}x`)).status).toBe(404);
  expect([(await send("a secret")).status, (await send("a secret")).status]).toEqual([202, 202]);
  const turn = await agents.next();
  expect(turn.input.text).toBe("issues: Login {{time}} fails");
  turn.succeed();
  await acme.until("succeeded");
  expect((await send("a secret")).status).toBe(202);
  expect(await runsOf(acme, id)).toHaveLength(1);
  await acme.call("POST", `${AUTOMATIONS}/${id}/rotate-url`);
  expect((await send("a secret")).status).toBe(404);
});

test("the automations of a removed member pause, and their runs end", async () => {
  const acme = await AutomatedGateway.start();
  const { agents, watcher } = acme;
  await watcher.request({ type: "manage_members", action: "add", userId: "bob", role: "member" }, "member_list");
  const { id } = await acme.create({ triggers: [every(3600)] }, "acme~bob");
  const { body: run } = await acme.call<RecordedRun>("POST", `${AUTOMATIONS}/${id}/run`, undefined, "acme~bob");
  const turn = await agents.next();
  await watcher.request({ type: "manage_members", action: "remove", userId: "bob" }, "member_list");
  await turn.cancelled;
  expect((await acme.call<RecordedRun>("GET", `${RUNS}/${run.id}`)).body.status).toBe("cancelled");
  const { body } = await acme.call<Automation>("GET", `${AUTOMATIONS}/${id}`);
  expect(body).toMatchObject({ state: "paused", problem: expect.stringContaining("not a member") });
});

test("nobody else decides what an automation does, and managers can stop it", async () => {
  const acme = await AutomatedGateway.start();
  const { watcher } = acme;
  for (const userId of ["bob", "eve"])
    await watcher.request({ type: "manage_members", action: "add", userId, role: "member" }, "member_list");
  const { id } = await acme.create({}, "acme~bob");
  const status = async (method: string, path: string, token: string, body?: object) =>
    (await acme.call(method, `${AUTOMATIONS}/${id}${path}`, body, token)).status;
  for (const token of [ADA, "acme~eve"]) {
    expect(await status("PATCH", "", token, { prompt: "Mine" })).toBe(403);
    expect(await status("POST", "/run", token)).toBe(403);
    expect(await status("POST", "/resume", token)).toBe(403);
  }
  expect([await status("POST", "/pause", "acme~eve"), await status("DELETE", "", "acme~eve")]).toEqual([403, 403]);
  expect([await status("POST", "/pause", ADA), await status("DELETE", "", ADA)]).toEqual([200, 204]);
});
