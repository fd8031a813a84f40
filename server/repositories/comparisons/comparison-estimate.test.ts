import { expect, test } from "vitest";
import type { ComparisonEstimateRequest } from "../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { testCatalogues } from "../../agents/testing/test-catalogues.ts";
import { memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { openTestSessions } from "../../sessions/testing/test-sessions.ts";
import { checkCredits } from "../jobs/turn-credits.ts";
import { ComparisonEstimator } from "./comparison-estimate.ts";
import { ComparisonsOperations } from "./comparisons-operations.ts";

const ADA = { tenantId: "acme", userId: "ada" };
const attemptsOf = (...agents: string[]) => agents.map((agentType) => ({ agentType }));

/** The session and the project have repositories of their own, each with a test command that names it. */
function prepared() {
  const priced = (reserve: string) => ({ runtime: "demo", script: "echo", pricing: { reserve } }) as const;
  const catalogue = new AgentCatalogue({ dear: priced("5"), cheap: priced("0.000001"), free: { runtime: "demo", script: "echo" } });
  catalogue.add({ uncovered: { runtime: "acp", command: "unused" } });
  const checked: unknown[][] = [];
  const check = async (...terms: unknown[]) => checked.push(terms);
  const sessions = {
    catalogues: testCatalogues(catalogue),
    credits: { checkCover: check, checkUncovered: check },
    records: { findFor: async (_: unknown, id: string) => ({ record: id === "s" ? { source: { repositoryId: "of-session" } } : {} }) },
  };
  const estimator = new ComparisonEstimator(
    stub({
      sessions,
      repositories: { read: async (_: string, id: string) => (id === "missing" ? null : { id, testCommand: `test ${id}` }) },
      settings: { defaultsOf: async () => ({ source: { repositoryId: "of-project" } }) },
    }),
  );
  return { estimator, sessions, checked };
}

test("an estimate has the credits of all attempts and of each, and a test run for each pair of sides", async () => {
  const { estimator } = prepared();
  expect(
    await estimator.estimate(ADA, { repositoryId: "r", attempts: [{ agentType: "dear", name: "A" }, ...attemptsOf("cheap", "free")] }),
  ).toEqual({
    reservedCredits: "5.000001",
    attempts: [
      { agentType: "dear", name: "A", reservedCredits: "5" },
      { agentType: "cheap", reservedCredits: "0.000001" },
      { agentType: "free" },
    ],
    testRuns: 16,
    testCommand: "test r",
  });
  const attempts = attemptsOf("free", "free");
  expect(await estimator.estimate(ADA, { attempts })).toEqual({
    attempts,
    testRuns: 0,
    hint: expect.stringContaining("registered repository"),
  });
});

test.each<[Omit<ComparisonEstimateRequest, "attempts">, string | undefined]>([
  [{ sessionId: "s", projectId: "p" }, "test of-session"],
  [{ sessionId: "s", repositoryId: "of-session" }, "test of-session"],
  [{ sessionId: "empty", projectId: "p" }, undefined],
  [{ repositoryId: "r", projectId: "p" }, "test r"],
  [{ projectId: "p" }, "test of-project"],
])("an estimate for %j counts on the command %s", async (origin, command) => {
  expect((await prepared().estimator.estimate(ADA, { ...origin, attempts: attemptsOf("free") })).testCommand).toBe(command);
});

test.each<[object, string]>([
  [{ sessionId: "s", repositoryId: "r" }, "NOT_FOUND"],
  [{ sessionId: "empty", repositoryId: "r" }, "NOT_FOUND"],
  [{ repositoryId: "missing" }, "NOT_FOUND"],
  [{ attempts: attemptsOf("free", "unknown") }, "AGENT_NOT_FOUND"],
])("an estimate for %j is rejected", async (request, error) => {
  expect(await outcomeOf(() => prepared().estimator.estimate(ADA, { attempts: attemptsOf("free"), ...request }))).toContain(error);
});

test("credits have to cover what the attempts reserve, and free attempts need none", async () => {
  const { sessions, checked } = prepared();
  for (const agents of [["free", "free"], ["cheap"], ["dear", "free", "dear"]])
    await checkCredits(stub(sessions), ADA, "s", attemptsOf(...agents));
  expect(checked).toEqual([
    [{ ...ADA, sessionId: "s" }, 1, "the turn"],
    [{ ...ADA, sessionId: "s" }, 10_000_000, "the 10 credits that 3 attempts reserve"],
  ]);
});

test("the budget is asked about an attempt whose agent it does not cover", async () => {
  const { sessions, checked } = prepared();
  await checkCredits(stub(sessions), ADA, "s", attemptsOf("free", "uncovered"));
  expect(checked).toEqual([[{ ...ADA, sessionId: "s" }, "uncovered"]]);
});

test("feedback needs the credits for one turn of its attempt", async () => {
  const { session, storage } = await openTestSessions();
  const { sessions, checked } = prepared();
  const sessionId = session.record.id;
  const attempts = [
    { sessionId: "other", agentType: "cheap" },
    { sessionId, agentType: "dear" },
  ].map((one) => ({ ...one, fork: "done", step: null }));
  const comparison = { id: "c", sessionId, task: { permissions: "ask" }, progress: { keptSessionId: null, attempts } };
  const operations = new ComparisonsOperations(
    stub({
      storage,
      store: { read: async () => comparison, change: pass },
      sessions: { ...sessions, records: { find: async () => session } },
      files: async () => ({ feedback: async () => "A test fails." }),
    }),
  );
  const feedback = () => operations.feedback(stub({ comparisonId: "c", body: { sessionId } }), stub({ membership: memberWithout() }));
  expect(await outcomeOf(feedback)).toBe("passed");
  expect(checked).toEqual([[{ tenantId: "acme", userId: "bob", sessionId }, 5_000_000, "the turn"]]);
});
