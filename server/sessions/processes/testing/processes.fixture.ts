import type { Fixture, FixtureTenant } from "../../../test/endpoints/fixture.ts";

/** An agent that runs commands, so that its sessions get terminals without a sandbox. */
async function withSession(tenant: FixtureTenant) {
  const { id } = await tenant.call("Sessions.create", { body: { agentType: "scripted" } });
  return { path: { sessionId: id } };
}

async function withProcess(tenant: FixtureTenant) {
  const { path } = await withSession(tenant);
  const { id } = await tenant.call("SessionProcesses.create", { path, body: { command: "cat" } });
  return { path: { ...path, processId: id } };
}

export default {
  requests: {
    "SessionProcesses.list": withSession,
    "SessionProcesses.create": withSession,
    "SessionProcesses.delete": withProcess,
  },
} satisfies Fixture;
