import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import type { TestRunRequest, TestRunResult } from "../test-runs/test-run.ts";
import { Suite, testFindings } from "./proof.ts";
import { confirm, presentReview, type StoredReview } from "./stored-review.ts";
import RECORDED from "./testing/findings.json" with { type: "json" };
import WITH_TOOLS from "./testing/findings-with-tools.json" with { type: "json" };

test.each([
  ["fails twice", "passed failed failed", { outcome: "failed" }],
  ["passes twice, and invalid content fails", "passed passed failed passed", { outcome: "passed" }],
  ["fails, then passes", "passed failed passed", { outcome: "inconclusive", message: expect.stringContaining("flaky"), output: "failed" }],
  [
    "passes, then fails",
    "passed passed failed failed",
    { outcome: "inconclusive", message: expect.stringContaining("flaky"), output: "failed" },
  ],
  ["passes with any content", "passed passed passed", { outcome: "inconclusive", message: "The test command does not run this file." }],
  ["hangs", "passed timed_out", { outcome: "inconclusive", message: "timed_out" }],
  ["has no set-up", "error", { outcome: "inconclusive", message: "error" }],
])("a test that %s", async (_, runs, expected) => {
  const statuses = runs.split(" ") as TestRunResult["status"][];
  const suite = new Suite("acme", async () => {
    const status = statuses.shift() ?? "cancelled";
    return { status, output: status, message: status };
  });
  expect(await suite.repeated({ path: "tests/a.sh", source: "true", mode: "100644" })).toMatchObject(expected);
  expect(statuses).toEqual([]);
});

/** Expected results by the first word of the name of a recorded test. */
const RESULTS: Record<string, { outcome: string; isBroken?: true }> = {
  asserts: { outcome: "failed" },
  crashes: { outcome: "failed" },
  passes: { outcome: "passed" },
  slips: { outcome: "inconclusive", isBroken: true },
  has: { outcome: "inconclusive", isBroken: true },
  hides: { outcome: "inconclusive", isBroken: true },
  lacks: { outcome: "incompatible", isBroken: true },
  is: { outcome: "inconclusive" },
};

test.each(RECORDED)("findings get their labels from the recorded output of $runner", async ({ runner, path, passing, failing, tests }) => {
  for (const { name, source, alone, whole } of tests) {
    const judge = (before: object, withTest: (prefersAlone?: boolean) => object) => {
      const suite = new Suite("acme", async (added, prefersAlone) =>
        stub(added?.source === source ? withTest(prefersAlone) : added ? failing : before),
      );
      return suite.repeated({ path, source, mode: "100644" });
    };
    const expected = RESULTS[name.split(" ")[0] ?? ""] ?? { name };
    let runs = 0;
    // A flaky test passes only in its sixth run.
    const nextAlone = () => ({ ...alone.at(++runs === 6 ? -1 : 0), isAlone: true });
    expect.soft(await judge(failing, (prefersAlone) => (prefersAlone ? nextAlone() : (whole ?? failing))), name).toMatchObject(expected);
    if (whole === undefined) continue;
    // Another test begins to fail. Cargo stops there, and Go does not list passed tests.
    const isHidden = runner === "cargo" || (runner === "go" && name === "passes");
    const { outcome } = await judge(passing, () => whole);
    if (name === "passes" || isHidden)
      expect.soft(outcome, `${name} in the suite`).toMatch(isHidden ? /inconclusive/ : /inconclusive|passed/);
    else expect.soft(expected, `${name} in the suite`).toMatchObject({ outcome });
    expect
      .soft(await judge(failing, () => whole), `${name} in a failing suite`)
      .toMatchObject(isHidden ? { outcome: "inconclusive" } : expected);
  }
});

test.each(WITH_TOOLS)("findings that use libraries or workspaces get their labels with $runner", async ({ path, passing, tests }) => {
  for (const { name, source, runs } of tests) {
    for (const run of runs) {
      const suite = new Suite("acme", async (added) => stub(added === undefined ? passing : run));
      const result = await suite.once({ path, source, mode: "100644" }, false);
      expect.soft(result.outcome, name).toBe(RESULTS[name.split(" ")[0] ?? ""]?.outcome ?? name);
    }
  }
});

test.each([
  ["lacks the hooks of another file", "failed", " 1 failing\n1) a:\nAssertionError\nat (test/a.js:1:1)", "3 passing", "passed"],
  ["is ignored by a runner that runs the others", "passed", "2 passing", "2 passing", "inconclusive"],
] as const)("the whole command decides if a file alone %s", async (_, status, output, ofWhole, outcome) => {
  const suite = new Suite("acme", async (added, prefersAlone) =>
    prefersAlone ? { status, output, isAlone: true } : { status: "passed", output: added ? ofWhole : "2 passing" },
  );
  expect(await suite.repeated({ path: "test/a.js", source: "", mode: "100644" })).toMatchObject({ outcome });
});

const TEST = { path: "tests/claim.sh", source: "false", mode: "100644" };

/** Returns a review with one finding, and a function that runs its due tests. That returns each distinct run as `CODE with TESTS`. */
function reviewed(passes: (code: string, added: TestRunRequest["added"]) => boolean) {
  const review: StoredReview = stub({
    ...{
      id: "review",
      state: "testing",
      step: 1,
      due: [1],
      base: "base",
      work: { checkpoint: "work", seq: 1 },
      createdAt: 0,
      updatedAt: 0,
    },
    ...{ tests: { command: "sh test.sh", paths: ["tests/"] }, allowance: { rounds: 0 }, findings: [{ number: 1, test: TEST }] },
  });
  const runDue = async () => {
    const runs = new Set<string>();
    const run = async ({ code, tests, added, testPaths }: TestRunRequest) => {
      const [ofCode = "", ofTests] = [code, tests].map(({ checkpoint, tree }) => tree ?? checkpoint);
      runs.add(`${ofCode} with ${ofTests}`);
      expect(testPaths).toEqual(["tests/"]);
      // Any other content is the check that the command runs the file.
      const hasPassed = (added === undefined || added.source === TEST.source) && passes(ofCode, added);
      return { status: hasPassed ? "passed" : "failed", output: "" };
    };
    const parts = {
      store: { change: async (_key: object, edit: (one: StoredReview) => void) => edit(review) },
      sessions: { records: { find: async () => ({ record: {} }) } },
      runner: async () => ({ run, rulesFor: async () => ({}), release: async () => expect(review.state).toBe("ready") }),
    };
    await testFindings(stub(parts), structuredClone(review), stub({ tenantId: "acme", sessionId: "author" }), AbortSignal.any([]));
    return [...runs];
  };
  return { review, runDue, finding: () => presentReview(review, false).findings[0] };
}

test("a finding is tested on the work and on its base, and each fix with the test files of the work, never with its own", async () => {
  const { review, runDue, finding } = reviewed((code, added) => added === undefined || code === "base" || code === "second fix");
  expect(await runDue()).toEqual(["work with work", "base with base"]);
  expect(finding()).toMatchObject({ proof: "reproduced", test: { onBase: { outcome: "passed" } } });
  for (const [checkpoint, status] of Object.entries({ "first fix": "still_failing", "second fix": "fixed" })) {
    confirm(review, { checkpoint, seq: 2 }, review.findings);
    expect([await runDue(), finding()?.status]).toEqual([[`${checkpoint} with work`], status]);
  }
});
