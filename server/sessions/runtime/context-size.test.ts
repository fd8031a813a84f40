import { expect, test } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";

test("the size of the context and the plan are in snapshots after a restart, and no longer after a rewind", async () => {
  const agents = new ScriptedAgents();
  const { catalogue } = agents;
  const context = { used: 1200, size: 200_000 };
  let gateway = await startTestGateway({ catalogue });
  const restart = async () => {
    await gateway.close();
    gateway = await startTestGateway({ catalogue, dataDir: gateway.dataDir });
    return gateway.connect();
  };
  let client = await gateway.connect();
  const sessionId = await client.createSession("scripted");
  await client.join(sessionId);
  const ended = client.runTurn(sessionId, "go");
  const turn = await agents.next();
  turn.output.emit({ type: "usage.updated", inputTokens: 1, outputTokens: 2, context });
  turn.output.emit({ type: "plan.updated", entries: [] });
  turn.complete();
  const { turnId, usage } = await ended;
  expect(usage).toEqual({ inputTokens: 1, outputTokens: 2 });

  client = await restart();
  expect(await client.join(sessionId)).toMatchObject({ context, plan: { turnId, entries: [] } });
  await client.request({ type: "rewind_session", sessionId, turnId }, "ack");
  const afterRewind = await (await gateway.connect()).join(sessionId);
  client = await restart();
  for (const snapshot of [afterRewind, await client.join(sessionId)])
    expect([snapshot.context, snapshot.plan]).toEqual([undefined, undefined]);
});
