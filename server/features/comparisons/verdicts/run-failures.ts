/* Reads the output of test runners and compilers. Pure. */
import { stripVTControlCharacters } from "node:util";
import { MAX_LINE_LENGTH } from "./file-change.ts";

export interface MissingReference {
  /** A module is a file or a package. */
  readonly kind: "name" | "module";
  readonly text: string;
}

const MISSING_NAME: readonly RegExp[] = [
  /(?:does not provide an export named|Named export|has no exported member(?: named)?) '([^']+)'/,
  /TypeError.*?([\w$]+)\)? is not a (?:function|constructor)/,
  /cannot import name '(\w+)'/,
  /AttributeError: (?!'(?:NoneType|str|int|float|bool|list|dict|tuple)').*(?:has no|does not have the) attribute '(\w+)'/,
  /_test\.go:[\d:]+ undefined: (?:\w+\.)?(\w+)/,
];
const MISSING_MODULE: readonly RegExp[] = [/(?:Cannot find (?:module|package)|No module named|Failed to resolve import) ['"]([^'"]+)/];
const FAILURE = /^(?:E +)?[\w.]*(?:Error|Exception)(?: \[\w+\])?(?::|$)|^E +assert|^--- FAIL|^expect\(/;

/** Returns the references that a run could not resolve, or none if it also failed for another reason. */
export function missingReferences(output: string): MissingReference[] {
  const references: MissingReference[] = [];
  for (const whole of output.split("\n")) {
    const line = stripVTControlCharacters(whole.slice(0, MAX_LINE_LENGTH)).trim();
    const name = MISSING_NAME.map((pattern) => pattern.exec(line)?.[1]).find(Boolean);
    const text = name ?? MISSING_MODULE.map((pattern) => pattern.exec(line)?.[1]).find(Boolean);
    if (text !== undefined) references.push({ kind: name === undefined ? "module" : "name", text });
    else if (FAILURE.test(line)) return [];
  }
  return references;
}
