/* Reads the output of test runners and compilers. Pure. */
import { MAX_LINE_LENGTH } from "./file-change.ts";
import { plainLines } from "./plain-output.ts";

export interface MissingReference {
  /** A module is a file or a package. */
  readonly kind: "name" | "module";
  readonly text: string;
}

const MISSING_NAME: readonly RegExp[] = [
  // JavaScript
  /(?:does not provide an export named|Named export) '([^']+)'/,
  /(?<![\w$])([\w$]+)\)? is not a (?:function|constructor)/,
  /[pP]roperty [`"]([\w$]+)[`"] (?:does not exist|is not defined)/,
  // TypeScript
  /(?:has no exported member(?: named)?|only specify known properties, (?:and|but)) '([^']+)'/,
  /(?:Property|declares) '([^']+)' (?:does not exist on type|locally)/,
  // Python. An attribute that a built-in value lacks means a wrong result.
  /(?:cannot import name|got an unexpected keyword argument) '(\w+)'/,
  /^AttributeError: (?!'(?:NoneType|str|bytes|int|float|bool|list|dict|set|tuple)').*(?:has no|does not have the) attribute '(\w+)'/,
  // Go
  /^(?:vet: )?\S+_test\.go:\d+:\d+: (?:undefined: (?:\w+\.)?|unknown field |.*has no field or method )(\w+)/,
  // Rust
  /^error\[E\d+\]: (?:cannot find|no |failed to resolve|struct `[^`]+` has no field)[^`]*`(\w+)`/,
  /^error\[E\d+\]: [a-z ]+`(\w+)` is private/,
  // Java
  /^symbol: +\w+ (\w+)/,
];
const MISSING_MODULE: readonly RegExp[] = [
  /(?:Cannot find (?:module|package)|No module named|Failed to resolve import) ['"]([^'"]+)/,
  /(?:Failed to load url|no required module provides package) ([^\s;]+)/,
  /package (\S+) (?:is not in (?:std|GOROOT)|does not exist)/,
];
const RUST_IMPORTS = /^error\[E0432\]/;

/** Prefix that TAP, pytest or Maven add to a message. */
const PREFIX = /^(?:#|E|\[ERROR\]) +/;
/** Quoted source, passed tests, and lines that only announce or repeat a failure. */
const IGNORED =
  /^(?:>|\d+ ?\||[✔✓]|ok \d|Subtest:|(?:FAILED|ERROR) \S+\.py|ImportError: Failed to import test module|error: (?:'(?:test|\d+ subtests?) failed'|could not compile))/;
/** Start of the report of one failure: in Jest, Vitest, pytest, unittest, TAP and javac. */
const HEADING = /^(?:● (?!Console)|FAIL {2}.* [>[] |_+ [^_ ].* _+$|(?:ERROR|FAIL): \S+ \(|error: ['"`|])|cannot find symbol$/;
/** Number of failures in the summary of Node.js, Mocha, AVA and pytest. */
const COUNT = /^(?:ℹ )?fail (\d+)$|^(\d+) (?:failing|tests? failed)$|^(?:=+ )?(\d+) failed\b.* in \d/;
/** Node.js and Mocha list failures after this line. Earlier errors were only logged, unless a whole file crashed. */
const END_OF_LOGS = /^(?:(?:ℹ )?fail \d+|\d+ failing)$/;
/** A failed assertion, a crash, or an error of a compiler. */
const FAILURE =
  /^(?:AssertionError|--- FAIL|panic:|error\[E|\S+\.go:\d+:\d+: (?!too many errors)|Vitest caught \d)|\berror TS\d|:\d+: error: |panicked at/;
/** An assertion that caught another error than it expected. The following lines quote that error. */
const WRONG_ERROR = /^AssertionError.*(?:error is expected to be|did not match the regular|to throw error|error to be instance of)/;
/** A thrown error. Tests that pass may log one, so it counts only if the runner does not give each failure a heading. */
export const THROWN = /^[\w.]*(?:Error|Exception)(?: \[\w+\])?(?::|$)/;

/** Returns the references that a run could not resolve, or none if it also failed for another reason. */
export function missingReferences(output: string): MissingReference[] {
  const references: MissingReference[] = [];
  let heading: { readonly index: number; isExplained: boolean } | null = null;
  let failures = 0;
  let hasThrown = false;
  const hasCrashedFile = output.includes("'test failed'");
  for (const [index, whole] of plainLines(output).entries()) {
    const line = messageOf(whole);
    if (line === "" || IGNORED.test(line)) continue;
    const isHeading = HEADING.test(line) || WRONG_ERROR.test(line);
    if (isHeading) {
      // Vitest lists the tests that have the same error on consecutive lines.
      if (heading?.isExplained === false && heading.index < index - 1) return [];
      heading = { index, isExplained: false };
    }
    const found = referencesIn(line);
    references.push(...found);
    if (found.length > 0 && heading !== null) heading.isExplained = true;
    if (found.length > 0 || isHeading) continue;
    if (FAILURE.test(line)) return [];
    hasThrown = THROWN.test(line) || (hasThrown && (hasCrashedFile || !END_OF_LOGS.test(line)));
    failures += Number(COUNT.exec(line)?.slice(1).find(Boolean) ?? 0);
  }
  const isExplained = heading === null ? !hasThrown : heading.isExplained && !(hasThrown && failures > 0);
  return isExplained && failures <= references.length ? references : [];
}

/** Returns a line of output without indentation and the prefix of its runner. */
export function messageOf(line: string): string {
  return line.trim().slice(0, MAX_LINE_LENGTH).replace(PREFIX, "");
}

export function referencesIn(line: string): MissingReference[] {
  if (RUST_IMPORTS.test(line)) return (line.match(/\b\w+(?=`)/g) ?? []).map((text) => ({ kind: "name", text }));
  const find = (kind: MissingReference["kind"], patterns: readonly RegExp[]): MissingReference[] =>
    patterns.flatMap((pattern) => pattern.exec(line)?.[1] ?? []).map((text) => ({ kind, text }));
  return [...find("name", MISSING_NAME), ...find("module", MISSING_MODULE)];
}
