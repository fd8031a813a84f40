import { readFile, writeFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { AgentCatalogue } from "../../catalogue.ts";
import { testAgentEntry } from "../testing/start-test-agent.ts";

test("a turn costs what it adds to the agent's total: after a restart, an upgrade, a crash of the agent and a rewind", async () => {
  const dataDir = await temporaryFolder();
  const start = () => startTestGateway({ dataDir, catalogue: new AgentCatalogue({ agent: testAgentEntry(["--resume"]) }) });
  let gateway = await start();
  let client = await gateway.connect();
  const sessionId = await client.createSession("agent");
  await client.join(sessionId);
  const expectCost = async (total: number, amount: string) => {
    const end = await client.runTurn(sessionId, `usage ${JSON.stringify({ used: 10, cost: total })}`);
    expect(end).toMatchObject({ type: "turn_complete", usage: { cost: { amount } } });
    return end.turnId;
  };
  const restart = async (meanwhile?: () => Promise<void>) => {
    await gateway.close();
    await meanwhile?.();
    gateway = await start();
    client = await gateway.connect();
    await client.join(sessionId);
  };
  await expectCost(2, "2");
  await expectCost(5, "3");

  // Older versions have stored no total.
  await restart(async () => {
    const path = new Layout(dataDir).agentMemory(sessionId);
    const { cost: _cost, ...older } = JSON.parse(await readFile(path, "utf8")) as Record<string, unknown>;
    await writeFile(path, JSON.stringify(older));
  });
  await expectCost(6, "1");
  await restart();
  await expectCost(6.5, "0.5");
  await client.runTurn(sessionId, "crash 1");
  const turnId = await expectCost(8, "1.5");

  // The agent gets a new session, which counts from zero.
  await client.ask({ type: "rewind_session", sessionId, turnId });
  await expectCost(9, "9");
});
