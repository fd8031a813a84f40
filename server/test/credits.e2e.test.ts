import { setTimeout } from "node:timers/promises";
import { expect, test } from "vitest";
import { AgentCatalogue } from "../agents/catalogue.ts";
import type { DrivenAgent } from "../agents/driven-agent.ts";
import { balance, type Entry, entries } from "../billing/testing/test-ledger.ts";
import { Storage } from "../core/storage/storage.ts";
import { MIGRATIONS } from "../features/migrations.ts";
import { DEVELOPER } from "../identity/people/auth/authenticator.ts";
import { useGateway } from "./fixtures/shared-gateway.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { startTestGateway, type TestGateway } from "./fixtures/test-gateway.ts";

const TENANT = DEVELOPER.tenantId;

/** A catalogue with an agent that has a price, and how often it was called. */
class PricedCatalogue extends AgentCatalogue {
  calls = 0;

  constructor() {
    super({ priced: { runtime: "demo", script: "echo", pricing: { reserve: "5", turn: "2" } } });
  }

  override driven(agentType: string): DrivenAgent {
    const driven = super.driven(agentType);
    const start: DrivenAgent["runtime"]["start"] = (context) => {
      this.calls++;
      return driven.runtime.start(context);
    };
    return { ...driven, runtime: { start } };
  }
}

/** Does something with the storage of a data folder that no gateway uses. */
async function withStorage<Result>(root: string, use: (storage: Storage) => Promise<Result>): Promise<Result> {
  const { storage } = await Storage.open({ root, migrations: MIGRATIONS, openDatabases: 20, onFault: () => undefined });
  try {
    await storage.transact({ kind: "registry", tenantId: TENANT }, []);
    return await use(storage);
  } finally {
    await storage.close();
  }
}

async function grant(gateway: TestGateway, amount: string): Promise<void> {
  expect((await gateway.request("POST", "/api/v1/billing/grants", { body: { amount } })).status).toBe(201);
}

const ledgerOf = (dataDir: string): Promise<{ sum: string; booked: Entry[] }> =>
  withStorage(dataDir, async (storage) => ({ sum: await balance(storage, TENANT), booked: await entries(storage, TENANT) }));

test("a turn that the balance does not cover is rejected before any agent is called, and leaves nothing behind", async () => {
  const [dataDir, catalogue] = [await temporaryFolder(), new PricedCatalogue()];
  const gateway = await startTestGateway({ dataDir, catalogue });
  await grant(gateway, "4.999999");
  const client = await gateway.connect();
  const sessionId = await client.createSession("priced");
  await client.join(sessionId);
  for (const whenBusy of ["reject", "queue", "interrupt"]) {
    const refused = await client.request({ type: "run_turn", sessionId, text: "hello", whenBusy }, "error");
    expect(refused).toMatchObject({ code: "INSUFFICIENT_CREDITS", sessionId });
  }
  const overHttp = await gateway.request("POST", `/api/v1/sessions/${sessionId}/turns`, { body: { text: "hello" } });
  expect(overHttp.status).toBe(402);
  expect(await overHttp.json()).toMatchObject({ code: "INSUFFICIENT_CREDITS" });
  expect(client.eventsOf(sessionId)).toEqual([]);
  const { sessions } = await client.request({ type: "list_sessions" }, "session_list");
  expect(sessions).toMatchObject([{ id: sessionId, status: "inactive", lastSeq: 0 }]);
  expect(catalogue.calls).toBe(0);
  await gateway.close();
  expect(await ledgerOf(dataDir)).toEqual({
    sum: "4.999999",
    booked: [{ kind: "grant", amount: "4.999999", sessionId: null, turnId: null }],
  });
});

test("turns are charged until the balance covers no more", async () => {
  const [dataDir, catalogue] = [await temporaryFolder(), new PricedCatalogue()];
  const gateway = await startTestGateway({ dataDir, catalogue });
  await grant(gateway, "8");
  const client = await gateway.connect();
  const [sessionId, free] = [await client.createSession("priced"), await client.createSession("echo")];
  await client.join(sessionId);
  await client.join(free);
  expect((await client.runTurn(sessionId, "first")).type).toBe("turn_complete");
  expect((await client.runTurn(sessionId, "second")).type).toBe("turn_complete");
  expect(await client.refusal({ type: "run_turn", sessionId, text: "third" })).toBe("INSUFFICIENT_CREDITS");
  expect((await client.runTurn(free, "free")).type).toBe("turn_complete");
  await gateway.close();
  const { sum, booked } = await ledgerOf(dataDir);
  expect(sum).toBe("4");
  expect(booked.map(({ kind }) => kind)).toEqual([
    "grant",
    ...["reservation", "spending", "release"],
    ...["reservation", "spending", "release"],
  ]);
});

test("a tenant that was never granted credits runs turns of an agent that has a price", async () => {
  const [dataDir, catalogue] = [await temporaryFolder(), new PricedCatalogue()];
  const gateway = await startTestGateway({ dataDir, catalogue });
  const client = await gateway.connect();
  const sessionId = await client.createSession("priced");
  await client.join(sessionId);
  expect((await client.runTurn(sessionId, "hello")).type).toBe("turn_complete");
  await gateway.close();
  expect(await ledgerOf(dataDir)).toEqual({ sum: "0", booked: [] });
});

/** An agent that makes requests to a model, each of which uses 1,500 tokens, until it is cancelled or has made 20. */
class RequestingCatalogue extends AgentCatalogue {
  requests = 0;

