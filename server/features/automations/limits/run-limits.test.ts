import { expect, test } from "vitest";
import type { Automation, InboxPage } from "../../../../generated/gateway/types.ts";
import { ScriptedAgents, scriptedSettings } from "../../../agents/testing/scripted-agents.ts";
import { DAY_MS } from "../../../core/util/durations.ts";
import { AUTOMATIONS, AutomatedGateway, RUNS } from "../testing/automated-gateway.ts";
import { isReserved } from "./daily-limits.ts";

const inboxOf = async (acme: AutomatedGateway) => (await acme.call<InboxPage>("GET", "/api/v1/inbox")).body.items;
const statesOf = (acme: AutomatedGateway, id: string) => async () => (await acme.runs(id)).map((run) => run.heldBy ?? run.status);
const statusOf = (acme: AutomatedGateway, sessionId?: string) => async () =>
  (await acme.call<{ status: string }>("GET", `/api/v1/sessions/${sessionId}`)).body.status;
/** Returns a clock that begins at noon UTC, so that no test meets midnight. */
function fromNoon(): () => number {
  const ahead = 1.5 * DAY_MS - (Date.now() % DAY_MS);
  return () => Date.now() + ahead;
}

test("a pause holds queued runs across a restart and a repair, but not one that is started during it", async () => {
  const first = await AutomatedGateway.start({ isPrivate: true });
  const { id, webhookUrl = "" } = await first.create({ prompt: "Go {{body}}", triggers: [{ type: "webhook", scheme: "none" }] });
  for (const body of ["1", "2", "3"]) await fetch(webhookUrl, { method: "POST", body });
  const turn = await first.agents.next();
  await first.call("POST", `${AUTOMATIONS}/${id}/pause`);
  turn.succeed();
  await first.run(id);
  (await first.agents.next()).succeed();
  await expect.poll(statesOf(first, id)).toEqual(["succeeded", "pause", "pause", "succeeded"]);
  await first.gateway.close();
  const acme = await AutomatedGateway.start({ dataDir: first.gateway.dataDir });
  await acme.call("PATCH", `${AUTOMATIONS}/${id}`, { prompt: "Repaired {{body}}" });
  await acme.call("POST", `${AUTOMATIONS}/${id}/resume`);
  expect([await acme.fail(), await acme.fail()]).toEqual(["Repaired 2", "Repaired 3"]);
});

test("runs that fail together pause the automation with one summary, and resuming it counts again from zero", async () => {
  const acme = await AutomatedGateway.start();
  const { id } = await acme.create({ overlap: "allow", maxFailures: 3 });
  const read = async () => (await acme.call<Automation>("GET", `${AUTOMATIONS}/${id}`)).body;
  for (let run = 0; run < 6; run++) await acme.run(id);
  const turns = await Promise.all(Array.from({ length: 6 }, () => acme.agents.next()));
  for (const turn of turns) turn.end({ kind: "failed", code: "AGENT_FAILED", message: "The key has expired." });
  for (let run = 0; run < 6; run++) await acme.until("failed");
  expect(await read()).toMatchObject({ state: "paused", problem: expect.stringContaining("3 runs in a row") });
  await acme.call("POST", `${AUTOMATIONS}/${id}/resume`);
  for (const status of ["failed", "failed", "succeeded", "failed", "failed"] as const) {
    const run = await acme.run(id);
    if (status === "failed") await acme.fail("Later.");
    else (await acme.agents.next()).succeed();
    await acme.until(status, run.id);
  }
  expect((await read()).state).toBe("active");
  const texts = async () => (await inboxOf(acme)).map(({ text }) => text).sort();
  const summary = expect.stringContaining("3 × The key has expired.");
  await expect.poll(texts).toEqual([...Array(4).fill("Later."), summary, ...Array(2).fill("The key has expired.")]);
});

test("runs beyond the daily number wait until it is raised, or until the next day", async () => {
  const now = fromNoon();
  const first = await AutomatedGateway.start({ isPrivate: true, now });
  const { id } = await first.create({ overlap: "allow", maxRunsPerDay: 2 });
  await Promise.all(Array.from({ length: 5 }, () => first.run(id)));
  const states = async () => (await statesOf(first, id)()).sort();
  for (let run = 0; run < 2; run++) (await first.agents.next()).succeed();
  await expect.poll(states).toEqual(["dailyLimit", "dailyLimit", "dailyLimit", "succeeded", "succeeded"]);
  await expect.poll(() => inboxOf(first)).toMatchObject([{ text: expect.stringContaining("daily limit of 2 runs") }]);
  await first.call("PATCH", `${AUTOMATIONS}/${id}`, { maxRunsPerDay: 3 });
  (await first.agents.next()).succeed();
  await expect.poll(states).toEqual(["dailyLimit", "dailyLimit", "succeeded", "succeeded", "succeeded"]);
  await first.gateway.close();
  const acme = await AutomatedGateway.start({ dataDir: first.gateway.dataDir, now: () => now() + DAY_MS / 2 });
  await expect.poll(async () => (await statesOf(acme, id)()).filter((state) => state === "running")).toHaveLength(2);
});

