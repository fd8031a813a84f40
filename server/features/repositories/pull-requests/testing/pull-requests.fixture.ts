import { type Fixture, onceIfKept, oncePerTest } from "../../../../test/endpoints/fixture.ts";
import { GITHUB_TOKEN } from "../../../../test/fixtures/mock-github.ts";
import { checkout } from "../../../integrations/github/testing/github.fixture.ts";

const committed = oncePerTest(async (tenant) => {
  const { path } = await checkout(tenant);
  const { commit } = await tenant.call("Checkouts.read", { path });
  return { path, body: { commit } };
});

const proposed = onceIfKept(async (tenant) => {
  const { path, body } = await committed(tenant);
  await tenant.call("SessionPullRequests.propose", { path, body });
  // Reading stores what has changed at the server, so that later reads leave the session as it is.
  await tenant.call("SessionPullRequests.read", { path });
  return { path, body };
});

export default {
  requests: {
    SessionPullRequests: committed,
    "SessionPullRequests.read": async (tenant) => ({ path: (await proposed(tenant)).path }),
    "SessionPullRequests.feedback": async (tenant) => ({ path: (await proposed(tenant)).path }),
    "SessionPullRequests.merge": proposed,
    "SessionPullRequests.sendFeedback": async (tenant) => {
      const { path } = await proposed(tenant);
      const { url } = await tenant.call("SessionPullRequests.read", { path });
      // The gateway would delay its own write by a second.
      const comment = { method: "POST", headers: { authorization: `token ${GITHUB_TOKEN}` }, body: JSON.stringify({ body: "Why?" }) };
      await (await fetch(new URL("/api/v3/repos/acme/website/issues/1/comments", url), comment)).text();
      await tenant.call("SessionPullRequests.read", { path });
      const { threads } = await tenant.call("SessionPullRequests.feedback", { path });
      return { path, body: { ids: [threads[0].id] } };
    },
  },
} satisfies Fixture;
