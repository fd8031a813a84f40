import type { Fixture } from "../../test/endpoints/fixture.ts";

export default {
  hasGlobalIds: true,
  requests: { "Agents.settings": () => ({ path: { agentType: "echo" } }), "Agents.check": () => ({ path: { agentType: "echo" } }) },
} satisfies Fixture;
