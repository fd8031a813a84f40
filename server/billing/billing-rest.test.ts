import { expect, test } from "vitest";
import { AgentCatalogue } from "../agents/catalogue.ts";
import type { DrivenAgent } from "../agents/driven-agent.ts";
import { useGateway } from "../test/fixtures/shared-gateway.ts";
import type { TestGateway } from "../test/fixtures/test-gateway.ts";

const TOKENS = { inputTokens: 1000, outputTokens: 100 };

/** An agent that uses two models, of which one has its own price. */
class TwoModels extends AgentCatalogue {
  constructor() {
    const pricing = { reserve: "50", turn: "1", inputTokens: "1", models: { large: { inputTokens: "10", cachedInputTokens: "1" } } };
    super({ priced: { runtime: "demo", script: "echo", pricing } });
  }

  override driven(agentType: string): DrivenAgent {
    const exited = Promise.withResolvers<null>();
    const exit = async () => exited.resolve(null);
    const start: DrivenAgent["runtime"]["start"] = async () => ({
      prompt: async (_input, output) => {
        const models = [
          { model: "large-2", ...TOKENS, cachedInputTokens: 500 },
          { model: "small", ...TOKENS, cacheWriteTokens: 300 },
        ];
        output.emit({ type: "usage.updated", inputTokens: 2000, outputTokens: 200, models });
        return { kind: "complete", stopReason: "end_turn" };
      },
      cancel: () => undefined,
      steer: () => true,
      close: exit,
      kill: exit,
      exited: exited.promise,
    });
    return { ...super.driven(agentType), runtime: { start } };
  }
}

async function call(gateway: TestGateway, method: string, path: string, body?: object, headers = {}, token = "acme~ada") {
  const response = await gateway.request(method, `/api/v1/billing/${path}`, { token, headers, ...(body && { body }) });
  return {
    status: response.status,
    etag: response.headers.get("etag"),
    body: JSON.parse(await response.text()) as Record<string, unknown>,
  };
}

test("usage is counted by day, session, user, project, agent and model, and stays when the session is deleted", async () => {
  const gateway = await useGateway({ withTokens: true, catalogue: new TwoModels(), config: { creditGrants: "tenant" } });
  const client = await gateway.connect("acme~ada");
  await call(gateway, "POST", "grants", { amount: "100" });
  const sessionId = await client.createSession("priced", { name: "Work" });
  await client.join(sessionId);
  // 1 for the turn, 5.5 for the large model, 1 for the small one.
  const usage = {
    credits: "7.5",
    models: [
      { model: "large-2", credits: "5.5" },
      { model: "small", credits: "1" },
    ],
  };
  expect(await client.runTurn(sessionId, "go")).toMatchObject({ type: "turn_complete", usage });
  const items = async (by: string) => (await call(gateway, "GET", `usage?by=${by}`)).body["items"];
  const all = { turns: 1, inputTokens: 2000, cachedInputTokens: 500, cacheWriteTokens: 300, outputTokens: 200, credits: "7.5" };
  expect(await items("day")).toEqual([{ key: new Date().toISOString().slice(0, 10), ...all }]);
  expect(await items("session")).toEqual([{ key: sessionId, name: "Work", ...all }]);
  expect(await items("user")).toEqual([{ key: "ada", name: "ada@example.com", ...all }]);
  expect(await items("project")).toEqual([{ key: "", ...all }]);
  expect(await items("agent")).toEqual([{ key: "priced", ...all }]);
  expect(await items("model")).toEqual([
    { key: "large-2", turns: 1, ...TOKENS, cachedInputTokens: 500, credits: "6.5" },
    { key: "small", turns: 1, ...TOKENS, cachedInputTokens: 0, cacheWriteTokens: 300, credits: "1" },
  ]);
  expect((await call(gateway, "GET", "usage?by=day&to=2001-01-01")).body).toEqual({ items: [], nextCursor: null });
  const first = await call(gateway, "GET", "usage?by=model&limit=1");
  const second = await call(gateway, "GET", `usage?by=model&limit=1&cursor=${first.body["nextCursor"]}`);
  expect(second.body).toMatchObject({ items: [{ key: "small" }], nextCursor: null });
  await client.request({ type: "delete_session", sessionId }, "session_deleted");
  expect(await items("session")).toEqual([{ key: sessionId, ...all }]);
});

