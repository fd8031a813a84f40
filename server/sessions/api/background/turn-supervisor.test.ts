import { expect, test } from "vitest";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";

const FAILURE = { kind: "failed", code: "AGENT_FAILED", message: "No." } as const;

/** Starts a call whose turn leaves work in the background, and then another prompt. */
async function start() {
  const agents = new ScriptedAgents();
  const gateway = await startTestGateway({ catalogue: agents.catalogue });
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted");
  await client.join(sessionId);
  const result = gateway.request("POST", "/api/v1/turns", { body: { sessionId, text: "Test" } }).then((response) => response.json());
  agents.leaveWork(await agents.next());
  await client.next("turn_complete");
  const otherEnd = client.runTurn(sessionId, "Other");
  return { agents, result, otherEnd, other: await agents.next() };
}

test("the wait for background work continues after the failure of another prompt", async () => {
  const { agents, result, other, otherEnd } = await start();
  other.end(FAILURE);
  expect(await otherEnd).toMatchObject({ type: "turn_error", background: [{ title: "npm test" }] });
  const resumed = await agents.resumeWork();
  resumed.output.text("The tests pass.");
  resumed.complete();
  expect(await result).toMatchObject({ status: "completed", text: "The tests pass." });
});

test("that wait ends with the work, even if the agent does not continue", async () => {
  const { agents, result, other, otherEnd } = await start();
  other.end(FAILURE);
  await otherEnd;
  agents.context?.backgroundChanged?.([]);
  expect(await result).toMatchObject({ status: "completed", text: "Done." });
});

test.each(["AGENT_FAILED", "TURN_STOPPED"])("work that ends with another prompt is not complete: %s", async (code) => {
  const { agents, result, other, otherEnd } = await start();
  if (code === "AGENT_FAILED") agents.crash();
  else other.end({ kind: "cancelled" });
  expect(await otherEnd).not.toHaveProperty("background");
  expect(await result).toMatchObject({ code });
});
