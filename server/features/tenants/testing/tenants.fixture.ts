import { type Fixture, uniqueName } from "../../../test/endpoints/fixture.ts";

export default {
  requests: {
    "Flags.write": () => ({ body: { flags: [{ name: uniqueName(), percentage: 1 }] } }),
    "Tenants.resume": async (tenant) => {
      const path = { tenantId: (await tenant.call("Tenants.create")).id };
      await tenant.call("Tenants.suspend", { path });
      return { path };
    },
    "Tenants.purge": async (tenant) => {
      const { id: tenantId, name } = await tenant.call("Tenants.create", { body: { name: "Acme Ltd." } });
      return { path: { tenantId }, body: { name } };
    },
  },
} satisfies Fixture;
