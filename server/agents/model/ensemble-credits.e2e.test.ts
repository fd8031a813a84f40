import { expect, test } from "vitest";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { AgentCatalogue } from "../catalogue.ts";
import { startEndpoint } from "./testing/start-endpoint.ts";

test("a model gets no further request when the credits do not cover it, and the turn costs what it has used", async () => {
  const endpoint = await startEndpoint("openai", (_, index) => ({
    steps: [{ text: "Once more. " }, { call: `call-${index}`, name: "look", input: "{}" }],
    usage: { input: 1000, cached: 1000, output: 2000 },
  }));
  const pricing = { reserve: "5", inputTokens: "9", cachedInputTokens: "0", models: { m: { outputTokens: "1" } } };
  const catalogue = new AgentCatalogue({ assistant: { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m", pricing } });
  const gateway = await useGateway({ catalogue });
  await gateway.request("POST", "/api/v1/billing/grants", { body: { amount: "5" } });
  const client = await gateway.connect();
  const sessionId = await client.createSession("assistant", { name: "Named" });
  await client.join(sessionId);
  expect(await client.runTurn(sessionId, "Look around")).toMatchObject({
    type: "turn_error",
    code: "INSUFFICIENT_CREDITS",
    message: "The tenant's balance does not cover the turn.",
    usage: { outputTokens: 4000, credits: "4" },
  });
  expect(endpoint.requests).toHaveLength(2);
  const balance = await (await gateway.request("GET", "/api/v1/billing/balance")).json();
  expect(balance).toMatchObject({ available: "1", reserved: "0" });
});

test("many turns at once spend no more than the balance and one request, even if the catalogue reserves too little", async () => {
  const usage = { input: 2000, cached: 0, output: 1240 };
  const endpoint = await startEndpoint("openai", () => ({ steps: [{ text: "Done." }], usage }));
  const pricing = { reserve: "0.1", inputTokens: "0.31", outputTokens: "0.5" };
  const entry = { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m", outputTokens: 1240, pricing } as const;
  const gateway = await useGateway({ catalogue: new AgentCatalogue({ assistant: entry }) });
  await gateway.request("POST", "/api/v1/billing/grants", { body: { amount: "3" } });
  const client = await gateway.connect();
  const sessions = await Promise.all(Array.from({ length: 12 }, () => client.createSession("assistant", { name: "Named" })));
  for (const sessionId of sessions) await client.join(sessionId);
  const ends = await Promise.all(
    sessions.map(async (sessionId) => {
      const reply = await client.ask({ type: "run_turn", sessionId, text: "word ".repeat(1500) });
      return reply.type === "ack" ? client.turnEnd(reply.turnId ?? "") : reply;
    }),
  );
  const completed = ends.filter(({ type }) => type === "turn_complete");
  expect(completed.length).toBeGreaterThan(0);
  expect(endpoint.requests).toHaveLength(completed.length);
  for (const end of ends) if (!completed.includes(end)) expect(end).toMatchObject({ code: "INSUFFICIENT_CREDITS" });
  const { available } = await (await gateway.request("GET", "/api/v1/billing/balance")).json();
  expect(Number(available)).toBeCloseTo(3 - completed.length * 1.24);
  expect(Number(available)).toBeGreaterThanOrEqual(-1.24);
  // What is left is enough for a turn alone.
  if (Number(available) >= 1.24) expect(await client.runTurn(sessions[0] ?? "", "word")).toMatchObject({ type: "turn_complete" });
});

test("requests that an overloaded endpoint rejects neither cost credits nor leave any reserved", async () => {
  const endpoint = await startEndpoint("openai", (_, index) => ({ status: 529, headers: index === 0 ? {} : { "retry-after": "3600" } }));
  // The balance covers one request.
  const pricing = { reserve: "0.1", outputTokens: "1" };
  const entry = { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m", outputTokens: 1000, pricing } as const;
  const gateway = await useGateway({ catalogue: new AgentCatalogue({ assistant: entry }) });
  await gateway.request("POST", "/api/v1/billing/grants", { body: { amount: "1" } });
  const client = await gateway.connect();
  const sessionId = await client.createSession("assistant", { name: "Named" });
  await client.join(sessionId);
  expect(await client.runTurn(sessionId, "Go")).toMatchObject({ code: "AGENT_UNAVAILABLE" });
  expect(endpoint.requests).toHaveLength(2);
  expect(await (await gateway.request("GET", "/api/v1/billing/balance")).json()).toMatchObject({ available: "1", reserved: "0" });
});

test("a request is not sent if the balance does not cover writing its input to the cache", async () => {
  const endpoint = await startEndpoint("openai", () => ({ steps: [{ text: "Done." }] }));
  const pricing = { reserve: "1", inputTokens: "0.001", cacheWriteTokens: "1000" };
  const catalogue = new AgentCatalogue({ assistant: { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m", pricing } });
  const gateway = await useGateway({ catalogue });
  await gateway.request("POST", "/api/v1/billing/grants", { body: { amount: "5" } });
  const client = await gateway.connect();
  const sessionId = await client.createSession("assistant", { name: "Named" });
  await client.join(sessionId);
  expect(await client.runTurn(sessionId, "Hello")).toMatchObject({ code: "INSUFFICIENT_CREDITS" });
  expect(endpoint.requests).toEqual([]);
});
