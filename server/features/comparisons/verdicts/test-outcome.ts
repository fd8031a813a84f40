/* Finds the result of one test file, from a run of the suite with it and one without it. Pure. */
import type { FindingRun } from "../../../../generated/gateway/types.ts";
import { excerpt, shortened, withoutEscapes } from "../../../core/util/text.ts";
import { codeLines, subtract } from "./file-change.ts";
import { type MissingReference, messageOf, referencesIn, THROWN } from "./run-failures.ts";

/** A run of the test command that has exited by itself. */
export interface SuiteRun {
  readonly hasPassed: boolean;
  readonly output: string;
}

export interface AddedTest {
  readonly source: string;
  readonly withTest: SuiteRun;
  readonly withoutTest: SuiteRun;
}

export interface AddedTestResult extends FindingRun {
  /** Set if the suite passes, but its output does not show that it has run the file. */
  readonly isUncounted?: true;
}

/** Length of the output that is kept, in characters. */
export const OUTPUT_LENGTH = 6000;
const CONTEXT_LINES = 3;
const MAX_NAME_LENGTH = 100;

/** Numbers in the summaries of Node.js, TAP, Jest, Vitest, Mocha, AVA, pytest, unittest, Cargo, Maven and RSpec. Go has a line for each. */
const COUNTS = {
  passed: /^(?:ℹ )?pass +(\d+)$|\b(\d+) (?:tests? )?pass(?:ed|ing)\b|^Ran (\d+) tests? in|Tests run: (\d+)|^(\d+) examples?,|^ok {2}\t/g,
  failed: /^(?:ℹ )?fail +(\d+)$|\b(\d+) (?:tests? )?fail(?:ed|ing|ures?)\b|[(,] ?(?:failures=|errors=|Failures: |Errors: )(\d+)|^--- FAIL/g,
  skipped: /^(?:ℹ )?(?:skipped|todo) (\d+)$|\b(\d+) (?:tests? )?(?:skipped|pending|ignored|xfailed)\b|(?:skipped=|Skipped: )(\d+)/g,
};
/** Lines that quote the name or the source of a test, which can look like anything. */
const QUOTED = /^(?:[>✔✓✖✘×●▶]|\d+ ?\||(?:not )?ok \d|Subtest:)/;
/** Reports of a file that cannot be parsed, compiled, imported or set up. */
const NOT_LOADED =
  /ERROR (?:collecting|at setup)|Failed to import test module|Test suite failed to run|Failed Suites \d|Exception during run|Uncaught exception in|\[(?:build|setup) failed\]|could not compile|COMPILATION ERROR|\berror TS\d|\d: (?:\S+: )?[Ss]yntax error|error occurred while loading/;
/** Node.js reports a file that has crashed as one failed test. */
const CRASHED = /^(?:error: )?'test failed'$/;
const SYNTAX_ERROR = /^(?:Syntax|Indentation)Error\b/;
const ASSERTION = /AssertionError|ERR_ASSERTION/;
/** Missing variables, fixtures, commands and files. */
const UNDEFINED =
  /\b([\w$]+)'? is not defined|fixture '(\w+)' not found|: ([\w./-]+): (?:command )?not found|[Nn]o such file or directory[^']*'([^']+)'|undefined (?:local variable or )?method [`'](\w+)|uninitialized constant (\w+)/;

export function judgeAddedTest({ source, withTest, withoutTest }: AddedTest): AddedTestResult {
  const whole = withoutEscapes(withTest.output).split("\n");
  const [lines, earlier] = [whole.map(messageOf), withoutEscapes(withoutTest.output).split("\n").map(messageOf)];
  const known = new Set(earlier.map(withoutNumbers));
  const output = shownOutput(
    whole,
    lines.findIndex((line) => !known.has(withoutNumbers(line))),
  );
  const inconclusive = (message: string): FindingRun => ({ outcome: "inconclusive", message, output });
  const hasMore = (pattern: RegExp) => total(lines, pattern) > total(earlier, pattern);
  const passed = hasMore(COUNTS.skipped) ? inconclusive("The test is skipped.") : ({ outcome: "passed", output } as const);
  if (withTest.hasPassed) {
    if (hasMore(COUNTS.failed)) return inconclusive("The test command succeeds, although it reports a failure.");
    return passed.outcome === "passed" && !hasMore(COUNTS.passed) ? { ...passed, isUncounted: true } : passed;
  }

  const added = subtract(lines, earlier, withoutNumbers);
  const missing = missingName(added, source);
  if (missing !== undefined) {
    return { outcome: "incompatible", message: `The test uses "${shortened(missing, MAX_NAME_LENGTH)}", which does not exist.`, output };
  }
  const has = (pattern: RegExp) => added.some((line) => pattern.test(line));
  if (has(NOT_LOADED) || (has(CRASHED) && !has(ASSERTION)) || (has(SYNTAX_ERROR) && !hasMore(COUNTS.failed))) {
    return inconclusive("The test does not load.");
  }
  if (withoutTest.hasPassed) {
    if (hasMore(COUNTS.failed) || total(earlier, COUNTS.passed) === 0) return { outcome: "failed", output };
    return inconclusive("The test command fails, but no test does. A linter or compiler may reject the file.");
  }
  const errors = added.filter((line) => THROWN.test(line));
  const isKnownError = errors.length > 0 && errors.every((line) => !ASSERTION.test(line) && known.has(withoutNumbers(line)));
  if (hasMore(COUNTS.failed) && !isKnownError) return { outcome: "failed", output };
  // A runner that stops at the first failure has the same number of failures, whichever test has it.
  const isClean = hasMore(COUNTS.passed) && !hasMore(COUNTS.failed) && errors.length === 0 && !has(/^(?:FAIL|not ok|[✖✘×●])/);
  return isClean ? passed : inconclusive("The suite also fails without this test, and shows no separate result for it.");
}

/** Times, positions and counts differ between runs. */
function withoutNumbers(line: string): string {
  return line.replace(/\d[\d.]*/g, "0");
}

function total(lines: readonly string[], pattern: RegExp): number {
  const matches = lines.flatMap((line) => (QUOTED.test(line) ? [] : [...line.matchAll(pattern)]));
  return matches.reduce((sum, match) => sum + Number(match.slice(1).find(Boolean) ?? 1), 0);
}

/** Returns a missing name that the test itself has. One that only the tested code uses is a fault of that code. */
function missingName(lines: readonly string[], source: string): string | undefined {
  const words = new Set(codeLines(source).flatMap((line) => line.match(/[\w$]+/g) ?? []));
  const references = lines.flatMap((line): Pick<MissingReference, "text">[] => {
    const text = UNDEFINED.exec(line)?.slice(1).find(Boolean);
    return QUOTED.test(line) ? [] : [...referencesIn(line), ...(text === undefined ? [] : [{ text }])];
  });
  return references.map(({ text }) => text.slice(text.lastIndexOf("/") + 1)).find((name) => words.has(/[\w$]+/.exec(name)?.[0] ?? ""));
}

/** Shortens a long output to the first line that the test has added, and to its end, where runners list failures. */
function shownOutput(lines: readonly string[], firstAdded: number): string {
  const [whole, omitted] = [lines.join("\n"), firstAdded - CONTEXT_LINES];
  const isWhole = whole.length <= OUTPUT_LENGTH || omitted < 2;
  return excerpt(isWhole ? whole : [`[… ${omitted} lines omitted …]`, ...lines.slice(omitted)].join("\n"), OUTPUT_LENGTH);
}
