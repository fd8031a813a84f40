import { type Fixture, uniqueName } from "../../../test/endpoints/fixture.ts";
import type { TestTenant } from "../../../test/endpoints/test-tenant.ts";

async function ofSession(tenant: TestTenant) {
  const { id: sessionId } = await tenant.call("Sessions.create", { body: { agentType: "scripted" } });
  const path = { sessionId, name: uniqueName() };
  await tenant.call("SessionMcpServers.write", { path });
  return { path };
}

export default { requests: { SessionMcpServers: ofSession } } satisfies Fixture;
