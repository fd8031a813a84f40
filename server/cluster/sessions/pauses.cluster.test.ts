import { expect, test } from "vitest";
import type { Agent } from "../../../generated/gateway/types.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

const HOUR_MS = 3_600_000;

test("another gateway learns of a usage limit, takes over the paused session, and continues it at the reset", async () => {
  const agents = new ScriptedAgents();
  const cluster = await startTestCluster();
  let aheadMs = 0;
  const options = { catalogue: agents.catalogue, config: { drainDelay: 0 }, now: () => Date.now() + aheadMs };
  const [old, other] = await Promise.all([cluster.start(options), cluster.start(options)]);
  const limits = async () => ((await (await other.request("GET", "/api/v1/agents/scripted")).json()) as Agent).limits;
  expect(await limits()).toBeUndefined();
  const client = await old.connect();
  const sessionId = await client.createSession("scripted");
  await client.join(sessionId);
  await client.request({ type: "run_turn", sessionId, text: "Go" }, "ack");
  const turn = await agents.next();
  const resetsAt = new Date(Date.now() + HOUR_MS).toISOString();
  agents.context?.limitsChanged?.([{ name: "5-hour limit", resetsAt }]);
  turn.end({ kind: "failed", code: "AGENT_FAILED", message: "Limit.", pause: { reason: "usageLimit", resetsAt }, limitsSignIn: true });
  await client.next("turn_error");
  await expect.poll(limits).toHaveLength(1);

  old.app.drain.begin();
  await old.app.drain.done;
  expect(agents.started).toBe(1);
  aheadMs = HOUR_MS;
  const continued = await agents.next();
  expect(continued.input.text).toMatch(/^Continue/);
  continued.complete();
});
