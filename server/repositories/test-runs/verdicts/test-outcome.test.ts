import { expect, test } from "vitest";
import { judgeAddedTest, OUTPUT_LENGTH } from "./test-outcome.ts";
import RECORDED from "./testing/added-tests.json" with { type: "json" };

const OUTCOMES: Record<string, string> = {
  fails: "failed",
  passes: "passed",
  "crashes the code": "failed",
  "has a syntax error": "inconclusive",
  "lacks a name": "incompatible",
  "lacks a module": "incompatible",
  "is skipped": "inconclusive",
};
/** Go and AVA then do not count passed tests, and Cargo stops at the first file that fails. */
const HIDDEN_BY_FAILURE = ["go passes", "ava passes", "cargo passes", "cargo fails"];
const PATHS: Record<string, string> = {
  jest: "test/c.test.js",
  mocha: "test/c.test.js",
  pytest: "test_c.py",
  unittest: "test_c.py",
  go: "c_test.go",
  cargo: "tests/c.rs",
};

const passing = (output: string) => ({ hasPassed: true, output });
const failing = (output: string) => ({ hasPassed: false, output });

test.each(RECORDED)(
  "the recorded output of $runner shows the result of a test, if the suite passes: $withoutTest.hasPassed",
  ({ runner, withoutTest, tests }) => {
    for (const [name, added] of Object.entries(tests)) {
      const isHidden = !withoutTest.hasPassed && HIDDEN_BY_FAILURE.includes(`${runner} ${name}`);
      const { outcome, isUncounted = false } = judgeAddedTest({ ...added, path: PATHS[runner] ?? "test/c.test.mjs", withoutTest });
      expect.soft(outcome, name).toBe(isHidden ? "inconclusive" : OUTCOMES[name]);
      expect.soft(isUncounted, name).toBe(runner === "go" && outcome === "passed");
    }
  },
);

test.each([
  ["a linter rejects it", passing("3 tests passed"), failing("✖ 1:1 Missing semicolon\n1 error"), "no test does"],
  ["the command hides failures", passing("3 passed"), passing("1 failed, 3 passed"), "although it reports a failure"],
  [
    "all tests lack the database",
    failing("E ConnectionError: refused\n1 failed"),
    failing("E ConnectionError: refused\nE ConnectionError: refused\n2 failed"),
    "also fails without",
  ],
  [
    "the runner stops at its failure",
    failing("FAILED z.py::old\n1 failed, 1 passed"),
    failing("FAILED c.py::new\n1 failed, 2 passed"),
    "also fails without",
  ],
  ["an unknown runner fails anyway", failing("bad"), failing("worse"), "also fails without"],
  ["a shell cannot parse it", passing(""), failing('sh: 1: tests/a.sh: Syntax error: "then" unexpected'), "does not load"],
])("a test has no result if %s", (_, withoutTest, withTest, reason) => {
  expect(judgeAddedTest({ path: "c.py", source: "", withoutTest, withTest })).toMatchObject({
    outcome: "inconclusive",
    message: expect.stringContaining(reason),
  });
});

test("the first test of a project counts, and so does a syntax error that the tested code throws", () => {
  const withTest = failing("SyntaxError: Unexpected end of JSON input\nat parse (./lib.js:1:1)\n1 failed");
  expect(judgeAddedTest({ path: "c.test.js", source: "", withoutTest: failing("No tests found"), withTest }).outcome).toBe("failed");
});

test("a long output keeps the failure in its middle", () => {
  const others = "ok 1 - old\n".repeat(2000);
  const { output } = judgeAddedTest({
    path: "c.test.js",
    source: "",
    withoutTest: passing(others),
    withTest: failing(`${others}not ok 2 - new\n${others}# fail 1`),
  });
  expect(output).toMatch(/^\[… 1997 lines omitted …\].*not ok 2 - new.*# fail 1$/s);
  expect(output.length).toBeLessThanOrEqual(OUTPUT_LENGTH);
});
