import { expect, test } from "vitest";
import { ScriptedAgents } from "../agents/testing/scripted-agents.ts";
import { useGateway } from "../test/fixtures/shared-gateway.ts";

/** Starts a gateway without credits, with a session of an agent at which 1,000 output tokens cost a credit. */
async function startPriced() {
  const agents = new ScriptedAgents();
  agents.catalogue.pricing = () => ({ reserve: "5", outputTokens: "1" });
  const gateway = await useGateway({ catalogue: agents.catalogue });
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted");
  await client.join(sessionId);
  const billing = async (method: string, path: string, body?: object) =>
    (await gateway.request(method, `/api/v1/billing/${path}`, body === undefined ? {} : { body })).json();
  const begin = async (outputTokens: number) => {
    await client.request({ type: "run_turn", sessionId, text: "go" }, "ack");
    const turn = await agents.next();
    turn.output.emit({ type: "usage.updated", inputTokens: 0, outputTokens, models: [{ model: "m", inputTokens: 0, outputTokens }] });
    return { turn, update: await client.next("usage.updated") };
  };
  return { agents, gateway, client, sessionId, billing, begin };
}

test("without a grant, a budget ends a long turn and rejects the next one, and nothing is charged", async () => {
  const { client, sessionId, billing, begin } = await startPriced();
  await billing("PUT", "budget", { tenant: { day: { hard: "10" } } });
  const { update } = await begin(8000);
  expect(update).toMatchObject({ unchargedCredits: "8" });
  expect(update).not.toHaveProperty("creditsSpent");
  const end = await client.next("turn_error");
  expect(end).toMatchObject({ code: "BUDGET_EXCEEDED", usage: { unchargedCredits: "8", models: [{ unchargedCredits: "8" }] } });
  expect(end).not.toHaveProperty("usage.credits");
  expect(await client.refusal({ type: "run_turn", sessionId, text: "more" })).toBe("BUDGET_EXCEEDED");
  expect(await billing("GET", "usage?by=model")).toMatchObject({ items: [{ key: "m", credits: "0", unchargedCredits: "8" }] });
  expect(await billing("GET", "balance")).toMatchObject({ available: "0", reserved: "0", charged: false });
  expect(await billing("GET", "ledger")).toMatchObject({ items: [] });
});

test("the tokens of a failed turn are in every grouping of the usage, and are charged", async () => {
  const { agents, client, billing, begin } = await startPriced();
  await billing("POST", "grants", { amount: "20" });
  await begin(2000);
  agents.crash();
  const end = await client.next("turn_error");
  expect(end).toMatchObject({ usage: { outputTokens: 2000, credits: "2" } });
  for (const by of ["day", "session", "user", "project", "agent", "model"]) {
    expect(await billing("GET", `usage?by=${by}`), by).toMatchObject({ items: [{ turns: 1, outputTokens: 2000, credits: "2" }] });
  }
  expect(await billing("GET", "balance")).toMatchObject({ available: "18", reserved: "0" });
});
