/* Reads the numbers of tests from the output of a runner. Pure. */
import { outputLines, QUOTED } from "./failed-tests.ts";
import { messageOf } from "./run-failures.ts";

/** Numbers in the summaries of Node.js, TAP, Jest, Vitest, Mocha, AVA, pytest, unittest, Cargo, Maven and RSpec. Go has a line for each. */
export const COUNTS = {
  passed: /^(?:ℹ )?pass +(\d+)$|\b(\d+) (?:tests? )?pass(?:ed|ing)\b|^Ran (\d+) tests? in|Tests run: (\d+)|^(\d+) examples?,|^ok {2}\t/g,
  failed: /^(?:ℹ )?fail +(\d+)$|\b(\d+) (?:tests? )?fail(?:ed|ing|ures?)\b|[(,] ?(?:failures=|errors=|Failures: |Errors: )(\d+)|^--- FAIL/g,
  skipped:
    /^(?:ℹ )?(?:skipped|todo) (\d+)$|\b(\d+) (?:tests? )?(?:skipped|pending|ignored|xfailed)\b|(?:skipped=|Skipped: )(\d+)|^--- SKIP/g,
};
/** Lines that count files or packages, which can pass without a test. */
const WITHOUT_TESTS = /^Test (?:Files|Suites)\b|^Snapshots\b|\[no tests to run\]$/;
/** Node.js counts a file that has run no test as one that has passed. */
const EMPTY_FILE = /^(?:✔|ok \d+ -) \S+\.[cm]?[jt]s(?: \([\d.]+ms\))?$/;
/** The summaries of unittest, Maven and RSpec include the skipped tests in their totals. */
const INCLUDED_SKIPS = /(?:skipped=|Skipped: )(\d+)|^\d+ examples?, .* (\d+) pending/g;

/** Whether the output of a run shows that a test has passed or failed. False for an unknown runner. */
export function hasRunTests(output: string): boolean {
  return countTests(output, [COUNTS.passed, COUNTS.failed]) > 0;
}

/** Returns the number of tests that have passed; for Go without `-v`, that of the packages. 0 for an unknown runner. */
export function passedTests(output: string): number {
  return countTests(output, [COUNTS.passed]);
}

function countTests(output: string, patterns: readonly RegExp[]): number {
  const all = outputLines(output).map(messageOf);
  // Go reports a package as `ok` even if it has skipped all tests. Only a verbose run lists them.
  const isVerbose = all.some((line) => line.startsWith("=== RUN "));
  const lines = all
    .filter((line) => !WITHOUT_TESTS.test(line) && !(isVerbose && line.startsWith("ok  \t")))
    .map((line) => (line.startsWith("--- PASS: ") ? "1 passed" : line));
  const unreal = lines.filter((line) => EMPTY_FILE.test(line)).length + total(lines, INCLUDED_SKIPS);
  return Math.max(0, patterns.reduce((sum, pattern) => sum + total(lines, pattern), 0) - unreal);
}

export function total(lines: readonly string[], pattern: RegExp): number {
  const matches = lines.flatMap((line) => (QUOTED.test(line) ? [] : [...line.matchAll(pattern)]));
  return matches.reduce((sum, match) => sum + Number(match.slice(1).find(Boolean) ?? 1), 0);
}
