import type { Fixture } from "../../test/endpoints/fixture.ts";

export default {
  hasGlobalIds: true,
  requests: { "Agents.check": () => ({ path: { agentType: "echo" } }) },
} satisfies Fixture;
