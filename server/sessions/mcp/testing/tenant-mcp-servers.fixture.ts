import type { Fixture } from "../../../test/endpoints/fixture.ts";

export default {
  requests: { "McpServers.write": (tenant) => ({ body: { command: undefined, url: tenant.gateway.url } }) },
} satisfies Fixture;
