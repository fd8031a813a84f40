import type { Fixture } from "../../../test/endpoints/fixture.ts";

export default { requests: { Turns: () => ({ body: { agentType: "echo" } }) } } satisfies Fixture;
