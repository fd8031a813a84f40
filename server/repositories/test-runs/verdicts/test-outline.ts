/* Finds the tests of a source file by their declarations and indentation, without a parser for each language. Pure. */
import { codeLines, MAX_LINE_LENGTH } from "./file-change.ts";

export interface DeclaredTest {
  readonly name: string;
  readonly isSkipped: boolean;
  /** The normalized lines of the test, without its name. */
  readonly body: readonly string[];
}

export interface TestOutline {
  readonly tests: readonly DeclaredTest[];
  /** The normalized lines outside of tests and imports: helpers, tables and fixtures. */
  readonly rest: readonly string[];
}

interface Block {
  /** Null for a group of tests. */
  readonly name: string | null;
  readonly indent: number;
  readonly body: string[];
  isSkipped: boolean;
  readonly isFocused: boolean;
}

const CALL =
  /^(?:await )?(?:t\.|Deno\.|RSpec\.)?[xf]?(?:it|test|specify|describe|context|suite|Run|TEST_CASE)(?:\.(?:skip|only|todo|fixme|fails|failing|each|for|skipIf|runIf|concurrent|serial|sequential|describe))*(?:\(|`|<| ["'A-Z])/;
/** Declarations that give the function `test` of JavaScript another name. */
const RENAMED_TEST = [
  /\b(?:test|it) as (\w+)/,
  /^import (\w+)(?:, \{[^}]*\})? from ["'](?:node:test|ava|tape)["']/,
  /^(?:const|let|var) (\w+) = require\(["'](?:node:test|ava|tape)["']\)/,
];
const EXTENDED_TEST = /^(?:export )?const (\w+) = (\w+)\.extend\b/;
const GROUP = /^[\w.]*(?:describe|context|suite)\b/;
const CLASS = /^(?:\w+ ){0,3}(?:class|mod) \w/;
const TITLE = /^[^("'`]*\(?\s*(["'`])((?:\\.|(?!\1)[^\\])*)\1/;
const TITLE_AFTER_TABLE = /[)`]\(\s*(["'`])((?:\\.|(?!\1)[^\\])*)\1/;
const NAMED_TEST =
  /^(?:\w+ ){0,2}(?:(?:def|void|public function) (test\w*)|func (?:\([^)]*\) )?((?:Test(?!Main\b)|Fuzz|Example)\w*|test\w+(?=\(\) ?(?:\{|throws|async))))|^TEST(?:_[FP])?\(([^)]+)/;
const FUNCTION = /\b(?:fn|fun|func|function|void|Task) (?:`([^`]+)|(\w+))/;
const ATTRIBUTE = /^(?:@\w|#\[|\[[A-Z]\w*[\](])/;
const TEST_ATTRIBUTE = /@\w*Test\b|\[(?:\w+::)?(?:(?:rs)?test|Fact|Theory|Test\w*)\b/;
const SKIP_ATTRIBUTE = /@[\w.]*(?:skip|xfail|expectedFailure|Disabled|Ignore)|\[[iI]gnore|\(Skip ?=/;
const SKIP_CALL = /^x|^[\w. ]*\.(?:skip|todo|fixme|fails|failing|runIf)|["'`], ?\{[^{}]*\b(?:skip|todo): ?(?! |false)/;
const SKIP_STATEMENT =
  /\b(?:t|ctx|context|this|self|pytest|test)\.(?:[sS]kip(?:f|Now|Test)?|todo|xfail)\(|^raise [\w.]*SkipTest|^(?:skip|pending)(?:$|\(| ["'])|markTestSkipped/;
const SKIP_FILE = /^pytestmark\b.*(?:skip|xfail)|^pytest\.skip\(|^\/\/go:build ignore/;
const IMPORT = /^(?:import\b|from \S+ import |use |using |package |(?:const|let|var) [^=]+= require\()/;

/** Reduces a line to words, strings and operators, without what formatters change. Drops a line that has none. */
function normalized(code: string): string[] {
  const tokens = code.replaceAll("'", '"').match(/"[^"]*"|[\p{L}\p{N}_]+|[^\s,;(){}]/gu);
  return tokens === null ? [] : [tokens.join(" ")];
}

function declaredName(line: string, attributes: string): string | null {
  const match = NAMED_TEST.exec(line) ?? (TEST_ATTRIBUTE.test(attributes) ? FUNCTION.exec(line) : null);
  return match?.slice(1).find(Boolean) ?? null;
}

/** Returns the title of a call, which may follow on a later line. */
function callTitle(lines: readonly string[], index: number): string | null {
  const hasTable = /^[\w. ]*\.(?:each|for|skipIf|runIf)/.test(lines[index] ?? "");
  return (hasTable ? TITLE_AFTER_TABLE : TITLE).exec(lines.slice(index, index + (hasTable ? 60 : 2)).join(""))?.[2] ?? null;
}

/** Returns the names under which a file calls the function `test`. */
function testFunctions(heads: readonly string[]): Set<string> {
  const names = new Set(["test", "it"]);
  for (const head of heads) {
    const [, extended, original = ""] = EXTENDED_TEST.exec(head) ?? [];
    const name = names.has(original) ? extended : RENAMED_TEST.map((pattern) => pattern.exec(head)?.[1]).find(Boolean);
    if (name !== undefined) names.add(name);
  }
  return names;
}

export function testOutline(text: string | null): TestOutline {
  const lines = codeLines(text);
  const heads = lines.map((line) => line.trimStart().slice(0, MAX_LINE_LENGTH));
  const functions = testFunctions(heads);
  const file: Block = { name: null, indent: -1, body: [], isSkipped: false, isFocused: false };
  const blocks: Block[] = [];
  const open: Block[] = [];
  let attributes = "";
  for (const [index, line] of lines.entries()) {
    const head = heads[index] ?? "";
    const indent = line.search(/\S/);
    const continues = /^(?:[)\]{}`]|end$)/.test(head);
    while ((open.at(-1) ?? file).indent >= indent + Number(continues)) open.pop();
    const parent = open.at(-1) ?? file;
    if (ATTRIBUTE.test(head)) attributes = (attributes + head).slice(-MAX_LINE_LENGTH);
    // Within a test, a name such as `t` is its context.
    const call = parent.name === null && !CALL.test(head) ? head.replace(/^\w+/, (word) => (functions.has(word) ? "test" : word)) : head;
    const isCall = CALL.test(call);
    const isGroup = isCall ? GROUP.test(call) : CLASS.test(head);
    const name = isGroup ? null : isCall ? callTitle(heads, index) : declaredName(head, attributes);
    if (isGroup || name !== null) {
      const block: Block = {
        name,
        indent,
        body: name === null ? parent.body : [line.replace(name, "")],
        isSkipped: parent.isSkipped || SKIP_ATTRIBUTE.test(attributes) || (isCall && SKIP_CALL.test(call)) || SKIP_STATEMENT.test(head),
        isFocused: parent.isFocused || (isCall && /^f|^[\w.]*\.only/.test(call)),
      };
      blocks.push(block);
      open.push(block);
      attributes = "";
    } else if (!IMPORT.test(head)) {
      const returnsAtOnce = parent.name !== null && parent.body.length === 1 && /^return;?$/.test(head);
      if (returnsAtOnce || (parent === file ? SKIP_FILE.test(line.slice(0, MAX_LINE_LENGTH)) : SKIP_STATEMENT.test(head)))
        parent.isSkipped = true;
      parent.body.push(line);
    }
  }
  const hasFocus = blocks.some(({ isFocused }) => isFocused);
  return {
    tests: blocks.flatMap(({ name, body, isSkipped, isFocused }) =>
      name === null ? [] : { name, body: body.flatMap(normalized), isSkipped: isSkipped || (hasFocus && !isFocused) },
    ),
    rest: file.body.flatMap(normalized),
  };
}
