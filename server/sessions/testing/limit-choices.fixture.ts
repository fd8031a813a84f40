import type { Fixture } from "../../test/endpoints/fixture.ts";

export default {
  requests: { LimitChoices: () => ({ path: { agentType: "echo" }, body: { action: "switch", to: "scripted" } }) },
  hasGlobalIds: true,
} satisfies Fixture;
