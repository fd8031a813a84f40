import type { Fixture } from "../../../test/endpoints/fixture.ts";

export default { privateGateway: {}, requests: { "Gateways.drain": () => ({}) } } satisfies Fixture;
