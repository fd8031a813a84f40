import { expect, test } from "vitest";
import { testAgentEntry } from "../../agents/acp/testing/start-test-agent.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { callStep, modelSession } from "../../agents/model/testing/model-session.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { COUNT, run } from "./testing/run-turn.ts";

test("a built-in agent, a model and an ACP agent return validated JSON; the last two get the instructions", async () => {
  const instructions = "Count in whole numbers.";
  const { gateway, answers, requests } = await modelSession("anthropic");
  const echoed = await run(gateway, { agentType: "echo", text: 'Here: {"count": 3}', outputSchema: COUNT });
  expect(echoed).toMatchObject({ output: { count: 3 }, corrections: 0 });

  answers.push([{ text: '{"count":0}' }, callStep("c", "list_files", {})], [{ text: "Four." }], [{ text: '{"count":4}' }]);
  const modelled = await run(gateway, { agentType: "assistant", name: "Named", text: "Count", instructions, outputSchema: COUNT });
  expect(modelled).toMatchObject({ output: { count: 4 }, corrections: 1 });
  expect(JSON.stringify(requests.at(-1)?.body.system)).toContain(instructions);

  const external = await startTestGateway({ catalogue: new AgentCatalogue({ acp: testAgentEntry() }) });
  const prompted = await run(external, { agentType: "acp", text: "prompt", instructions, outputSchema: { type: "array" } });
  expect(JSON.stringify(prompted.output)).toContain(instructions);
});
