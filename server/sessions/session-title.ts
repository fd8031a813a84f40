import { SCALARS } from "../../generated/gateway/scalars.ts";

/** Maximum length of a title, in code points. */
const MAX_TITLE_LENGTH = 60;
/** Share of the length that a title keeps at least when it is cut between words. */
const MIN_TITLE_SHARE = 0.6;
/** Number of lines that are searched for text. */
const MAX_SEARCHED_LINES = 200;

/** Characters that are invisible or change the direction of text. Joiners within emoji and words are kept. */
const INVISIBLE =
  /[\p{Cc}\u00ad\u061c\u115f\u1160\u180e\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\u2800\u3164\ufeff\uffa0\ufff9-\ufffb\u{e0000}-\u{e007f}]/gu;
/** Combining marks beyond those that any language stacks on a letter. */
const STACKED_MARKS = /(\p{M}{4})\p{M}+/gu;

/** Markup that is replaced by the text that it shows. */
const MARKUP: readonly (readonly [RegExp, string])[] = [
  // Comments, closing tags, and tags with attributes. A plain tag such as `<div>` may be what the prompt is about.
  [/<!--.*?(?:-->|$)/g, " "],
  [/<([a-z][\w-]*)>([^<>]*)<\/\1>/gi, "$2"],
  [/<\/[a-z][^<>]*>/gi, " "],
  [/<[a-z][\w:-]*[\s/][^<>=]*=[^<>]*(?:>|$)/gi, " "],
  // Images and links.
  [/!?\[([^[\]]*)\]\([^()\s]*(?:\s+"[^"]*")?\)/g, "$1"],
  // Code and emphasis.
  [/(?<!`)(`+)([^`]+)\1/g, "$2"],
  [/(^|[\s(])(\*{1,3}|_{1,3}|~~)(?=\S)([^*_~]*?\S)\2(?=$|[\s).,:;!?])/g, "$1$3"],
  // Headings, quotes and list items.
  [/^\s*(?:(?:#{1,6}|>|[-*+]|\d{1,3}[.)])\s+)+/, ""],
];
/** A line that only separates: a code fence, a rule or an underline. */
const SEPARATOR = /^\s*(?:`{3,}|~{3,}|[-=*_]{3,}\s*$)/;

/** Created at its first use, which loads the data of all locales. */
let graphemes: Intl.Segmenter | undefined;

/**
 * Returns the title of a session from its first prompt: the first line with text, without markup and invisible characters, shortened
 * between words. Null if the prompt has no text. Pure.
 */
export function promptTitle(prompt: string): string | null {
  for (const line of prompt.slice(0, SCALARS.Prompt.maxLength).split(/[\n\r\v\f\u0085\u2028\u2029]+/, MAX_SEARCHED_LINES)) {
    const text = SEPARATOR.test(line) ? "" : plainText(line);
    const title = shortened(text);
    if (/[\p{L}\p{N}\p{S}]/u.test(title)) return title;
  }
  return null;
}

function plainText(line: string): string {
  // A very long line is cut early, because only its beginning is used.
  let text = line
    .slice(0, 100 * MAX_TITLE_LENGTH)
    .toWellFormed()
    .replace(/\t/g, " ")
    .replace(INVISIBLE, "")
    .replace(STACKED_MARKS, "$1");
  for (const [markup, shown] of MARKUP) text = text.replace(markup, shown);
  return text.replace(/\s+/g, " ").trim();
}

/** Cuts a text between words or, if a word is too long, between characters as readers see them. */
function shortened(text: string): string {
  if ([...text].length <= MAX_TITLE_LENGTH) return text;
  let kept = "";
  let points = 1;
  graphemes ??= new Intl.Segmenter(undefined, { granularity: "grapheme" });
  for (const { segment } of graphemes.segment(text)) {
    points += [...segment].length;
    if (points > MAX_TITLE_LENGTH) break;
    kept += segment;
  }
  const isBetweenWords = text[kept.length] === " ";
  const lastSpace = isBetweenWords ? kept.length : kept.lastIndexOf(" ");
  if (lastSpace >= MAX_TITLE_LENGTH * MIN_TITLE_SHARE) kept = kept.slice(0, lastSpace);
  return `${kept.replace(/[\s,;:.–—-]+$/u, "")}…`;
}
