import Database from "better-sqlite3";
import { expect, test } from "vitest";
import type { EventPage, RecordedRun } from "../../../generated/gateway/types.ts";
import type { Member } from "../../core/request/membership.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import type { StoredAutomation, StoredRun } from "./automation.ts";
import { type RunJobOptions, runJob } from "./run-job.ts";
import { AUTOMATIONS, AutomatedGateway, RUNS } from "./testing/automated-gateway.ts";

test.each([true, false])(
  "a run that costs more than its limit is stopped, and one that costs as much is not (charged: %s)",
  async (isCharged) => {
    const acme = await AutomatedGateway.start({ config: { creditGrants: "tenant" } });
    const { agents } = acme;
    // 1000 tokens cost a credit.
    agents.catalogue.pricing = () => ({ reserve: "5", outputTokens: "1" });
    if (isCharged) await acme.call("POST", "/api/v1/billing/grants", { amount: "100" });
    const { id } = await acme.create({ maxCost: "2" });
    const within = await acme.run(id);
    const turn = await agents.next();
    turn.output.emit({ type: "usage.updated", inputTokens: 0, outputTokens: 2000 });
    turn.output.text("Done.");
    turn.succeed();
    expect(await acme.until("succeeded", within.id)).toMatchObject({ cost: "2" });
    const beyond = await acme.run(id);
    const expensive = await agents.next();
    expensive.output.emit({ type: "usage.updated", inputTokens: 0, outputTokens: 2001 });
    await expensive.cancelled;
    expect((await acme.until("failed", beyond.id)).error).toMatchObject({ code: "BUDGET_EXCEEDED" });
  },
);

test("a new cost limit needs an agent with a price, and a stored one does not block other changes", async () => {
  const acme = await AutomatedGateway.start();
  const rejected = { status: 400, body: { code: "INVALID_MESSAGE", details: [{ path: "/body/maxCost" }] } };
  expect(await acme.call("POST", AUTOMATIONS, { name: "Free", agentType: "scripted", prompt: "Go", maxCost: "1" })).toMatchObject(rejected);
  acme.agents.catalogue.pricing = () => ({ reserve: "5" });
  const { id } = await acme.create({ maxCost: "1" });
  acme.agents.catalogue.pricing = () => undefined;
  const change = (patch: object) => acme.call("PATCH", `${AUTOMATIONS}/${id}`, patch);
  expect(await change({ maxCost: "2" })).toMatchObject(rejected);
  expect(await change({ name: "Renamed", agentType: "scripted", maxCost: "1" })).toMatchObject({ status: 200, body: { maxCost: "1" } });
  expect(await change({ maxCost: null })).toMatchObject({ status: 200 });
});

test("a run is stopped when its time is over, and not before", async () => {
  const definition = {
    prompt: "Go",
    session: "new",
    triggers: [],
    overlap: "skip",
    catchUp: "one",
    timeoutMinutes: 1,
    report: "never",
  } as const;
  const now = Date.now();
  const run = { id: "r", automationId: "a", status: "running", definition, input: {}, plannedAt: now, endedAt: null, sessionId: null };
  const startedAt = now - 59_700;
  const stored = { ...run, startedAt } as unknown as StoredRun;
  let stoppedAt = 0;
  const statements: unknown[] = [];
  const job = runJob({
    storage: { transact: async (_: unknown, added: unknown) => statements.push(added) },
    limitStore: { dailyUse: async () => ({ runs: 1, cost: 0, running: 0 }), failures: async () => 0 },
    steps: { list: async () => [] },
    background: { closeUnusedAgent: async () => null },
    automations: { read: async () => ({ id: "a", name: "Review", state: "active", definition }) as unknown as StoredAutomation },
    runs: { read: async () => stored },
    members: { current: async () => ({ tenantId: "acme", userId: "ada" }) as Member },
    agents: {
      run: ({ signal }: { signal: AbortSignal }) =>
        new Promise((resolve) => {
          const result = { sessionId: "s", turnId: "t", outcome: "stopped", text: "", cost: null, error: null } as const;
          signal.addEventListener("abort", () => {
            stoppedAt = Date.now();
            resolve(result);
          });
        }),
    },
    now: Date.now,
  } as unknown as RunJobOptions);
  const context = { tenantId: "acme", signal: new AbortController().signal } as Parameters<typeof job.run>[1];
  await job.run({ runId: "r", automationId: "a" }, context);
  expect(stoppedAt - startedAt).toBeGreaterThanOrEqual(59_995);
  expect(JSON.stringify(statements)).toContain("exceeded its time limit of 1 minutes");
});

test("the turn of a run that was cancelled when the gateway was killed does not continue", async () => {
  const first = await AutomatedGateway.start({ isPrivate: true });
  const { id } = await first.create({ session: "own" });
  const { id: runId } = await first.run(id);
  (await first.agents.next()).succeed();
  const { sessionId = "" } = await first.until("succeeded", runId);
  await first.watcher.request({ type: "run_turn", sessionId, text: "A long turn of a user" }, "ack");
  const turn = await first.agents.next();
  const { id: queued } = await first.run(id);
  const turnOf = async () => (await first.call<RecordedRun>("GET", `${RUNS}/${queued}`)).body.turnId;
  await expect.poll(turnOf).toBeDefined();
  const turnId = await turnOf();
  const closing = first.gateway.close();
  turn.succeed();
  await closing;
  const registry = new Database(new Layout(first.gateway.dataDir).registry("acme"));
  registry.exec("UPDATE automation_runs SET status = 'cancelled', ended_at = 1 WHERE ended_at IS NULL");
  registry.exec(
    "UPDATE jobs SET state = 'cancelled', run_at = NULL, owner = NULL, ended_at = 1 WHERE type = 'automation.run' AND ended_at IS NULL",
  );
  registry.close();
  const second = await AutomatedGateway.start({ dataDir: first.gateway.dataDir });
  const events = async () => (await second.call<EventPage>("GET", `/api/v1/sessions/${sessionId}/events?limit=200`)).body.items;
  await expect.poll(events).toContainEqual(expect.objectContaining({ type: "turn_stopped", turnId }));
});
