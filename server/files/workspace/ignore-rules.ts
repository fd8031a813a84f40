import { toBytePath } from "../../core/util/byte-path.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";

/** Number of patterns, times the length of the path, that are matched without reading the clock. */
const BATCH_WORK = 2048;

/** Maximum length of a path on Linux, and so of a useful pattern. */
const MAX_PATTERN_LENGTH = 4096;
/** A run of stars, a set in brackets, or a byte that may be escaped. The end of a set is optional, so that nothing backtracks. */
const TOKEN = /\*+|\[([!^]?)(\]?(?:\[:[a-z]+:\]|\\.|[^\]])*)(\]?)|\\?./gs;
const SET_ITEM = /\[:([a-z]+):\]|\\?(.)(?:-\\?(.))?/gs;
const BYTES = String.fromCharCode(...Array(256).keys());
const CLASSES: ReadonlyMap<string, string> = new Map([
  ["alnum", "0-9A-Za-z"],
  ["alpha", "A-Za-z"],
  ["blank", " \t"],
  ["cntrl", "\0-\x1f\x7f"],
  ["digit", "0-9"],
  ["graph", "!-~"],
  ["lower", "a-z"],
  ["print", " -~"],
  ["punct", "!-/:-@[-`{-~"],
  ["space", " \t\n\r"],
  ["upper", "A-Z"],
  ["xdigit", "0-9A-Fa-f"],
]);

/** The patterns of a `.gitignore`. Parsing and matching let other work run, however many there are. */
export class IgnoreRules {
  /** The last one first, because it takes precedence. */
  readonly #patterns: readonly IgnorePattern[];

  private constructor(patterns: readonly IgnorePattern[]) {
    this.#patterns = patterns;
  }

  static async parse(text: string): Promise<IgnoreRules> {
    const patterns: IgnorePattern[] = [];
    for (const [line] of text.replace(/^\ufeff/, "").matchAll(/[^\n]+/g)) {
      await yieldIfBusy();
      const pattern = parsePattern(line.replace(/\r$/, ""));
      if (pattern !== null) patterns.push(pattern);
    }
    return new IgnoreRules(patterns.reverse());
  }

  /** Whether a path is ignored, provided that its folders are not; null if no pattern matches it. */
  async test(path: string, isFolder: boolean): Promise<boolean | null> {
    const names = byteNames(path);
    const batch = Math.ceil(BATCH_WORK / path.length);
    for (let from = 0; from < this.#patterns.length; from += batch) {
      await yieldIfBusy();
      const found = this.#patterns.slice(from, from + batch).find((pattern) => matchesPattern(pattern, names, isFolder));
      if (found !== undefined) return !found.isNegated;
    }
    return null;
  }

  /** Whether a path or one of its folders is ignored. The path of a folder ends with `/`. */
  async ignores(path: string): Promise<boolean> {
    for (let end = path.indexOf("/"); end !== -1; end = path.indexOf("/", end + 1)) {
      if (await this.test(path.slice(0, end), true)) return true;
    }
    return !path.endsWith("/") && (await this.test(path, false)) === true;
  }
}

/*
 * One line of a `.gitignore`. Libraries translate it to a regular expression, which takes exponential time for repeated `**`. Here, a match
 * takes at most the product of the lengths of pattern and path. Like git, it compares bytes. Pure.
 */

/** Any number of bytes in a name, or of names in a path. */
const ANY = Symbol("any");
type Sequence<Part> = readonly (Part | typeof ANY)[];
/** Each part lists the bytes that it matches; null matches all. */
type NamePattern = Sequence<string | null>;

interface IgnorePattern {
  readonly isNegated: boolean;
  readonly isForFolders: boolean;
  /** Whether it is compared with the whole path, and not only with its last name. */
  readonly isAnchored: boolean;
  readonly names: Sequence<NamePattern>;
}

/** Splits a path into names, with one character for each byte. */
export function byteNames(path: string): string[] {
  return toBytePath(path).split("/");
}

/** Parses a line. Returns null for a comment, and for a pattern that matches nothing. */
export function parsePattern(line: string): IgnorePattern | null {
  if (line.startsWith("#") || line.length > MAX_PATTERN_LENGTH) return null;
  const isNegated = line.startsWith("!");
  const tokens = [...toBytePath(isNegated ? line.slice(1) : line).matchAll(TOKEN)];
  while (tokens.at(-1)?.[0] === " ") tokens.pop();
  const isForFolders = tokens.at(-1)?.[0] === "/";
  if (isForFolders) tokens.pop();
  if (tokens.length === 0 || tokens.some(([text, , , end]) => text === "\\" || end === "")) return null;
  const isAnchored = tokens.some(([text]) => text.includes("/"));
  if (tokens[0]?.[0] === "/") tokens.shift();
  const groups: RegExpExecArray[][] = [[]];
  for (const token of tokens) {
    if (token[0] === "/" || token[0] === "\\/") groups.push([]);
    else groups.at(-1)?.push(token);
  }
  const names = groups.map((group): NamePattern | typeof ANY =>
    group.length === 1 && group[0]?.[0].startsWith("**") ? ANY : group.map(tokenPart),
  );
  // A final `**` matches what is in a folder, but not the folder.
  if (names.at(-1) === ANY) names.push([ANY]);
  return { isNegated, isForFolders, isAnchored, names };
}

/** Whether a pattern matches a path itself, regardless of its folders. @param names see `byteNames` */
export function matchesPattern(pattern: IgnorePattern, names: readonly string[], isFolder: boolean): boolean {
  return (isFolder || !pattern.isForFolders) && matches(pattern.names, names, pattern.isAnchored ? 0 : names.length - 1, matchesName);
}

function tokenPart([text, negation, set]: RegExpExecArray): NamePattern[number] {
  if (set === undefined) return text.startsWith("*") ? ANY : text === "?" ? null : text.slice(-1);
  const members = expandSet(set);
  return negation === "" ? members : [...BYTES].filter((byte) => !members.includes(byte)).join("");
}

function expandSet(set: string): string {
  return set.replace(SET_ITEM, (_item, name: string | undefined, first: string, last: string = first) =>
    name === undefined ? first + BYTES.slice(first.charCodeAt(0) + 1, last.charCodeAt(0) + 1) : expandSet(CLASSES.get(name) ?? ""),
  );
}

function matchesName(pattern: NamePattern, name: string): boolean {
  return matches(pattern, name, 0, matchesByte);
}

function matchesByte(part: string | null, byte: string): boolean {
  return part === null || part === byte || (part.length > 1 && part.includes(byte));
}

/** Matches wildcards. After a mismatch only the last `ANY` takes more, because it can take whatever an earlier one could. */
function matches<Part>(
  parts: Sequence<Part>,
  items: ArrayLike<string>,
  start: number,
  fits: (part: Part, item: string) => boolean,
): boolean {
  let next = 0;
  let afterAny = -1;
  let resumeAt = 0;
  for (let at = start; at < items.length; ) {
    const part = parts[next++];
    if (part === ANY) {
      afterAny = next;
      resumeAt = at;
    } else if (part !== undefined && fits(part, items[at] as string)) at++;
    else if (afterAny === -1) return false;
    else {
      next = afterAny;
      at = ++resumeAt;
    }
  }
  while (parts[next] === ANY) next++;
  return next === parts.length;
}
