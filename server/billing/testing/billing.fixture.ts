import type { Fixture } from "../../test/endpoints/fixture.ts";

export default {
  config: { creditGrants: "tenant" },
  requests: {
    "Billing.ledger": async (tenant) => {
      await tenant.call("Billing.grant");
      return {};
    },
  },
} satisfies Fixture;
