/* Decides whether a test in Rust has failed by unwrapping a result of the tested code, or one of its own. Pure. */

const PANIC = /panicked at \S+:(\d+):(\d+):$/;
/** Cargo prints a path only for the packages of the project. */
const OWN_PACKAGE = /^ *Compiling ([\w-]+) v\S+ \(\./gm;
const STANDARD = new Set(["std", "core", "alloc"]);
/** Names that need no import. */
const PRELUDE = /^(?:std|core|Vec|String|Box|Some|Ok|Err|str|char|[iuf](?:\d+|size))$/;
const TAB_WIDTH = 4;
const WIDE = /[\p{Emoji_Presentation}\p{sc=Han}\p{sc=Hangul}\u3000-\u30ff\uff01-\uff60]/u;
const STRING = /"(?:\\.|[^"\\])*"/g;

/** Returns the offset in the source at which a line of the output reports a panic; undefined for other lines. */
export function panicOffset(line: string, source: string): number | undefined {
  const [, row, column] = PANIC.exec(line) ?? [];
  if (row === undefined) return undefined;
  let offset = source.split("\n", Number(row) - 1).reduce((sum, text) => sum + text.length + 1, 0);
  // The compiler counts columns as a terminal shows them.
  let width = Number(column) - 1;
  for (const character of source.slice(offset)) {
    if (width <= 0) break;
    width -= character === "\t" ? TAB_WIDTH : WIDE.test(character) ? 2 : /\p{Mn}/u.test(character) ? 0 : 1;
    offset += character.length;
  }
  return offset;
}

/** Whether `unwrap`, `expect` or `?` has failed on a value of the tested code. @param output of the whole run */
export function unwrapsCode(report: readonly string[], source: string, output: string): boolean {
  const panic = report.map((line) => panicOffset(line, source)).find((offset) => offset !== undefined);
  // The report of a returned error has no place, so each `?` could be its cause.
  const returns = report.some((line) => line.startsWith("Error: ")) ? [...source.matchAll(/(?<=[\w)])\?(?=\s*[;.,)])/g)] : [];
  const places = panic === undefined ? returns.map(({ index }) => index) : /^(?:unwrap|expect)\(/.test(source.slice(panic)) ? [panic] : [];
  const isOfCode = codeMatcher(source, output);
  return places.length > 0 && places.every((offset) => isOfCode(chainBefore(source, offset)));
}

/** Returns a check whether an expression uses the project's crates, their imported names, or variables and helpers with their results. */
function codeMatcher(source: string, output: string): (expression: string) => boolean {
  const wordsOf = (text: string) => text.replace(STRING, "").match(/(?<![\w.])\w+/g) ?? [];
  const imports = [...source.matchAll(/^\s*use (\w+)([^;]*);/gm)].map(([, crate = "", rest = ""]) => ({ crate, rest }));
  const compiled = [...output.matchAll(OWN_PACKAGE)].map(([, name = ""]) => name.replaceAll("-", "_"));
  const named = compiled.filter((name) => source.includes(`${name}::`));
  // A library can have another name than its package.
  const crates = new Set(named.length > 0 ? named : imports.map(({ crate }) => crate).filter((crate) => !STANDARD.has(crate)));
  const own = imports.filter(({ crate }) => crates.has(crate));
  const names = new Set([...crates, ...own.flatMap(({ rest }) => wordsOf(rest))]);
  const others = new Set(imports.flatMap(({ crate, rest }) => (crates.has(crate) ? [] : wordsOf(rest))));
  const hasGlob = own.some(({ rest }) => rest.includes("*"));
  const isOfCode = (expression: string) => {
    const [, called] = /^\W*(\w+)(?:\(|::)/.exec(expression) ?? [];
    const isFromGlob = hasGlob && called !== undefined && !others.has(called) && !PRELUDE.test(called) && !source.includes(`fn ${called}`);
    return isFromGlob || wordsOf(expression).some((word) => names.has(word));
  };
  for (const [, name = "", type = ""] of source.matchAll(/\bfn (\w+)[^{]*->([^{]*)\{/g)) if (isOfCode(type)) names.add(name);
  for (const [, name = "", value = ""] of source.matchAll(/\blet (?:mut )?(\w+)[^=;]*=([^;]*);/g)) if (isOfCode(value)) names.add(name);
  return isOfCode;
}

/** Returns the expression whose method or operator is at an offset. */
function chainBefore(source: string, offset: number): string {
  const text = source
    .slice(0, offset)
    .replace(STRING, "text")
    .replace(/::<[^;(]*>/g, "");
  let [start, depth] = [text.length, 0];
  for (; start > 0; start--) {
    const character = text.charAt(start - 1);
    if (")]".includes(character)) depth++;
    else if ("([".includes(character) && depth > 0) depth--;
    else if (depth === 0 && !/[\w\s.:!?]/.test(character)) break;
  }
  return text.slice(start);
}
