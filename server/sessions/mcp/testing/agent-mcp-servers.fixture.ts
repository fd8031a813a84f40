import type { Fixture, FixtureTenant } from "../../../test/endpoints/fixture.ts";

async function ofAgent(tenant: FixtureTenant) {
  const path = { agentType: "scripted", name: "tickets" };
  await tenant.call("AgentMcpServers.write", { path });
  return { path };
}

export default { hasGlobalIds: true, requests: { AgentMcpServers: ofAgent } } satisfies Fixture;
