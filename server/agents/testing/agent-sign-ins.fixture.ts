import { expect } from "vitest";
import type { Fixture, Prepare } from "../../test/endpoints/fixture.ts";

const START = { body: { agentType: "scripted" } };

const waiting: Prepare = async (tenant) => {
  const path = { signInId: (await tenant.call("AgentSignIns.start", START)).id };
  await expect.poll(async () => (await tenant.call("AgentSignIns.read", { path })).needsCode).toBe(true);
  return { path };
};

export default { hasGlobalIds: true, requests: { "AgentSignIns.start": () => START, AgentSignIns: waiting } } satisfies Fixture;
