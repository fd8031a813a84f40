import { type Fixture, type FixtureTenant, onceIfKept, oncePerTest, type Prepare } from "../../../test/endpoints/fixture.ts";
import { checkout, clonedRepository } from "../../hosts/github/testing/github.fixture.ts";
import type { MockPullRequest } from "../../hosts/github/testing/mock-github-pull-request.ts";

async function propose(tenant: FixtureTenant) {
  const { path, body } = await checkout(tenant);
  const { number } = await tenant.call("SessionPullRequests.propose", { path, body });
  return { path, pull: (await clonedRepository(tenant)).pull(number) };
}

const proposed = onceIfKept(propose);

/** Returns a pull request after other people have acted on it. */
async function after(tenant: FixtureTenant, act?: (pull: MockPullRequest) => void, create = proposed) {
  const { path, pull } = await create(tenant);
  act?.(pull);
  // Reading stores what has changed at the server, so that later reads leave the session as it is.
  await tenant.call("SessionPullRequests.read", { path });
  return { path, pull };
}

function prepared(act?: (pull: MockPullRequest) => void, create = proposed): Prepare {
  return async (tenant) => ({ path: (await after(tenant, act, create)).path });
}

function meetRules(pull: MockPullRequest): void {
  pull.repository.checks.pass(pull.commit);
  pull.review("APPROVED");
}

async function commented(tenant: FixtureTenant) {
  const { path } = await after(tenant, (pull) => pull.startThread("README.md", "Why?"));
  const { threads } = await tenant.call("SessionPullRequests.feedback", { path });
  return { path, threadId: threads.at(-1).id };
}

export default {
  requests: {
    SessionPullRequests: oncePerTest(checkout),
    "SessionPullRequests.read": prepared(),
    "SessionPullRequests.feedback": prepared(),
    "SessionPullRequests.requestReview": prepared(),
    "SessionPullRequests.rerunChecks": prepared((pull) =>
      pull.repository.checks.run(pull.commit, [{ name: "test", conclusion: "failure" }]),
    ),
    // These two would merge a pull request that other requests share.
    "SessionPullRequests.cancelAutoMerge": prepared((pull) => pull.enableAutoMerge("squash"), propose),
    "SessionPullRequests.deleteBranch": prepared((pull) => {
      meetRules(pull);
      pull.merge("squash");
    }, propose),
    "SessionPullRequests.merge": async (tenant) => {
      const { path, pull } = await after(tenant, meetRules);
      return { path, body: { commit: pull.commit } };
    },
    "SessionPullRequests.sendFeedback": async (tenant) => {
      const { path, threadId } = await commented(tenant);
      return { path, body: { ids: [threadId] } };
    },
    "SessionPullRequests.reply": async (tenant) => {
      const { path, threadId } = await commented(tenant);
      return { path, body: { threadId, body: "Done." } };
    },
  },
} satisfies Fixture;
