import { readSandbox } from "../../../core/config/sandbox.ts";
import { type Fixture, type FixtureTenant, oncePerTest, uniqueName } from "../../../test/endpoints/fixture.ts";

const newHost = () => `${uniqueName()}.example.com:443`;

const inRepository = oncePerTest(async (tenant) => {
  const source = { repositoryId: (await tenant.call("Repositories.create")).id };
  return { sessionId: (await tenant.call("Sessions.create", { body: { agentType: "echo", source } })).id };
});

async function ofRepository(tenant: FixtureTenant) {
  const request = { path: await inRepository(tenant), body: { host: newHost(), scope: "repository" } };
  return { path: { grantId: (await tenant.call("SessionHostGrants.create", request)).id } };
}

export default {
  config: { sandbox: { ...readSandbox({ SANDBOX: "off" }, false, []), grantableHosts: ["*.example.com"] } },
  requests: { "HostGrants.delete": ofRepository },
} satisfies Fixture;
