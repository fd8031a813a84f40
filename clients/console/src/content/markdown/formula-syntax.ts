/** TeX between delimiters. */
export interface FormulaMatch {
  /** The formula as written, with its delimiters. */
  readonly raw: string;
  /** Null if the closing delimiter is missing. */
  readonly tex: string | null;
  /** Whether it is set on a separate line. */
  readonly isDisplay: boolean;
}

/** Maximum length of a formula in characters. It bounds the search for a closing delimiter. */
export const MAX_FORMULA_LENGTH = 10_000;

const BACKTICKS = /^\$`([^`\n]+)`\$/;
const DOLLAR = /^\$((?:\\.|[^\\$`\n])+)\$/;
const DOLLARS = /^\$\$((?:\\.|[^\\$`])+)\$\$/s;
const PARENTHESES = /^\\\(((?:\\[^()]|[^\\`])+)\\\)/;
const BRACKETS = /^\\\[((?:\\[^[\]]|[^\\`])+)\\\]/;
/** Code spans and escapes, which contain no formulas, and the possible starts of formulas. */
const CANDIDATE = /(?<!`)(`+)(?!`).+?(?<!`)\1(?!`)|\\.|\$+/gs;

/** Start of a line that may open a formula. */
export const BLOCK_OPENER = / {0,3}(\$\$(?!\$)|\\\[|\\begin\{(?:equation|align|alignat|aligned|gather|cases|[pbv]?matrix)\*?\})/;
const OPENS_BLOCK = new RegExp(`^${BLOCK_OPENER.source}`);

const COMMAND = /\\[a-zA-Z]/;
/** A command, a relation, an operator, or an index of a single letter. */
const MATH = /\\[a-zA-Z{]|[=^<>+]|(?<![a-zA-Z])[a-zA-Z]_|^\s+[a-zA-Z](?:\([^()]*\))?\s+$/;
const TEXT_ARGUMENT = /\\(?:text|math|operatorname|mbox)[a-z]*\s*\{[^{}]*\}/g;
const SENTENCE = /(?<![\\\w])\p{L}{3,} \p{L}{2,} \p{L}{3,}/u;
/** The middle of `5 $ + 3 $` or of `$ 5 + $ 3`. */
const PRICES = /^[\d\s.,+=<>-]+$/;
/** Contents of `$…$` that occur between two prices or variables, unless they contain a command. */
const NO_MATH = [
  /^[)\]}"'#,;:/?@]./,
  /[^^_][-+*/:=("~<>&]$/,
  /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}，。、；：（）]/u,
  /^[\d.,]+[^=^_]*\s\p{L}{2,}\s[^=^_]*$/u,
  /^\{?[A-Z]{2,}_[A-Z]{2}|^[A-Z]{4,}\s/,
  /\*\*/,
];

/** Returns the formula at the start of a text within a paragraph; null if there is none. Pure. @param before the preceding character */
export function inlineFormula(text: string, before: string): FormulaMatch | null {
  const start = text.slice(0, MAX_FORMULA_LENGTH);
  const found = (pattern: RegExp, isDisplay: boolean, isMath: (tex: string, after: string) => boolean) => {
    const [raw, tex] = pattern.exec(start) ?? [];
    if (raw === undefined || tex === undefined || tex.trim() === "") return null;
    return isMath(tex, start.slice(raw.length, raw.length + 3)) ? { raw, tex, isDisplay } : null;
  };
  // Markdown escapes brackets in the same way, and regular expressions their groups.
  if (text.startsWith("\\[")) return found(BRACKETS, true, (tex) => MATH.test(tex) && !/\w/.test(before));
  if (text.startsWith("\\(")) return found(PARENTHESES, false, (tex) => !/[.\]][*+]/.test(tex) || COMMAND.test(tex));
  if (before === "$") return null;
  return (
    found(DOLLARS, true, (tex, after) => !after.startsWith("$") && (MATH.test(tex) || !/\s\p{L}{2,}\s|^[\s,/-]+$/u.test(tex))) ??
    found(BACKTICKS, false, () => true) ??
    found(DOLLAR, false, (tex, after) => isBetweenDollars(tex, before, after))
  );
}

/** Whether the text between two single dollar signs is a formula, and not what separates two prices or shell variables. */
function isBetweenDollars(tex: string, before: string, after: string): boolean {
  const isPadded = /^\s/.test(tex);
  if (isPadded !== /\s$/.test(tex) || SENTENCE.test(tex.replaceAll(TEXT_ARGUMENT, ""))) return false;
  // H$_2$O and 3$\times$4 are formulas within words.
  if (/^(?:[_^](?:\w(?![a-zA-Z])|[{\\+-])|\\[a-zA-Z])/.test(tex)) return true;
  if (/\w/.test(before) || (/^[\w{(]/.test(after) && !/^(?:th|s)\b/.test(after))) return false;
  if (COMMAND.test(tex)) return true;
  return (!isPadded || (MATH.test(tex) && !PRICES.test(tex))) && !NO_MATH.some((kind) => kind.test(tex));
}

/** Replaces each formula in the text of a paragraph. Pure. */
export function replaceFormulas(text: string, replace: (raw: string, index: number) => string): string {
  let result = "";
  let end = 0;
  const candidates = new RegExp(CANDIDATE);
  for (let match = candidates.exec(text); match !== null; match = candidates.exec(text)) {
    const { index } = match;
    const formula = /^(?:\$|\\[([])/.test(match[0]) ? inlineFormula(text.slice(index), text.charAt(index - 1)) : null;
    if (formula === null) continue;
    result += text.slice(end, index) + replace(formula.raw, index);
    end = index + formula.raw.length;
    candidates.lastIndex = end;
  }
  return result + text.slice(end);
}

/** Returns the formula that begins a block; null if there is none. One that is not closed ends with its paragraph. Pure. */
export function blockFormula(text: string): FormulaMatch | null {
  const [opening, opener] = OPENS_BLOCK.exec(text) ?? [];
  if (opening === undefined || opener === undefined) return null;
  const isEnvironment = opener.startsWith("\\begin");
  const closer = isEnvironment ? opener.replace("begin", "end") : opener.replace("[", "]");
  const rest = text.slice(opening.length, MAX_FORMULA_LENGTH);
  const isAlone = isEnvironment || /^[ \t]*(?:\n|$)/.test(rest);
  const length = rest.indexOf(closer);
  const tex = rest.slice(0, Math.max(0, length));
  if (tex.trim() === "" || tex.includes("```") || (/\n\s*\n/.test(tex) && (!isAlone || SENTENCE.test(tex.replaceAll(TEXT_ARGUMENT, ""))))) {
    const [paragraph = ""] = text.split(/\n(?=[ \t]*\n|\s*```)/, 1);
    return isAlone || COMMAND.test(paragraph) ? { raw: paragraph, tex: null, isDisplay: true } : null;
  }
  const raw = opening + tex + closer;
  const [lineEnd] = /^[ \t]*(?=\n|$)/.exec(text.slice(raw.length)) ?? [];
  // A sentence that begins with a formula is a paragraph.
  if (lineEnd === undefined && !tex.includes("\n")) return null;
  if (!isAlone && !MATH.test(tex) && inlineFormula(raw.trimStart(), "") === null) return null;
  return { raw: raw + (lineEnd ?? ""), tex: isEnvironment ? raw : tex, isDisplay: true };
}
