import { expect, test } from "vitest";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { reviewRuns } from "../../features/automations/turns/review-run.ts";
import { GitError } from "../../sessions/git/git.ts";
import { expectRechecksAccess, type JobStubs, REQUESTER } from "../../sessions/testing/job-access.ts";
import { askJob, fixJob } from "./review-jobs.ts";
import { askReviewer, forkReviewer } from "./reviewer.ts";
import { Reviews } from "./reviews.ts";
import { automaticJob } from "./unattended.ts";

const STEP = { tenantId: "acme", reviewId: "review", sessionId: "session", step: 1 };
const REVIEW = {
  id: "review",
  step: 1,
  requester: REQUESTER,
  work: {},
  tests: {},
  allowance: {},
  findings: [],
  createdAt: 0,
  updatedAt: 0,
};
const CONTEXT = stub({ tenantId: "acme", job: {}, signal: new AbortController().signal });
const RUN = stub({ owner: { tenantId: "acme", userId: REQUESTER.userId }, correlationId: "review", signal: new AbortController().signal });

// A turn begins with `isAt`.
const store = { read: async () => REVIEW, change: pass, isAt: pass };

test.each<[string, (stubs: JobStubs) => unknown]>([
  ["forks its reviewer", ({ parts, session }) => forkReviewer(stub({ ...parts, store }), stub(session), STEP)],
  ["prompts its reviewer", ({ parts, session }) => askReviewer(stub({ ...parts, store }), stub(session), STEP, AbortSignal.any([]))],
  [
    "sends findings to the author",
    ({ parts, owners, operate }) => {
      fixJob(stub({ ...parts, store, sessions: { owners } }));
      return operate("review.fix", STEP);
    },
  ],
])("a review %s only while its member and their API key have access", async (_step, run) => {
  await expectRechecksAccess(run);
});

test("the next round of an automatic review starts only while its member has access", async () => {
  const others = {
    store: { read: async () => null, hasRunning: async () => false },
    repositories: { read: async () => ({ autoReview: {} }) },
  };
  await expectRechecksAccess(({ parts, owners, operate }) => {
    automaticJob(stub({ ...parts, ...others, sessions: { owners } }), stub({ start: pass }));
    return operate("review.automatic", { ...STEP, userId: REQUESTER.userId, allowance: { rounds: 1 } });
  }, false);
});

test("an automation starts a review only while its creator has access", async () => {
  await expectRechecksAccess(
    ({ parts, owners }) =>
      reviewRuns(stub({ ...parts, sessions: { owners, forker: { whenCloned: pass } } }), stub({}))("session", RUN, "always"),
    false,
  );
});

test("an automation gets no findings of a session that has become private during the review", async () => {
  const runWith = (readers: string[] | null) => {
    const sessions = { owners: { define: () => async () => true }, background: { summary: async () => ({ readers }) } };
    const ended = { read: async () => ({ ...REVIEW, state: "ready" }) };
    return outcomeOf(() => reviewRuns(stub({ store: ended, sessions }), stub({}))("session", RUN, "always"));
  };
  expect([await runWith(["bob"]), await runWith(null)]).toEqual([expect.stringContaining("private"), "passed"]);
});

test("a review whose member has lost access ends with that reason, and its job is not repeated", async () => {
  const review = { ...REVIEW, state: "reviewing" };
  const parts = {
    store: { read: async () => review, isAt: async () => true, change: async (_key: object, edit: (one: object) => void) => edit(review) },
    storage: { onEntries: () => () => undefined },
    sessions: { owners: { define: () => () => Promise.reject(new GatewayError("FORBIDDEN", "Access has ended.")) } },
  };
  await askJob(stub(parts), async () => undefined).run(STEP, CONTEXT);
  expect(review).toMatchObject({ state: "failed", message: "Access has ended.", allowance: { rounds: 0 } });
});

test("an earlier checkpoint is not reviewed in place of files that cannot be read", async () => {
  const sessions = {
    catalogues: { of: async () => ({ check: () => undefined }) },
    sandboxPolicy: { isolationOf: () => ({}) },
    forker: { whenCloned: async () => undefined },
  };
  const reviews = new Reviews(stub({ sessions, diffs: { ofBranch: async () => ({ failure: new GitError("The disk is full.") }) } }));
  const call = stub({ membership: {}, session: { record: { metadata: {} } } });
  await expect(reviews.estimate(call, "echo", true)).rejects.toMatchObject({ code: "INVALID_STATE", message: "The disk is full." });
});
