/* Finds the failed tests in the output of a runner, and the cause of each failure. Pure. */
import { MAX_LINE_LENGTH } from "./file-change.ts";
import { plainLines } from "./plain-output.ts";
import { panicOffset } from "./rust-results.ts";

export interface FailedTest {
  /** Includes the groups of the test, if the runner prints them. Empty for a crash outside of a test. */
  readonly name: string;
  /** The report, without indentation. */
  readonly lines: string[];
}

/** Start of the report of a failed test. Each pattern reads a line together with the following ones. */
const HEADINGS: Readonly<Record<string, RegExp>> = {
  node: /^test at .*\n✖ (.*?)(?: \([\d.]+ms\))?\n/,
  tap: /^not ok \d+ (?!.*# TODO)(?:- )?(.*)/,
  jest: /^● (?!Console\n)(.*)/,
  vitest: /^FAIL {2}(.* > .*)/,
  mocha: /^\d+\) ((?:.+\n)*?.+):\n/,
  pytest: /^_+ ([^_ ].*) _+\n/,
  unittest: /^(?:ERROR|FAIL): (\S+ \(.*?\))/,
  go: /^--- FAIL: (\S+)/,
  cargo: /^---- (\S+) stdout ----/,
};
const HEADING_LINES = 8;
/** Lines after a report: separators, captured logs, and the results of other tests. */
const END = /^(?:={3,}(?: |$)|⎯|-+ Captured |● Console|(?:PASS|FAIL|ok)\s|# Subtest|failures:$|Test Suites:|Ran \d+ test)/;
const GO_PANIC = /^(?:panic|fatal error): /;
/** Lines that quote the name or the source of a test, which can look like anything. */
export const QUOTED = /^(?:[>✔✓✖✘×●▶]|\d+ ?\||(?:not )?ok \d|Subtest:)/;

const ASSERTIONS: readonly RegExp[] = [
  /^(?:E +|# |name: ')?[\w.]*AssertionError\b|^operator: \w/,
  /^(?:Error: )?expect[(.]|^assert[.\w]*\((?:received|function)|^Error: (?:Snapshot .* mismatched|promise resolved|expected )/,
  /^(?:E +|FAILED .* - )(?:assert |AssertionError|Failed: (?!Timeout))/,
  /^assertion .*failed|^note: test did not panic|^called `Result::unwrap_err/,
  // Testing Library and supertest throw plain errors.
  /^(?:\w*Error: |error: ['"`])?(?:Unable to find (?:an? |role=)|Found multiple elements |Found a label with the text)/,
  /^(?:Error: |error: ['"`])?Timed out in waitForElementToBeRemoved|^(?:at |❯ )?Test\._assert(?:Body|Header|Status)/,
  // insta and expect-test
  /^snapshot assertion for .* failed|^error: expect test failed/,
];
/** Reports of a snapshot that is not stored, by tool. Each pattern reads a whole report, without its quoted lines. */
const NEW_SNAPSHOTS: Readonly<Record<string, RegExp>> = {
  jest: /^New snapshot was not written/m,
  // These three report a mismatch, without an expected value.
  vitest: /^Error: Snapshot .* mismatched(?![\s\S]*^(?:- )?Expected\b)/m,
  insta: /^\+new results\n─+┬─+\n(?:(?:\d+ )?│\+.*\n)*─+┴/m,
  "expect-test": /^Expect:\n----\n\n----$/m,
  node: /Cannot read snapshot file|Snapshot '.*' not found in/,
  ava: /^No snapshot available/m,
  syrupy: /Snapshot '.*' does not exist/,
  "inline-snapshot": /your snapshot is missing a value/,
  "pytest-snapshot": /snapshot .* doesn't exist\. \(run pytest/,
  "pytest-regressions": /File not found in data directory, created/,
  "go-snaps": /\d: snapshot not found$/m,
  cupaloy: /\d: snapshot created for test /,
  goldie: /\d: Golden fixture not found/,
};
/** Crashes that an assertion such as `doesNotThrow`, or a `recover`, may only have caught. */
const CRASH = /Cannot (?:read|set|destructure) prop|is not iterable|before initialization|'NoneType' object|runtime error: /;
/** Assertions that have caught an unexpected error, or were called wrongly. */
const CAUGHT = /Got unwanted|error is expected to be|^(?:Error name|Received constructor|Matcher error):|but '(?:Type|Syntax)Error/;
/** Places in a stack trace. Python prints the innermost one last; JavaScript, Go and Rust print it first. */
const PYTHON_FRAME = /^File "(.+\.py)", line \d|^(\S+\.py):\d+:/;
const FRAME = /(?:^|[ (])([^\s()]+\.(?:[cm]?[jt]sx?|vue|svelte)):\d+:\d+\)?(?: \{|,)?$|^(\.\/\S+\.go):\d+(?: |$)|panicked at (\S+\.rs):\d/;
/** Runners of JavaScript print paths relative to a package, so `..` leads to another package of the workspace. */
const OUTSIDE_PROJECT = /^(?:[/~]|\.\.\/(?!.*\.[cm]?[jt]sx?$)|\w+:)|(?:^|\/)(?:node_modules|site-packages|vendor|\.yarn)\//;

export function outputLines(output: string): string[] {
  return plainLines(output).map((line) => line.trim().slice(0, MAX_LINE_LENGTH));
}

export function failedTests(output: string): FailedTest[] {
  const lines = outputLines(output);
  const tests: FailedTest[] = [];
  let open: FailedTest | undefined;
  for (const [index, line] of lines.entries()) {
    const ahead = `${lines.slice(index, index + HEADING_LINES).join("\n")}\n`;
    const [name] = Object.values(HEADINGS).flatMap((heading) => heading.exec(ahead)?.[1] ?? []);
    if (name !== undefined || (open === undefined && GO_PANIC.test(line))) {
      // Consecutive headings share a report: a test of Go and its subtest, or tests of Vitest with the same error.
      const isShared = line.startsWith("FAIL  ") ? lines[index - 1]?.startsWith("FAIL  ") : /^--- FAIL: \S+\//.test(line);
      open = { name: name ?? "", lines: isShared && open ? open.lines : [] };
      tests.push(open);
    } else if (END.test(line)) open = undefined;
    open?.lines.push(line);
  }
  return tests.filter(({ lines }) => !lines.includes("failureType: 'subtestsFailed'"));
}

/** Whether the name that a runner reports, with its groups and parameters, contains the name of a declared test. */
export function hasName(reported: string, declared: string): boolean {
  const wordsOf = (name: string) => ` ${name.replace(/[\s.:/[\]]+/g, " ")} `;
  return wordsOf(reported).includes(wordsOf(declared));
}

/** Whether two paths can mean one file. A runner may print the path of a compiled file, or one that is relative to a package. */
export function isSameStem(one: string, other: string): boolean {
  const stemOf = (file: string) => file.slice(file.lastIndexOf("/") + 1, file.lastIndexOf("."));
  return stemOf(one) === stemOf(other);
}

/** Returns the files of the project that a report names. */
export function filesIn(lines: readonly string[]): string[] {
  const words = lines.flatMap((line) => (QUOTED.test(line) ? [] : line.split(/[\s"'():]+/)));
  return projectFiles(words.filter((word) => /\.(?:[cm]?[jt]sx?|py|go|rs|rb|java|sh)$/.test(word)));
}

/** Returns the file of the project in which an error was thrown, or which has called the library that threw it. */
export function originOf(lines: readonly string[]): string | undefined {
  // Node.js prints a caught error after the trace of the assertion.
  const caught = lines.findIndex((line) => /^actual: \w*Error\b/.test(line));
  const trace = lines.slice(caught + 1).filter((line) => !QUOTED.test(line) && !line.startsWith("test at "));
  const frames = (pattern: RegExp) => projectFiles(trace.flatMap((line) => pattern.exec(line)?.slice(1).find(Boolean) ?? []));
  return frames(PYTHON_FRAME).at(-1) ?? frames(FRAME)[0];
}

/** Whether a test has failed because its snapshot is not stored yet. With `CI` set, most tools write none. */
export function lacksSnapshot(lines: readonly string[]): boolean {
  const report = lines.filter((line) => !QUOTED.test(line)).join("\n");
  return Object.values(NEW_SNAPSHOTS).some((pattern) => pattern.test(report));
}

/** Whether a report is that of a failed assertion. @param source of the test file */
export function isAssertion(lines: readonly string[], source: string): boolean {
  if (lines.some((line) => GO_PANIC.test(line) || ((CRASH.test(line) || CAUGHT.test(line)) && !QUOTED.test(line)))) return false;
  return lines.some((line) => {
    if (line.startsWith("--- FAIL") || ASSERTIONS.some((pattern) => pattern.test(line))) return true;
    // Rust prints only the message of an assertion that has one.
    const offset = panicOffset(line, source);
    return offset !== undefined && /^(?:assert\w*!|panic!|expect_err)/.test(source.slice(offset));
  });
}

function projectFiles(paths: readonly string[]): string[] {
  return paths.filter((path) => !OUTSIDE_PROJECT.test(path)).map((path) => path.replace(/^\.\//, ""));
}