test("the daily cost needs a price, stops the run that exceeds it, and holds the next one", async () => {
  const acme = await AutomatedGateway.start({ now: fromNoon() });
  const free = await acme.call("POST", AUTOMATIONS, { name: "Free", agentType: "scripted", prompt: "Go", maxCostPerDay: "3" });
  expect(free).toMatchObject({ status: 400, body: { details: [{ path: "/body/maxCostPerDay" }] } });
  acme.agents.catalogue.pricing = () => ({ reserve: "5", outputTokens: "1" });
  const { id } = await acme.create({ overlap: "queue", maxCostPerDay: "3" });
  for (let run = 0; run < 3; run++) await acme.run(id);
  const usage = { type: "usage.updated", inputTokens: 0, outputTokens: 2000 } as const;
  const turn = await acme.agents.next();
  turn.output.emit(usage);
  turn.succeed();
  (await acme.agents.next()).output.emit(usage);
  await expect.poll(statesOf(acme, id)).toEqual(["succeeded", "failed", "dailyLimit"]);
});

const WORK = { type: "agent", name: "work", prompt: "Go" };

test.each([
  ["a prompt", {}, "running"],
  ["a step", { steps: [WORK] }, "running"],
  ["a decision", { steps: [WORK, { type: "approval", name: "decide", question: "Continue?" }] }, "waiting"],
] as const)("the cost of a run that is cancelled during %s counts, once", async (_, fields, status) => {
  const acme = await AutomatedGateway.start({ now: fromNoon() });
  acme.agents.catalogue.pricing = () => ({ reserve: "5", outputTokens: "1" });
  const { id } = await acme.create({ ...fields, maxCostPerDay: "2" });
  const first = await acme.run(id);
  const turn = await acme.agents.next();
  turn.output.emit({ type: "usage.updated", inputTokens: 0, outputTokens: 2000 });
  if (status === "waiting") turn.succeed();
  const jobs = async () => (await acme.call<{ items: object[] }>("GET", "/api/v1/jobs?type=automation.run")).body.items;
  if (status === "waiting") await expect.poll(jobs).toMatchObject([{ state: "queued" }]);
  await acme.call("POST", `${RUNS}/${first.id}/cancel`);
  if (status === "running") await expect.poll(() => acme.runs(id)).toMatchObject([{ cost: "2" }]);
  await acme.run(id);
  await expect.poll(statesOf(acme, id)).toEqual(["cancelled", "dailyLimit"]);
  await acme.call("PATCH", `${AUTOMATIONS}/${id}`, { maxCostPerDay: "2.1" });
  await expect.poll(statesOf(acme, id)).toEqual(["cancelled", "running"]);
});

test("a workflow may spend the rest of the day after its decision", async () => {
  const acme = await AutomatedGateway.start({ now: fromNoon() });
  acme.agents.catalogue.pricing = () => ({ reserve: "5", outputTokens: "1" });
  const steps = [WORK, { type: "approval", name: "decide", question: "Continue?" }, { ...WORK, name: "more" }];
  const { id } = await acme.create({ steps, maxCostPerDay: "3" });
  const spend = async (outputTokens: number) => {
    const turn = await acme.agents.next();
    turn.output.emit({ type: "usage.updated", inputTokens: 0, outputTokens });
    turn.succeed();
  };
  const run = await acme.run(id);
  await spend(2000);
  await acme.until("waiting", run.id);
  await acme.call("POST", `${RUNS}/${run.id}/steps/decide/decide`, { approved: true });
  await spend(1000);
  expect(await acme.until("succeeded", run.id)).toMatchObject({ cost: "3" });
  await acme.run(id);
  await expect.poll(statesOf(acme, id)).toEqual(["succeeded", "dailyLimit"]);
});

