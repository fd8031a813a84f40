/* Decides by its form and its place what an entry of a test file is. Pure. */
import { countEach, isLiteral, memoized, wordsOf } from "./entry-likeness.ts";
import type { Entry } from "./text-entries.ts";

/**
 * - `case`: a row of a table, a line of data, or a call that declares a test. Only a similar entry replaces it.
 * - `value`: a short element of a list. Any other element replaces it.
 * - `check`: an assertion, or a repeated call with data. Any code in its place replaces it.
 * - `part`: an argument, a field, a variable or another statement. It may go, but the cases inside of it may not.
 * - `helper`: a function that is not a test. It may go with all that it contains.
 * - `preamble`: an import or documentation. It may change in any way.
 */
export type Role = "case" | "value" | "check" | "part" | "helper" | "preamble";

interface RoleContext {
  /** Whether the entry is in a file of data rather than code. */
  readonly isData: boolean;
  /** Number of occurrences of each word in the old versions of the changed files. */
  readonly uses: ReadonlyMap<string, number>;
}

const PREAMBLE = /^(?:import|from|extern|use|using|package|require(?:_relative)? "|(?:const|let|var) [{[])(?!\w)|^(?:pub )?mod \w+$|^""$/;
const FUNCTION =
  /^(?:\w+ ){0,3}(?:def|fn|fun|func|function|class|struct|interface|void) (?:\( )?(\w+)|^(?!if|for|while|switch)(\w+) \( \{$/;
const ASSIGNMENT = /^(?:var|let|const|type) | :?= /;
/** A call of a function or macro, as opposed to a method. */
const PLAIN_CALL = /^\w+ (?:! )?\($/;
const CONTROL_FLOW = /^(?:if|else|for|while|with|try|return|defer)\b/;
const ATTRIBUTE = /^(?:@ |# \[|\[$)/;
const ATTRIBUTE_WITH_CASES = /case|data|example|row|param|source/i;
const ASSERTION = /^(?:assert|expect|require|check|verify|should|must|fail|fatal|errorf?$)/i;
/** The end of a call whose arguments form a list, such as `Stream.of(`. */
const LIST_CALL = /(?:of|list|values|each|^|[=:] |\bin )\s?\($/i;
const SKIP = /\. (?:skip|xfail|todo)\b|^(?:- )?"?(?:skip|xfail|todo|disabled|ignored?)"? [:=] (?:true|"[^"])/i;

/** Returns the start of an entry without its children. */
export const headOf = memoized(({ head }: Entry) => head.slice(0, 16).join(" "));

const isCommaList = memoized((siblings: readonly Entry[]) => siblings.filter((each) => each.endsWithComma).length * 2 >= siblings.length);
const heads = memoized((siblings: readonly Entry[]) => countEach(siblings.map(headOf)));

function isRepeated(entry: Entry): boolean {
  return (heads(entry.siblings).get(headOf(entry)) ?? 0) > 1;
}

/** Whether an entry is in a list, as opposed to a block. */
export function isElement({ within, siblings }: Entry): boolean {
  return within === "(" || within === "[" || (within === "{" && isCommaList(siblings));
}

/** Whether an entry or one of its fields has a mark that keeps it from running. */
export function isSkipped(entry: Entry): boolean {
  return [entry, ...entry.children].some((each) => SKIP.test(headOf(each)));
}

export function roleOf(entry: Entry, context: RoleContext): Role {
  if (entry.within === '"') return "case";
  if (isElement(entry)) return elementRole(entry, context);
  if (entry.values.length === 0) return "part";
  return context.isData ? "case" : statementRole(entry, context);
}

function elementRole(entry: Entry, context: RoleContext): Role {
  const { parent, within, siblings, children, head } = entry;
  if (parent === undefined) return "part";
  const [isScalar, isField] = [children.length === 0, head[1] === ":" || head[1] === "="];
  const isInRow = isElement(parent) && !parent.head.includes(":") && roleOf(parent, context) === "case";
  if (isInRow && (isScalar || isField || !isRepeated(entry))) return "part";
  if (within === "(" && !LIST_CALL.test(headOf(parent))) return !isScalar && siblings.length > 2 && isRepeated(entry) ? "case" : "part";
  // An index, the content of an attribute, or parentheses around an expression.
  if (siblings.length === 1 && !entry.endsWithComma && (within === "(" || parent.head.at(-1) !== "[" || /[\w#] \[$/.test(headOf(parent))))
    return "part";
  // A single word is an argument rather than a table.
  if (siblings.length === 1 && isScalar && !/[ ,]/.test(head[0] ?? "")) return "part";
  // An arm of a `match`.
  if (within === "{" && head.includes("=>") && parent.head.includes("match")) return "part";
  // An option, as opposed to a row with a name.
  if (within === "{" && isScalar && !isLiteral(head[0] ?? "") && (isField || parent.head[0] === "{")) return "part";
  return isScalar && wordsOf(entry).size < 3 ? "value" : "case";
}

function statementRole(entry: Entry, { uses }: RoleContext): Role {
  const [{ parent, children, values }, head] = [entry, headOf(entry)];
  if (PREAMBLE.test(head)) return "preamble";
  if (ATTRIBUTE.test(head)) return values.length > 1 && ATTRIBUTE_WITH_CASES.test(values.slice(0, 3).join()) ? "case" : "part";
  const name = FUNCTION.exec(head)?.slice(1).find(Boolean);
  // A runner finds a function by its name, if nothing calls it.
  if (name !== undefined && !(children[0]?.within === "(" && hasTitle(entry) && entry.head[0] === name))
    return uses.get(name) === 1 && /test|check|spec|should|case/i.test(name) ? "case" : "helper";
  if (ASSIGNMENT.test(head) || CONTROL_FLOW.test(head)) return "part";
  if (parent === undefined) return "case";
  const hasBlock = [entry, ...children].some((each) => /\{$| =>| do\b/.test(headOf(each)));
  if (hasTitle(entry) && (hasBlock || (isRepeated(entry) && PLAIN_CALL.test(head)))) return "case";
  const isAssertion = entry.head.some((token) => ASSERTION.test(token));
  return isAssertion || (isRepeated(entry) && values.some(isLiteral)) ? "check" : "part";
}

/** Whether a call begins with a string, possibly after the context of the test. Standard assertions have none. */
function hasTitle(entry: Entry): boolean {
  if (/^(?:\w+ \. )?(?:assert|expect|require)/i.test(headOf(entry))) return false;
  return entry.values.slice(1, 4).some((value) => value.startsWith('"'));
}
