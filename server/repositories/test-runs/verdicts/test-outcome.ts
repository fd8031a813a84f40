/* Finds the result of one test file, by the names of its tests, or else by comparing the suite with and without it. Pure. */
import type { FindingRun } from "../../../../generated/gateway/types.ts";
import { excerpt, shortened } from "../../../core/util/text.ts";
import {
  type FailedTest,
  failedTests,
  filesIn,
  hasName,
  isAssertion,
  isSameStem,
  lacksSnapshot,
  originOf,
  outputLines,
  QUOTED,
} from "./failed-tests.ts";
import { codeLines, subtract } from "./file-change.ts";
import { plainLines } from "./plain-output.ts";
import { type MissingReference, messageOf, referencesIn, THROWN } from "./run-failures.ts";
import { unwrapsCode } from "./rust-results.ts";
import { COUNTS, total } from "./test-counts.ts";
import { testOutline } from "./test-outline.ts";
import { testPathMatcher } from "./test-paths.ts";

/** A run of the test command that has exited by itself. */
export interface SuiteRun {
  readonly hasPassed: boolean;
  readonly output: string;
}

export interface AddedTest {
  readonly path: string;
  readonly source: string;
  /** Absent for the default patterns. */
  readonly testPaths?: readonly string[] | undefined;
  /** Whether the command of `withTest` has selected this file. The settings of a runner can still add others. */
  readonly isAlone?: boolean;
  readonly withTest: SuiteRun;
  readonly withoutTest: SuiteRun;
}

export interface AddedTestResult extends FindingRun {
  /** Set if the test seems to have a mistake that its writer can correct. */
  readonly isBroken?: true;
  /** Set if the runner reports the failure under the name or the file of the test. */
  readonly isNamed?: true;
  /** Set if the suite passes, but its output does not show that it has run the file. */
  readonly isUncounted?: true;
}

/** Length of the output that is kept, in characters. */
export const OUTPUT_LENGTH = 6000;
const CONTEXT_LINES = 3;
const MAX_NAME_LENGTH = 100;

/** Reports of a file that cannot be parsed, compiled, imported or set up. */
const NOT_LOADED =
  /ERROR (?:collecting|at setup)|Failed to import test module|Test suite failed to run|Failed Suites \d|Exception during run|Uncaught exception in|\[(?:build|setup) failed\]|could not compile|COMPILATION ERROR|\berror TS\d|\d: (?:\S+: )?[Ss]yntax error|error occurred while loading/;
/** Node.js reports a file that has crashed as one failed test. */
const CRASHED = /^(?:error: )?'test failed'$/;
const SYNTAX_ERROR = /^(?:Syntax|Indentation)Error\b/;
const ASSERTION = /AssertionError|ERR_ASSERTION/;
/** Missing variables, fixtures, commands and files. */
const UNDEFINED =
  /\b([\w$]+)'? is not defined|fixture '(\w+)' not found|: ([\w./-]+): (?:command )?not found|[Nn]o such file or directory[^']*'([^']+)'|undefined (?:local variable or )?method [`'](\w+)|uninitialized constant (\w+)|open (\S+): no such file/;
const OMISSION = /^\[\d+ characters of output omitted\]$/;
/** Languages whose stack traces `originOf` reads. */
const TRACED = /\.(?:[cm]?[jt]sx?|py|go|rs)$/;
const SLIP = "The test fails with an error that is no assertion, and that its output does not trace to the reviewed code.";
const NO_SNAPSHOT = "The test compares with a snapshot that is not stored, so it fails for any code. It has to state the expected value.";
const NO_RESULT = "The suite also fails without this test, and shows no separate result for it.";