  constructor() {
    super({ priced: { runtime: "demo", script: "echo", pricing: { reserve: "5", outputTokens: "1" } } });
  }

  override driven(agentType: string): DrivenAgent {
    const start: DrivenAgent["runtime"]["start"] = async () => {
      let isCancelled = false;
      const exited = Promise.withResolvers<null>();
      const exit = async () => exited.resolve(null);
      return {
        prompt: async (_input, output) => {
          isCancelled = false;
          for (let request = 1; request <= 20 && !isCancelled; request++) {
            this.requests++;
            output.text(".");
            await setTimeout(5);
            output.emit({ type: "usage.updated", inputTokens: 0, outputTokens: request * 1500 });
            await output.ready();
          }
          return isCancelled ? { kind: "cancelled" } : { kind: "complete", stopReason: "end_turn" };
        },
        cancel: () => {
          isCancelled = true;
        },
        steer: () => true,
        close: exit,
        kill: exit,
        exited: exited.promise,
      };
    };
    return { ...super.driven(agentType), runtime: { start } };
  }
}

test("50 turns at once against a balance for 3 spend no more than the balance and one request", async () => {
  const [dataDir, catalogue] = [await temporaryFolder(), new RequestingCatalogue()];
  const gateway = await startTestGateway({ dataDir, catalogue });
  await grant(gateway, "15");
  const clients = await Promise.all(Array.from({ length: 50 }, () => gateway.connect()));
  const sessions = await Promise.all(clients.map((client) => client.createSession("priced")));
  for (const [index, client] of clients.entries()) await client.join(sessions[index] as string);
  const started = await Promise.all(
    clients.map(async (client, index) => {
      const answer = await client.ask({ type: "run_turn", sessionId: sessions[index], text: "work" });
      return answer.type === "error" ? answer.code : client.next("turn_error");
    }),
  );
  const ended = started.filter((answer) => answer !== "INSUFFICIENT_CREDITS");
  expect(ended).toHaveLength(3);
  for (const error of ended) {
    expect(error).toMatchObject({ code: "INSUFFICIENT_CREDITS", message: "The tenant's balance does not cover the turn." });
  }
  await gateway.close();
  const { sum, booked } = await ledgerOf(dataDir);
  expect(Number(sum)).toBeGreaterThanOrEqual(-1.5);
  const spent = booked.flatMap(({ kind, amount }) => (kind === "spending" ? [-Number(amount)] : []));
  expect(spent).toHaveLength(3);
  expect(spent.reduce((total, amount) => total + amount, Number(sum))).toBe(15);
});

test("a session that is deleted gives back what was set aside for turns that wait in it", async () => {
  const dataDir = await temporaryFolder();
  const catalogue = new AgentCatalogue({ priced: { runtime: "demo", script: "coding-agent", pricing: { reserve: "5", turn: "2" } } });
  const gateway = await startTestGateway({ dataDir, catalogue });
  await grant(gateway, "100");
  const client = await gateway.connect();
  const sessionId = await client.createSession("priced");
  await client.join(sessionId);
  for (const text of ["runs", "waits", "waits", "waits"]) {
    await client.request({ type: "run_turn", sessionId, text, whenBusy: "queue" }, "ack");
  }
  await client.next("permission_requested");
  await client.request({ type: "delete_session", sessionId }, "session_deleted");
  await gateway.close();
  // The turn that ran was stopped by a person, and costs what a turn costs.
  expect((await ledgerOf(dataDir)).sum).toBe("98");
});

test("a fork of a session whose turn is running leaves the credits of the turn alone", async () => {
  const catalogue = new AgentCatalogue({ priced: { runtime: "demo", script: "coding-agent", pricing: { reserve: "5", turn: "2" } } });
  const gateway = await useGateway({ catalogue });
  const credits = async () => (await gateway.request("GET", "/api/v1/billing/balance")).json();
  await grant(gateway, "10");
  const client = await gateway.connect();
  const sessionId = await client.createSession("priced");
  await client.join(sessionId);
  await client.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  await client.next("permission_requested");
  expect((await gateway.request("POST", `/api/v1/sessions/${sessionId}/fork`, { body: {} })).status).toBe(201);
  expect(await credits()).toMatchObject({ available: "5", reserved: "5" });
  await client.request({ type: "stop_turn", sessionId }, "ack");
  expect(await client.next("turn_stopped")).toMatchObject({ usage: { credits: "2" } });
  expect(await credits()).toMatchObject({ available: "8", reserved: "0" });
  const usage = await (await gateway.request("GET", "/api/v1/billing/usage")).json();
  expect(usage).toMatchObject({ items: [{ turns: 1, credits: "2" }] });
});

test("what was set aside for a turn that a kill kept from being recorded is given back at the next start", async () => {
  const [dataDir, catalogue] = [await temporaryFolder(), new PricedCatalogue()];
  const first = await startTestGateway({ dataDir, catalogue });
  await grant(first, "10");
  const sessionId = await (await first.connect()).createSession("priced");
  await first.close();
  await withStorage(dataDir, async (storage) => {
    const sql = "INSERT INTO credit_ledger (kind, amount, session_id, turn_id, created_at) VALUES ('reservation', -5000000, ?, ?, 1)";
    await storage.transact({ kind: "registry", tenantId: TENANT }, [{ sql, params: [sessionId, "00000000-0000-4000-8000-000000000001"] }]);
    expect(await balance(storage, TENANT)).toBe("5");
  });
  const second = await startTestGateway({ dataDir, catalogue });
  await second.connect();
  await second.close();
  expect((await ledgerOf(dataDir)).sum).toBe("10");
});
