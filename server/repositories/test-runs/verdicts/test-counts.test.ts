import { expect, test } from "vitest";
import { hasRunTests, passedTests } from "./test-counts.ts";
import RECORDED from "./testing/added-tests.json" with { type: "json" };

test.each(RECORDED)("the recorded output of $runner shows that tests have run", ({ withoutTest }) => {
  expect(hasRunTests(withoutTest.output)).toBe(true);
});

test.each([
  "",
  "✔ test/cart.test.js (41.2ms)\nℹ tests 1\nℹ pass 1\nℹ fail 0",
  "Test Files  1 passed (1)\nTests  2 skipped (2)",
  "packages/a test$ jest\npackages/a test: Test Suites: 1 passed, 1 total\npackages/a test: Tests: 2 todo, 2 total",
  "Ran 2 tests in 0.000s\n\nOK (skipped=2)",
  "ok  \tcart\t0.002s [no tests to run]",
  "=== RUN   TestA\n--- SKIP: TestA (0.00s)\nPASS\nok  \tcart\t0.002s",
  "test result: ok. 0 passed; 0 failed; 3 ignored",
])("%j shows no test", (output) => {
  expect(hasRunTests(output)).toBe(false);
});

test("a verbose run of Go counts tests instead of packages", () => {
  const passes = (name: string) => `=== RUN   ${name}\n--- PASS: ${name} (0.00s)\n`;
  expect(passedTests(`${passes("TestA")}${passes("TestB")}PASS\nok  \tcart\t0.002s`)).toBe(2);
});
