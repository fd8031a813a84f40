/* Decides how a resolution may arrange what both sides have inserted at the same place. Reads only layout, and parses no language. Pure. */

/** Returns the positions at which an allowed text ends, if it begins at a position of the repaired file. */
export type Matcher = (repaired: string, at: number) => number[];

/** Maximum number of ways in which common first lines, or common last lines, may be shared. */
const MAX_SHARINGS = 6;
/** Lines that belong to the next one, such as decorators. */
const ATTACHED = /^\s*(@|#\[)|\\\s*$/;
/** Lines that belong to the previous one. */
const CONTINUED = /^\s*(\.|(else|elif|except|finally|catch)\b)/;
/** Lines after which the rest of a block does not run. */
const EXIT = /^\s*(return|throw|raise|break|continue|goto|exit|panic|(process|sys|os)\.[eE]xit|t\.Skip\w*|pytest\.skip)\b/;
/** Lines that begin or end a comment, a string, a condition or a section of several lines. */
const ENCLOSING = /\/\*|\*\/|<!--|-->|<<|"""|'''|^[^`]*`([^`]*`[^`]*`)*[^`]*$|^\s*(#\s*(if|endif)|(if|fi|do|done|end)\b|\[)/;
const SECTION = /^\[.*\]\s*$/;
/** A name of which a second definition silently replaces the first. */
const DEFINITION = /^\s*(?:(?:export |async )*(?:def|function|class) (\w+)|("[^"]+"):)/;
/** An assertion or a call, except as an import or an item of a list. Its meaning depends on the lines before it. */
const STATEMENT = /^(?!\s*[-*+] |.*\b(?:import|require)\b|.*,\s*$)(?:\s*assert\b|.*[\w!]\()/;
const ASSIGNMENT = /^\s*(?:(?:export|const|let|var) )*([\w.]+) *(?::[^=]*)?=(?![=>])(.*)/;
const LIST_ITEMS = /^(, ?[\w"'.-]+)+$|^( ?[\w"'.-]+,)+$/;

export function linesOf(text: string): string[] {
  return text.match(/[^\n]*\n|[^\n]+/g) ?? [];
}

export function literal(text: string): Matcher {
  return (repaired, at) => (repaired.startsWith(text, at) ? [at + text.length] : []);
}

export function sequence(matchers: readonly Matcher[]): Matcher {
  return (repaired, at) => matchers.reduce((ends, next) => [...new Set(ends.flatMap((end) => next(repaired, end)))], [at]);
}

export function anyOf(matchers: readonly Matcher[]): Matcher {
  return (repaired, at) => matchers.flatMap((matcher) => matcher(repaired, at));
}

/** Matches two insertions into one line. Neither may end up in a comment of the other. */
export function insertedWords(one: string, other: string): Matcher {
  if (LIST_ITEMS.test(one) && LIST_ITEMS.test(other) && one.endsWith(",") === other.endsWith(",")) {
    const items = (text: string) => text.match(text.startsWith(",") ? /,[^,]+/g : /[^,]+,/g) ?? [];
    return interleaved(items(one), items(other), literal);
  }
  const inOrder = (first: string, second: string) => (/\/\/|#|--/.test(first) ? [] : [literal(first + second)]);
  return anyOf([...inOrder(one, other), ...inOrder(other, one)]);
}

/**
 * Matches two insertions of lines. Each stays in one piece, unless all lines stand alone, as imports do. Blank lines between them are free.
 *
 * @param followsComma whether they continue a list, whose last item may have no comma
 */
export function insertedLines(one: string, other: string, followsComma: boolean): Matcher {
  const needsCommas = followsComma && ![one, other].some((text) => /(^|,)$/.test(text.trimEnd()));
  const [a = [], b = []] = [one, other].map((text) => linesOf(needsCommas ? withComma(text) : text));
  const piece = (text: string, isLast: boolean) => spaced(needsCommas && isLast ? text.replace(/,(?=\s*$)/, "") : text);
  const [filledA, filledB] = [a.filter(isFilled), b.filter(isFilled)];
  const all = [...filledA, ...filledB];
  const differing = filledB.filter((line) => !filledA.includes(line));
  const assigned = (lines: string[]) => new Set(lines.flatMap((line) => ASSIGNMENT.exec(line)?.[1] ?? []));
  if (
    all.every((line) => standsAlone(line) && depthOf(line) === depthOf(all[0] ?? "")) &&
    assigned(filledA).isDisjointFrom(assigned(differing))
  ) {
    return redefines(filledA, differing) ? anyOf([]) : sequence([spaced(""), interleaved(filledA, filledB, piece)]);
  }
  const inOrder = (pieces: string[][]) => {
    const texts = pieces.map((lines) => lines.join("")).filter(isFilled);
    return sequence(texts.map((text, index) => piece(text, index === texts.length - 1)));
  };
  return anyOf(
    sharings(a, b).flatMap(({ start, middles: [x, y], end }) => [
      ...(mayFollow(x, y) ? [inOrder([start, x, y, end])] : []),
      ...(mayFollow(y, x) ? [inOrder([start, y, x, end])] : []),
    ]),
  );
}

/** Lists the ways to write common first and last lines only once. A line that each insertion needs for itself cannot be shared. */
function sharings(a: string[], b: string[]): { start: string[]; middles: [string[], string[]]; end: string[] }[] {
  const counts = (limit: number, isCommon: (index: number) => boolean) => {
    let common = 0;
    while (common < limit && isCommon(common)) common++;
    return [...new Set([0, ...Array.from({ length: MAX_SHARINGS }, (_, less) => Math.max(0, common - less))])];
  };
  const shortest = Math.min(a.length, b.length);
  return counts(shortest, (index) => a[index] === b[index]).flatMap((first) =>
    counts(shortest - first, (index) => a.at(-1 - index) === b.at(-1 - index)).flatMap((last) => {
      const [start, end] = [a.slice(0, first), a.slice(a.length - last)];
      const middles: [string[], string[]] = [a.slice(first, a.length - last), b.slice(first, b.length - last)];
      const [before = "", after = ""] = [start.findLast(isFilled), end.find(isFilled)];
      const isComplete = (lines: string[]) => isBalanced(lines.join("")) && (after === "" || depthOf(after) <= outermost(lines));
      const depth = outermost(middles.flat());
      const isNeededTwice = depth > 0 && [...start, ...end].some((line) => depthOf(line) === depth && STATEMENT.test(line));
      const mayShare = !ATTACHED.test(before) && !CONTINUED.test(after) && !isNeededTwice && middles.every(isComplete);
      return first + last === 0 || mayShare ? [{ start, middles, end }] : [];
    }),
  );
}

/** Whether the second insertion still has its effect behind the first: it is not nested in it, unreachable, or a second definition or value. */
function mayFollow(first: readonly string[], second: readonly string[]): boolean {
  const [last, next] = [first.findLast(isFilled), second.find(isFilled)];
  if (last === undefined || next === undefined) return true;
  // Git begins a new item in its middle if the next item begins in the same way. Each insertion then closes the other's bracket.
  if ([first, second].every((lines) => closesAndOpens(lines.join("")))) return true;
  const isUnreachable = first.some((line) => EXIT.test(line) && depthOf(line) <= depthOf(next));
  return depthOf(next) <= outermost(first) && !isUnreachable && !redefines(first, second) && !overwrites(first, second);
}

/** Whether the second insertion assigns a name whose value from the first nothing has read. */
function overwrites(first: readonly string[], second: readonly string[]): boolean {
  const depth = outermost([...first, ...second]);
  const namesIn = (text: string) => text.match(/\w+(?:\.\w+)*/g)?.flatMap((name) => [name, name.split(".")[0] ?? ""]) ?? [];
  const unused = new Set<string>();
  for (const [index, line] of [...first, ...second].entries()) {
    const [, name, value = line] = (depthOf(line) === depth && ASSIGNMENT.exec(line)) || [];
    for (const read of namesIn(value)) unused.delete(read);
    if (name === undefined || name === "_") continue;
    if (index < first.length) unused.add(name);
    else if (unused.has(name) && !first.includes(line)) return true;
  }
  return false;
}

function redefines(one: readonly string[], other: readonly string[]): boolean {
  const depth = outermost([...one, ...other]);
  const names = (lines: readonly string[]) =>
    new Set(lines.flatMap((line) => (depthOf(line) === depth && DEFINITION.exec(line)?.slice(1).join("")) || []));
  return !names(one).isDisjointFrom(names(other));
}

/** Matches the items of two lists, each in its order. An item of both may appear once. */
function interleaved(a: readonly string[], b: readonly string[], item: (text: string, isLast: boolean) => Matcher): Matcher {
  return (repaired, start) => {
    const states = new Map<string, readonly [inA: number, inB: number, at: number]>([["", [0, 0, start]]]);
    for (const [i, j, at] of states.values()) {
      const take = (text: string | undefined, nextI: number, nextJ: number) => {
        const ends = text === undefined ? [] : item(text, nextI === a.length && nextJ === b.length)(repaired, at);
        for (const end of ends) states.set(`${nextI} ${nextJ} ${end}`, [nextI, nextJ, end]);
      };
      take(a[i], i + 1, j);
      take(b[j], i, j + 1);
      if (a[i] === b[j]) take(a[i], i + 1, j + 1);
    }
    return [...states.values()].flatMap(([i, j, at]) => (i === a.length && j === b.length ? at : []));
  };
}

/** Matches lines with any number of blank lines around them, unless those would end a continued line. */
function spaced(text: string): Matcher {
  if (/\\\r?\n$/.test(text)) return literal(text);
  const lines = linesOf(text);
  return sequence([blankLines, literal(lines.slice(lines.findIndex(isFilled), lines.findLastIndex(isFilled) + 1).join("")), blankLines]);
}

function blankLines(repaired: string, at: number): number[] {
  const [ends, blank] = [[at], /[ \t]*\r?\n/y];
  blank.lastIndex = at;
  while (blank.test(repaired)) ends.push(blank.lastIndex);
  return ends;
}

function withComma(text: string): string {
  const { length } = text.trimEnd();
  return `${text.slice(0, length)},${text.slice(length)}`;
}

function standsAlone(line: string): boolean {
  return isBalanced(line) && ![ATTACHED, CONTINUED, EXIT, ENCLOSING, STATEMENT].some((pattern) => pattern.test(line));
}

function isBalanced(text: string): boolean {
  const { open, lowest } = bracketsOf(text);
  return open === 0 && lowest === 0;
}

function closesAndOpens(text: string): boolean {
  const { open, lowest } = bracketsOf(text);
  return open === 0 && lowest < 0;
}

/** Returns the number of open brackets at the end of a text, and its minimum on the way. */
function bracketsOf(text: string): { open: number; lowest: number } {
  let [open, lowest] = [0, 0];
  for (const [bracket] of text.matchAll(/[()[\]{}]/g)) {
    open += "([{".includes(bracket) ? 1 : -1;
    lowest = Math.min(lowest, open);
  }
  return { open, lowest };
}

function isFilled(line: string): boolean {
  return /[^ \t\r\n]/.test(line);
}

/** Returns the indentation. The heading of a section, as in TOML, encloses lines without one. */
function depthOf(line: string): number {
  return SECTION.test(line) ? -1 : line.search(/[^ \t]|$/);
}

function outermost(lines: readonly string[]): number {
  return lines.filter(isFilled).reduce((depth, line) => Math.min(depth, depthOf(line)), Number.POSITIVE_INFINITY);
}
