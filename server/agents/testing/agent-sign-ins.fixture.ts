import { expect } from "vitest";
import type { Fixture, Prepare } from "../../test/endpoints/fixture.ts";

type Resource = "AgentSignIns" | "PersonalSignIns";

const AGENT = { agentType: "scripted" };

const waiting = (resource: Resource) => async (tenant: Parameters<Prepare>[0]) => {
  const path = { signInId: (await tenant.call(`${resource}.start`, { body: AGENT })).id };
  await expect.poll(async () => (await tenant.call(`${resource}.read`, { path })).needsCode).toBe(true);
  return { path };
};

const signedIn =
  (resource: Resource): Prepare =>
  async (tenant) => {
    const { path } = await waiting(resource)(tenant);
    await tenant.call(`${resource}.sendCode`, { path });
    await expect.poll(async () => (await tenant.call(`${resource}.read`, { path })).status).toBe("complete");
    return { path: AGENT };
  };

export default {
  hasGlobalIds: true,
  requests: {
    "AgentSignIns.start": () => ({ body: AGENT }),
    AgentSignIns: waiting("AgentSignIns"),
    SignedInAgents: signedIn("AgentSignIns"),
    "PersonalSignIns.start": () => ({ body: AGENT }),
    PersonalSignIns: waiting("PersonalSignIns"),
    PersonalSignedInAgents: signedIn("PersonalSignIns"),
  },
} satisfies Fixture;
