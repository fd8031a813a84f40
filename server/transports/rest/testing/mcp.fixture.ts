import type { Fixture } from "../../../test/endpoints/fixture.ts";

export default { requests: { Mcp: () => ({ body: { id: 1, method: "ping" } }) } } satisfies Fixture;
