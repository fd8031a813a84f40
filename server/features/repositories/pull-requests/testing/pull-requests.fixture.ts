import { type Fixture, oncePerTest } from "../../../../test/endpoints/fixture.ts";
import { checkout } from "../../../integrations/github/testing/github.fixture.ts";

const committed = oncePerTest(async (tenant) => {
  const { path } = await checkout(tenant);
  const { commit } = await tenant.call("Checkouts.read", { path });
  return { path, body: { commit } };
});

export default {
  requests: {
    SessionPullRequests: committed,
    "SessionPullRequests.read": async (tenant) => {
      const { path, body } = await committed(tenant);
      await tenant.call("SessionPullRequests.propose", { path, body });
      return { path };
    },
  },
} satisfies Fixture;