test("clients hear when something begins and ceases to hold a run", async () => {
  const acme = await AutomatedGateway.start({ now: fromNoon() });
  const { id } = await acme.create({ overlap: "queue", maxRunsPerDay: 1 });
  await acme.run(id);
  const turn = await acme.agents.next();
  const { id: runId } = await acme.run(id);
  const heard = async () => {
    await acme.watcher.next("automation_run", (event) => event.runId === runId);
    return (await statesOf(acme, id)())[1];
  };
  expect(await heard()).toBe("queued");
  turn.succeed();
  expect(await heard()).toBe("dailyLimit");
  await acme.call("POST", `${AUTOMATIONS}/${id}/pause`);
  expect(await heard()).toBe("pause");
  await acme.call("POST", `${AUTOMATIONS}/${id}/resume`);
  expect(await heard()).not.toBe("pause");
});

test("the agent ends with a run whose turn could not begin", async () => {
  const acme = await AutomatedGateway.start();
  acme.agents.firstSettings = scriptedSettings();
  const { id } = await acme.create({ session: "own", settings: { modeId: "plan" } });
  await acme.run(id);
  const turn = await acme.agents.next();
  if (acme.agents.context !== undefined) await acme.agents.onSet(acme.agents.context, "mode", "auto");
  turn.succeed();
  const { sessionId } = await acme.until("succeeded");
  await expect.poll(statusOf(acme, sessionId)).toBe("inactive");
  // The agent was updated, and has lost the mode.
  acme.agents.firstSettings = { modes: { currentModeId: "auto", available: [{ modeId: "auto", name: "auto" }] }, options: [] };
  await acme.run(id);
  expect((await acme.until("failed")).turnId).toBeUndefined();
  await expect.poll(statusOf(acme, sessionId)).toBe("inactive");
});

test("runs work at the same time only as far as the credits of the day cover their limits", () => {
  const use = { runs: 2, cost: 4_000_000, running: 2 };
  const limits = [{ maxCost: "2" }, { maxCost: "2.1" }, {}];
  expect(limits.map((limit) => isReserved({ ...limit, maxCostPerDay: "10" }, use))).toEqual([false, true, true]);
});

test.each([
  ["a new session", {}],
  ["its own session", { session: "own" }],
  ["a step", { steps: [{ type: "agent", name: "only", prompt: "Go" }] }],
])("the agent in %s ends with the run, also when the automation is deleted", async (_, fields) => {
  const acme = await AutomatedGateway.start();
  const { id } = await acme.create(fields);
  await acme.run(id);
  (await acme.agents.next()).succeed();
  const run = await acme.until("succeeded");
  await expect.poll(statusOf(acme, run.sessionId ?? run.steps?.[0]?.sessionId)).toBe("inactive");
  await acme.run(id);
  await acme.agents.next();
  await acme.call("DELETE", `${AUTOMATIONS}/${id}`);
  const sessions = async () => (await acme.call<{ items: { status: string }[] }>("GET", "/api/v1/sessions")).body.items;
  await expect.poll(async () => (await sessions()).filter(({ status }) => status !== "inactive")).toEqual([]);
});

test("the agent stays for a person who has joined the session, or has queued a turn", async () => {
  const acme = await AutomatedGateway.start();
  const { id } = await acme.create();
  for (const joins of [true, false]) {
    const run = await acme.run(id);
    const turn = await acme.agents.next();
    const { sessionId = "" } = (await acme.runs(id)).at(-1) ?? {};
    if (joins) await acme.watcher.request({ type: "join_session", sessionId }, "state_snapshot");
    else await acme.call("POST", `/api/v1/sessions/${sessionId}/turns`, { text: "Mine", whenBusy: "queue" });
    turn.succeed();
    await acme.until("succeeded", run.id);
    await expect.poll(statusOf(acme, sessionId)).toBe(joins ? "ready" : "running");
  }
  expect(acme.agents.started).toBe(2);
});

test("what a run has spent before a restart counts towards its limit", async () => {
  const start = async (options: Parameters<typeof AutomatedGateway.start>[0]) => {
    const agents = new ScriptedAgents();
    agents.catalogue.pricing = () => ({ reserve: "1", outputTokens: "1" });
    return { agents, acme: await AutomatedGateway.start({ ...options, catalogue: agents.catalogue }) };
  };
  const usage = { type: "usage.updated", inputTokens: 0, outputTokens: 2000 } as const;
  const first = await start({ isPrivate: true });
  const { id } = await first.acme.create({ maxCost: "3" });
  await first.acme.run(id);
  (await first.agents.next()).output.emit(usage);
  await first.acme.gateway.close();
  const { agents, acme } = await start({ dataDir: first.acme.gateway.dataDir });
  (await agents.next()).output.emit(usage);
  await expect.poll(() => acme.runs(id)).toMatchObject([{ status: "failed", cost: "4", error: { code: "BUDGET_EXCEEDED" } }]);
});
