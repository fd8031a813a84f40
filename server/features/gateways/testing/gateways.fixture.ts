import type { Fixture } from "../../../test/endpoints/fixture.ts";

export default {
  requests: { "Gateways.listMoves": async (tenant) => ({ path: { gatewayId: (await tenant.call("Gateways.read")).id } }) },
} satisfies Fixture;
