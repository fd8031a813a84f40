import { expect, test } from "vitest";
import { failureLines } from "./failure-lines.ts";
import { feedbackPrompt } from "./feedback-prompt.ts";

const NOISE = "Error: printed by a test that passes\n".repeat(200);
const COVERAGE = " cart.js |   91.3 |    80 |   100 |   91.3 | 12-14\nsrc/cart.py     40      3    92%\n".repeat(200);
const CLEANUP = "Uploading artifacts\n".repeat(200);

test.each([
  ["Jest", "  ● adds the tax\n\n    expect(received).toBe(expected)\n\n    Expected: 119\n    Received: 100"],
  ["Vitest", " FAIL  cart.test.js > adds the tax\nTypeError: 119 is not a function"],
  ["node:test", "✖ failing tests:\n\ntest at cart.mjs:1:156\n✖ adds the tax (6.59174ms)\n  100 !== 119"],
  ["TAP", "not ok 101 - adds the tax\n  ---\n  error: |-\n    100 !== 119"],
  ["pytest", ">       assert total == expected\nE       assert 100 == 119"],
  ["go test", `    cart_test.go:3: got 100, want 119\n${"=== RUN   TestTax/a\n".repeat(100)}--- FAIL: TestTax (0.00s)`],
  ["Cargo", "thread 'tax' (24083) panicked at src/lib.rs:1:18:\nassertion `left == right` failed\n  left: 100\n right: 119"],
  ["Maven", "tax(CartTest)  Time elapsed: 0.065 sec  <<< FAILURE!\norg.junit.ComparisonFailure: expected:<119> but was:<100>"],
  ["tsc", "cart.ts(1,7): error TS2322: Type '100' is not assignable to type '119'."],
])("a failure of %s is found among other errors, and before coverage and cleanup", (_tool, failure) => {
  for (const end of [`##[error]Exit 1\n${CLEANUP}`, `${CLEANUP}ERROR: Job failed: Exit 1`]) {
    const text = failureLines(`${NOISE}${failure}\n${NOISE}${COVERAGE}${end}`);
    expect(text).toMatch(/119.*\[…\].*Exit 1$/s);
    expect(text).not.toMatch(/91\.3|92%/);
  }
});

test("the last error of an unknown tool is found", () => {
  expect(failureLines(`${NOISE}fatal: no such table\n${CLEANUP}ERROR: Job failed`)).toContain("no such table");
});

test("the first of many long failures fit, without any part of a key", () => {
  const key = `-----BEGIN PRIVATE KEY-----\n${"hidden\n".repeat(30)}-----END PRIVATE KEY-----`;
  const text = failureLines(`${key}\nnot ok 1 first\n${`not ok 2 ${"x".repeat(5000)}\n`.repeat(90)}`);
  expect([text.includes("first"), text.includes("hidden"), text.length < 6100]).toEqual([true, false, true]);
});

test("the jobs of a matrix that fail in the same way are quoted once, and all count as sent", () => {
  const checks = ["got 100 (3 ms)", "got 101 (3 ms)", "got 100 (1.2s)"].map((log, index) => ({
    id: `${index}`,
    name: `job ${index}`,
    status: "new" as const,
    log,
  }));
  const { text, ids } = feedbackPrompt(1, { threads: [], checks });
  expect(text.match(/(?:job|got) \d+/g)).toEqual(["job 0", "job 2", "got 100", "job 1", "got 101"]);
  expect(ids.toSorted()).toEqual(["0", "1", "2"]);
});
