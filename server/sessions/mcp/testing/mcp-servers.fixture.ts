import { type Fixture, type FixtureTenant, uniqueName } from "../../../test/endpoints/fixture.ts";

async function ofSession(tenant: FixtureTenant) {
  const { id: sessionId } = await tenant.call("Sessions.create", { body: { agentType: "scripted" } });
  const path = { sessionId, name: uniqueName() };
  await tenant.call("SessionMcpServers.write", { path });
  return { path };
}

export default { requests: { SessionMcpServers: ofSession } } satisfies Fixture;
