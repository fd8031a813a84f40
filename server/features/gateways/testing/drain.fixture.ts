import type { Fixture } from "../../../test/endpoints/fixture.ts";

export default { endsGateway: true, requests: { "Gateways.drain": () => ({}) } } satisfies Fixture;
