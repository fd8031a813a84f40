import { onTestFinished } from "vitest";
import { type Fixture, type FixtureTenant, oncePerTest } from "../../../test/endpoints/fixture.ts";

const path = { name: "hosted" };

const hostedServer = oncePerTest(async () => {
  const hosted = await (await import("../../../agents/mcp/testing/hosted-server.ts")).HostedServer.start();
  onTestFinished(() => hosted.close());
  return hosted;
});

async function added(tenant: FixtureTenant, name = path.name) {
  await tenant.call("McpServers.write", { path: { name }, body: { command: undefined, url: (await hostedServer(tenant)).url, oauth: {} } });
  return { path: { name } };
}

export default {
  requests: {
    "McpConnections.list": async (tenant) => {
      for (const name of ["hosted", "second", "third"]) await added(tenant, name);
      return { hasItems: true };
    },
    "McpConnections.authorize": (tenant) => added(tenant),
    "McpConnections.complete": async (tenant) => {
      const { url } = await tenant.call("McpConnections.authorize");
      return { path, body: { ...(await (await hostedServer(tenant)).signIn(url)) } };
    },
    "McpConnections.delete": async (tenant) => {
      await tenant.call("McpConnections.complete");
      return { path };
    },
  },
} satisfies Fixture;
