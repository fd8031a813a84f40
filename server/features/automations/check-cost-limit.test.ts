import { expect, test } from "vitest";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { testCatalogues } from "../../agents/testing/test-catalogues.ts";
import type { Definition } from "./automation.ts";
import { checkCostLimit } from "./check-cost-limit.ts";

const ECHO = { runtime: "demo", script: "echo" } as const;
const catalogue = new AgentCatalogue({ default: { ...ECHO, default: true }, priced: ECHO, free: { ...ECHO, pricing: { reserve: "0" } } });
const catalogues = testCatalogues(catalogue, { priced: { reserve: "0", cost: { USD: "1" } } });
const CHECKS = { catalogues, defaultAgent: async () => "priced" };

const stepsOf = (...agents: (string | undefined)[]) => agents.map((agentType, at) => ({ type: "agent", name: `s${at}`, agentType }));

/** Returns the agent for which a limit is rejected; null if it is accepted. */
function rejectedFor(fields: object, stored?: object): Promise<string | null> {
  const limited = (some: object) => ({ maxCost: "1", ...some }) as Definition;
  return checkCostLimit(limited(fields), stored === undefined ? null : limited(stored), "acme", CHECKS).then(
    () => null,
    (error: Error) => /the agent "(.+)" has no price/.exec(error.message)?.[1] ?? error.message,
  );
}

test.each([
  [{ agentType: "priced" }, null],
  [{ agentType: "other", maxCost: undefined }, null],
  [{ agentType: "other" }, "other"],
  [{ agentType: "free" }, "free"],
  [{}, "default"],
  [{ projectId: "p" }, null],
  [{ steps: stepsOf("priced", "free") }, null],
  [{ steps: stepsOf("priced", undefined) }, "default"],
  [{ agentType: "priced", steps: stepsOf(undefined, "other") }, "other"],
  [{ steps: [...stepsOf("priced"), { type: "agent", name: "next", continues: "s0" }] }, null],
])("a new limit with %j is rejected for %s", async (fields, agentType) => {
  expect(await rejectedFor(fields)).toBe(agentType);
});

test("a stored limit that cannot hold blocks only changes of the limit and of its agents", async () => {
  const stored = { agentType: "other" };
  expect(await rejectedFor({ ...stored, prompt: "New" }, stored)).toBeNull();
  expect(await rejectedFor({ ...stored, maxCost: "2" }, stored)).toBe("other");
  expect(await rejectedFor({}, stored)).toBe("default");
  expect(await rejectedFor(stored, { agentType: "priced" })).toBe("other");
});
