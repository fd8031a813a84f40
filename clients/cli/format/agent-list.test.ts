import { expect, test } from "vitest";
import type { Agent } from "#sdk";
import { agentList } from "./agent-list.ts";

const agent: Agent = {
  agentType: "echo",
  title: "Echo",
  description: "Repeats the prompt.",
  runtime: "demo",
  kind: "demo",
  isDefault: false,
};
const problem = "The key of its model is missing. Store the credential ANTHROPIC_API_KEY, or set the variable of the gateway.";
const assistant: Agent = {
  ...agent,
  agentType: "assistant",
  isDefault: true,
  model: "claude-sonnet-5-5",
  pricing: { reserve: "5", inputTokens: "0.3", outputTokens: "1.5" },
  description: "Talks to a language model, and works in the files of its workspace.",
  problem,
};

test("the list tells default, model, price and what is missing, in 80 characters", () => {
  expect(agentList([assistant, agent], 80).split("\n")).toEqual([
    "AGENT                MODEL              CREDITS          DESCRIPTION",
    "assistant (default)  claude-sonnet-5-5  0.3 in, 1.5 out  Talks to a language mo…",
    "echo                 -                  free             Repeats the prompt.",
    "",
    `assistant: ${problem}`,
  ]);
});

test("each model of an agent has a line with its own price", () => {
  const models = [
    { model: "claude-sonnet-5-5", title: "Sonnet", pricing: { inputTokens: "3", cacheWriteTokens: "3.75" } },
    { model: "small", title: "Small", pricing: { inputTokens: "1" } },
  ];
  const [, first, second] = agentList([{ ...assistant, models }]).split("\n");
  expect(first).toContain("  3 in, 0 out, 3.75 cache write  ");
  expect(second).toMatch(/^ +small +1 in, 0 out/);
});

test.each([
  [{ reserve: "5", turn: "2" }, "2 a turn"],
  [{ reserve: "5", turn: "2", outputTokens: "1" }, "2 a turn, 0 in, 1 out"],
  [{ reserve: "5", cost: { USD: "100" } }, "by use"],
  [{ reserve: "0", cost: { USD: "100" } }, "by use"],
  [{ reserve: "0", inputTokens: "0" }, "free"],
])("the price %j is shown as %s", (pricing, shown) => {
  expect(agentList([{ ...agent, pricing }])).toContain(`  ${shown}  `);
});

test("each note about sandboxes appears once, with the agents that it concerns", () => {
  const exempt = { state: "exempt", cause: "It starts docker.", remedy: "Start it directly.", exceptions: [] };
  const shared = { state: "active", exceptions: [{ kind: "network", cause: "It shares the network.", remedy: "Set SANDBOX_HOSTS." }] };
  const states = { a: exempt, b: shared, c: exempt, d: { state: "active", exceptions: [] }, e: { state: "off", exceptions: [] } };
  const list = agentList(Object.entries(states).map(([agentType, sandbox]) => ({ ...agent, agentType, sandbox })));
  expect(list.split("\n\n")[1]?.split("\n")).toEqual([
    "d: Sessions run in a sandbox.",
    "e: No sandbox. To turn the sandbox on, start with diminuendo --sandbox, or set SANDBOX=auto.",
    "a, c: No sandbox. It starts docker.",
    "  Start it directly.",
    "b: Sandbox with an exception. It shares the network.",
    "  Set SANDBOX_HOSTS.",
  ]);
});

test("the list names the agents that the key proxy meters, and those that it does not", () => {
  const list = agentList([agent, { ...agent, agentType: "a", meteredByProxy: true }, { ...agent, agentType: "b", meteredByProxy: false }]);
  expect(list.split("\n\n")[1]).toBe("a: Metered by the key proxy.\nb: Not metered by the key proxy. Usage is what the agent reports.");
});