export function judgeAddedTest(test: AddedTest): AddedTestResult {
  const { source, withTest, withoutTest, isAlone } = test;
  const whole = plainLines(withTest.output);
  const [lines, ofSuite] = [whole.map(messageOf), outputLines(withoutTest.output).map(messageOf)];
  const earlier = isAlone ? [] : ofSuite;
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
    if (isAlone && lines.some((line) => /no tests to run|^running 0 tests/.test(line))) return inconclusive("The file runs no test.");
    const isCounted = hasMore(COUNTS.passed) && total(lines, COUNTS.passed) !== total(ofSuite, COUNTS.passed);
    return passed.outcome === "passed" && !isCounted ? { ...passed, isUncounted: true } : passed;
  }

  const added = subtract(lines, earlier, withoutNumbers);
  const has = (pattern: RegExp) => added.some((line) => pattern.test(line));
  const isLoaded = !has(NOT_LOADED) && (!has(CRASHED) || has(ASSERTION)) && (!has(SYNTAX_ERROR) || hasMore(COUNTS.failed));
  if (!isLoaded) return { ...(lackOf(added, source) ?? broken("The test does not load.")), output };

  const names = testOutline(source).tests.map(({ name }) => name);
  const { own = [], other = [], unknown = [] } = failuresByOwner(test, names);
  // The error of a crashed file, and the messages of a verbose run of Go, precede the report.
  const isApart = (line: string) => CRASHED.test(line) || (isAlone && line.startsWith("--- FAIL"));
  const reports = new Set(own.map((failure) => (failure.lines.some(isApart) ? added : failure.lines)));
  const results = [...reports].map((report) => judgeReport(test, report));
  const result = results.find(({ outcome }) => outcome === "failed") ?? results[0];
  if (result !== undefined) return { ...result, isNamed: true, output };
  if (isAlone || other.length + unknown.length > 0) {
    if (!isAlone && unknown.length === 0 && hasMore(COUNTS.passed) && !has(OMISSION) && !has(/^Vitest caught/)) return passed;
    return inconclusive(withoutTest.hasPassed ? "The test command fails, but names no test of this file as failed." : NO_RESULT);
  }

  // The runner is unknown, so only its counts and the added lines remain.
  const lack = lacksSnapshot(added) ? broken(NO_SNAPSHOT) : lackOf(added, source);
  if (lack !== undefined) return { ...lack, output };
  if (hasMore(COUNTS.failed) || (withoutTest.hasPassed && total(earlier, COUNTS.passed) === 0)) {
    const isMentioned = added.some((line) => !/^(?:[✔✓]|ok )/.test(line) && [test.path, ...names].some((name) => line.includes(name)));
    if (names.length > 0 && !isMentioned) return inconclusive("The test command fails, but does not name this test.");
    return { ...(has(THROWN) || has(/^FAILED .* - /) ? judgeReport(test, added) : { outcome: "failed" }), output };
  }
  if (withoutTest.hasPassed) return inconclusive("The test command fails, but no test does. A linter or compiler may reject the file.");
  // A runner that stops at the first failure has the same number of failures, whichever test has it.
  return hasMore(COUNTS.passed) && !has(THROWN) && !has(/^(?:FAIL|not ok|[✖✘×●])/) ? passed : inconclusive(NO_RESULT);
}

/** @param names of the tests that the file declares */
function failuresByOwner({ path, testPaths, isAlone, withTest, withoutTest }: AddedTest, names: readonly string[]) {
  const isTest = testPathMatcher(testPaths);
  const earlier = new Set(failedTests(withoutTest.output).map(({ name }) => name));
  return Object.groupBy(failedTests(withTest.output), ({ name, lines }: FailedTest) => {
    const files = filesIn(lines).filter((file) => file === path || isTest(file));
    if (files.includes(path)) return "own";
    const isElsewhere = files.length > 0 && !files.some((file) => isSameStem(file, path));
    const isDeclared = names.some((declared) => hasName(name, declared));
    if (!isElsewhere && (isDeclared || (isAlone && name === ""))) return earlier.has(name) ? "unknown" : "own";
    return earlier.has(name) || (isElsewhere && !isDeclared) ? "other" : "unknown";
  });
}

/** Decides whether the report of a failed test shows a fault of the code. */
function judgeReport(
  { path, source, testPaths, withTest, withoutTest }: AddedTest,
  report: readonly string[],
): Omit<AddedTestResult, "output"> {
  const [origin, lines] = [originOf(report), report.map(messageOf)];
  const isCode = (file: string) => !`/${path}`.endsWith(`/${file}`) && !testPathMatcher(testPaths)(file);
  const isFromCode = origin !== undefined && isCode(origin);
  if (lacksSnapshot(report)) return broken(NO_SNAPSHOT);
  // The code is not at fault for a missing file that the test has passed to it.
  const lack = lackOf(isFromCode ? lines.filter((line) => /no such file/i.test(line)) : lines, source);
  if (lack !== undefined) return lack;
  // A test in Python may catch its own error, and turn it into a failure.
  const caught = originOf(report.slice(0, lines.findIndex((line) => line.startsWith("During handling of the above")) + 1));
  if (isAssertion(report, source) && (caught === undefined || isCode(caught))) return { outcome: "failed" };
  const isMissingFile = lines.some((line) => /no such file/i.test(line));
  if (path.endsWith(".rs") && !isMissingFile && unwrapsCode(report, source, withTest.output)) return { outcome: "failed" };
  const errors = lines.filter((line) => THROWN.test(line)).map(withoutNumbers);
  const known = new Set(withoutTest.hasPassed ? [] : outputLines(withoutTest.output).map(messageOf).map(withoutNumbers));
  if (errors.length > 0 && errors.every((line) => known.has(line))) {
    return { outcome: "inconclusive", message: "The suite also fails without this test, with the same error." };
  }
  return isFromCode || !TRACED.test(path) ? { outcome: "failed" } : broken(SLIP);
}

function broken(message: string): Omit<AddedTestResult, "output"> {
  return { outcome: "inconclusive", message, isBroken: true };
}

function lackOf(lines: readonly string[], source: string): Omit<AddedTestResult, "output"> | undefined {
  const name = missingName(lines, source);
  if (name === undefined) return undefined;
  return { ...broken(`The test uses "${shortened(name, MAX_NAME_LENGTH)}", which does not exist.`), outcome: "incompatible" };
}

/** Times, positions and counts differ between runs. */
function withoutNumbers(line: string): string {
  return line.replace(/\d[\d.]*/g, "0");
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
