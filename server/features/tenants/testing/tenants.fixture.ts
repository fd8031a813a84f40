import type { Fixture } from "../../../test/endpoints/fixture.ts";

export default {
  requests: {
    "Tenants.purge": async (tenant) => {
      const { id: tenantId, name } = await tenant.call("Tenants.create");
      return { path: { tenantId }, body: { name } };
    },
  },
} satisfies Fixture;