test("a grant counts once for an Idempotency-Key, and tenants whose credits are sold cannot make any", async () => {
  const own = await useGateway({ withTokens: true, config: { creditGrants: "tenant" } });
  const key = { "idempotency-key": "invoice-42" };
  const granted = await call(own, "POST", "grants", { amount: "0.5", note: "=1+1" }, key);
  expect(granted).toMatchObject({ status: 201, body: { amount: "0.5", note: "=1+1" } });
  expect(await call(own, "POST", "grants", { amount: "0.5", note: "=1+1" }, key)).toEqual(granted);
  expect((await call(own, "GET", "balance")).body).toEqual({ available: "0.5", reserved: "0", charged: true, mayGrant: true });
  const csv = await (await own.request("GET", "/api/v1/billing/ledger/export", { token: "acme~ada" })).text();
  expect(csv).toMatch(/^id,createdAt,kind,amount,userId,sessionId,turnId,note\r\n1,[^,]+,grant,0\.5,ada,,,'=1\+1\r\n$/);

  const sold = await useGateway({ withTokens: true });
  expect((await call(sold, "GET", "balance")).body).toMatchObject({ mayGrant: false });
  expect(await call(sold, "POST", "grants", { amount: "5" })).toMatchObject({ status: 403, body: { code: "FORBIDDEN" } });
  expect((await call(sold, "GET", "ledger")).body).toEqual({ items: [], nextCursor: null });
});

test("a budget is replaced in the version that it is based on, and its rules are checked", async () => {
  const gateway = await useGateway({ withTokens: true, catalogue: new TwoModels() });
  const { etag } = await call(gateway, "GET", "budget");
  const budget = { tenant: { day: { soft: "5", hard: "5" } } };
  expect(await call(gateway, "PUT", "budget", budget, { "if-match": etag })).toMatchObject({ status: 200, body: budget });
  expect(await call(gateway, "PUT", "budget", {}, { "if-match": etag })).toMatchObject({ status: 409, body: { code: "VERSION_CONFLICT" } });
  const wrong = await call(gateway, "PUT", "budget", { members: { kim: { month: { soft: "5.000001", hard: "5" } } } });
  expect(wrong).toMatchObject({ status: 400, body: { details: [{ path: "/body/members/kim/month/soft" }] } });
  const many = Object.fromEntries(Array.from({ length: 1001 }, (_, index) => [`u${index}`, {}]));
  expect(await call(gateway, "PUT", "budget", { members: many })).toMatchObject({ status: 400 });
  expect((await call(gateway, "GET", "budget")).body).toEqual(budget);
  const audit = await (await gateway.request("GET", "/api/v1/audit?type=budget.", { token: "acme~ada" })).json();
  expect(audit).toMatchObject({ items: [{ type: "budget.changed", before: {}, after: budget, actor: "user:ada" }] });
});

test("a limit is rejected if it names a removed member, or if no agent has a price", async () => {
  const limits = { day: { hard: "5" } };
  const gateway = await useGateway({ withTokens: true, catalogue: new TwoModels() });
  const owner = await gateway.connect("acme~ada");
  for (const userId of ["bob", "kim"])
    await owner.request({ type: "manage_members", action: "add", userId, role: "member" }, "member_list");
  expect(await call(gateway, "PUT", "budget", { members: { bob: limits } })).toMatchObject({ status: 200 });
  for (const userId of ["bob", "kim"]) await owner.request({ type: "manage_members", action: "remove", userId }, "member_list");
  expect(await call(gateway, "PUT", "budget", { members: { bob: limits, kim: limits } })).toMatchObject({
    status: 404,
    body: { code: "MEMBER_NOT_FOUND", details: [{ path: "/body/members/kim" }] },
  });
  expect(await call(gateway, "PUT", "budget", { tenant: limits, members: { bob: limits } })).toMatchObject({ status: 200 });
  expect(await call(gateway, "PUT", "budget", { tenant: { week: { hard: "5" } } })).toMatchObject({ status: 400 });

  const unpriced = await useGateway({ withTokens: true });
  expect(await call(unpriced, "PUT", "budget", { tenant: limits })).toMatchObject({
    status: 400,
    body: { detail: expect.stringContaining("no agent has a price") },
  });
});

test("a budget names agents without a price and can reject their turns, and a price covers them in open sessions", async () => {
  const catalogue = new AgentCatalogue({ assistant: { runtime: "acp", command: "unused" } });
  const runtime: DrivenAgent["runtime"] = { start: (context) => new TwoModels().driven("priced").runtime.start(context) };
  const driven = catalogue.driven.bind(catalogue);
  Object.assign(catalogue, { driven: (agentType: string) => ({ ...driven(agentType), runtime }), outliving: () => null });
  const gateway = await useGateway({ withTokens: true, catalogue });
  const client = await gateway.connect("acme~ada");
  const sessionId = await client.createSession("assistant", { name: "Work" });
  await client.join(sessionId);
  const write = async (budget: object) => (await call(gateway, "PUT", "budget", budget)).body;
  const tenant = { day: { hard: "3" } };
  const price = { reserve: "1", inputTokens: "1.5" };
  const stored = await write({ tenant, prices: { echo: price } });
  expect(stored["uncoveredAgents"]).toEqual(["assistant"]);
  expect(await client.runTurn(sessionId, "go")).toMatchObject({ type: "turn_complete" });

  await write({ ...stored, rejectUncovered: true });
  const ask = () => client.ask({ type: "run_turn", sessionId, text: "go" });
  expect(await ask()).toMatchObject({ code: "BUDGET_EXCEEDED", message: expect.stringContaining('"assistant", because it has no price') });
  await write({ rejectUncovered: true });
  expect(await client.runTurn(sessionId, "no limit applies")).toMatchObject({ type: "turn_complete" });

  expect(await write({ ...stored, rejectUncovered: true, prices: { assistant: price } })).not.toHaveProperty("uncoveredAgents");
  expect(await client.runTurn(sessionId, "go")).toMatchObject({ usage: { unchargedCredits: "3" } });
  expect(await ask()).toMatchObject({ code: "BUDGET_EXCEEDED", message: expect.stringContaining("3 credits a day") });
  expect(await write({})).toEqual({ prices: { assistant: expect.objectContaining(price) } });
  expect((await call(gateway, "GET", "budget", undefined, {}, "other~kim")).body).toEqual({ uncoveredAgents: ["assistant"] });
});

test("only those who may set budgets give an agent a price, and only they remove it by deleting the agent", async () => {
  const gateway = await useGateway({ withTokens: true });
  const owner = await gateway.connect("acme~ada");
  await owner.request({ type: "manage_members", action: "add", userId: "bob", role: "admin" }, "member_list");
  const model = { api: "openai", url: "https://models.example/v1", model: "m" };
  const pricing = { reserve: "1", outputTokens: "2" };
  const write = async (token: string, body: object) => (await gateway.request("PUT", "/api/v1/agents/gpt", { token, body })).json();
  const budget = async () => (await call(gateway, "GET", "budget")).body;
  expect(await write("acme~bob", { ...model, pricing })).toMatchObject({ code: "FORBIDDEN" });
  expect(await write("acme~ada", { ...model, pricing: { ...pricing, turn: "-1" } })).toMatchObject({ code: "INVALID_MESSAGE" });
  expect(await budget()).toEqual({});
  expect(await write("acme~ada", { ...model, pricing })).toMatchObject({ pricing, models: [{ pricing: { outputTokens: "2" } }] });
  expect(await write("acme~bob", model)).toMatchObject({ pricing });
  expect(await budget()).toMatchObject({ prices: { gpt: pricing } });
  await gateway.request("DELETE", "/api/v1/agents/gpt", { token: "acme~bob" });
  expect(await write("acme~bob", model)).toMatchObject({ pricing });
  await gateway.request("DELETE", "/api/v1/agents/gpt", { token: "acme~ada" });
  await write("acme~bob", model);
  expect(await budget()).toEqual({ uncoveredAgents: ["gpt"] });
});

test("only those who may set budgets add an agent that a hard limit would not cover", async () => {
  const gateway = await useGateway({ withTokens: true });
  const owner = await gateway.connect("acme~ada");
  await owner.request({ type: "manage_members", action: "add", userId: "bob", role: "admin" }, "member_list");
  const add = async (user: string, agentType: string, more = {}) => {
    const body = { api: "openai", url: "https://models.example/v1", model: "m", ...more };
    return (await gateway.request("PUT", `/api/v1/agents/${agentType}`, { token: `acme~${user}`, body })).status;
  };
  const setBudget = async (budget: object) => expect((await call(gateway, "PUT", "budget", budget)).status).toBe(200);
  await add("ada", "priced", { pricing: { reserve: "1", turn: "1" } });
  await setBudget({ tenant: { day: { soft: "5" } } });
  expect(await add("bob", "earlier")).toBe(201);
  const limits = { month: { hard: "5" } };
  for (const budget of [{ tenant: limits }, { eachMember: limits }, { members: { bob: limits } }]) {
    await setBudget(budget);
    expect(await add("bob", "free")).toBe(403);
  }
  await gateway.request("DELETE", "/api/v1/agents/priced", { token: "acme~bob" });
  expect([await add("bob", "priced"), await add("bob", "earlier"), await add("ada", "own")]).toEqual([201, 200, 201]);
  await setBudget({ tenant: limits, rejectUncovered: true });
  expect(await add("bob", "free")).toBe(201);
});
