import type { Fixture } from "../../../test/endpoints/fixture.ts";
import type { TestTenant } from "../../../test/endpoints/test-tenant.ts";

async function ofAgent(tenant: TestTenant) {
  const path = { agentType: "scripted", name: "tickets" };
  await tenant.call("AgentMcpServers.write", { path });
  return { path };
}

export default { hasGlobalIds: true, requests: { AgentMcpServers: ofAgent } } satisfies Fixture;
