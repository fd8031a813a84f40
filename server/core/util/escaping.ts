import { inOneLine } from "./text.ts";

/** Start of a formula. In many countries, spreadsheets also begin a new cell at each semicolon. */
const CSV_FORMULA = /[=+\-@＝＋－＠](?<=(?:^|[;\t\r\n])\s*.)/g;

/** End tag of an element that cannot contain rendered Markdown. In a text without other HTML, it has nothing to end. */
export const STRAY_END_TAG = /<\/(?:script|style|textarea)>/gi;

/** Returns text as HTML that shows it, in elements and in quoted attributes. */
export function escapedHtml(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll('"', "&quot;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}

/** Returns a cell of a CSV file. Apostrophes prevent that a spreadsheet executes formulas in it. */
export function csvCell(text: string): string {
  const safe = text.replaceAll(CSV_FORMULA, "'$&");
  return /[",\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** Formats a text as a Markdown code block, with a fence that does not occur in it. */
export function fenced(text: string): string {
  const longest = [...text.matchAll(/`+/g)].reduce((max, [run]) => Math.max(max, run.length), 2);
  const fence = "`".repeat(longest + 1);
  return `${fence}\n${text}${text.endsWith("\n") ? "" : "\n"}${fence}`;
}

/** Returns Markdown that shows a text in one line, without links, images or HTML. Code spans stay. */
export function inlineMarkdown(text: string): string {
  const special = /(?<!`)`[^`]+`(?!`)|[\\`*~[\]<>#&|]|(?<![a-z\d])_|_(?![a-z\d])/gi;
  return inOneLine(text)
    .replace(/\s+/g, " ")
    .replace(special, (found) => (found.length > 1 ? found : found === "<" ? "&lt;" : `\\${found}`));
}

/** Escapes a name for use in a JSON Pointer. */
export function escapePointer(name: string): string {
  return name.replaceAll("~", "~0").replaceAll("/", "~1");
}
