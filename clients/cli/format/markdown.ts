import { Lexer, type MarkedToken, type Token } from "marked";
import { columns } from "../../../packages/strings/columns.ts";
import { wrapLines } from "../../../packages/strings/wrap-text.ts";
import { underscoredName } from "../../shared/underscored-name.ts";
import { harmless, type Style } from "../style.ts";

/** Length above which a line is not parsed, because that can take quadratic time. */
const MAX_LINE_LENGTH = 5000;
/** Beginning of a line that stays as it is, whatever follows. */
const PLAIN_PREFIX = /^\p{L}[^*_`[<!\\]*/u;

/** State of a Markdown text that arrives in pieces. Printed text is never redrawn, so markup waits for the end of its line. */
export interface MarkdownStream {
  /** The incomplete line, whose plain prefix is printed. */
  readonly line: string;
  /** Number of its characters that are printed. */
  readonly printed: number;
  /** Rows of a table that has not ended. */
  readonly rows: readonly string[];
  /** Delimiter of the open code block, and the number of characters by which it is indented. */
  readonly fence: { readonly mark: string; readonly indent: number } | null;
}

export const EMPTY_STREAM: MarkdownStream = { line: "", printed: 0, rows: [], fence: null };

/** Formats a whole Markdown text for a terminal. Pure. */
export function formatMarkdown(text: string, style: Style, width = 0): string {
  return streamMarkdown(EMPTY_STREAM, text, style, true, width).text.replace(/\n$/, "");
}

/** Adds a piece, and returns the text that can be printed now. Pure. @param flushes whether to end the line, and hold nothing back */
export function streamMarkdown(
  before: MarkdownStream,
  piece: string,
  style: Style,
  flushes: boolean,
  width = 0,
): { text: string; stream: MarkdownStream } {
  const lines = (before.line + harmless(piece)).split("\n");
  const line = flushes && lines.at(-1) !== "" ? "" : (lines.pop() ?? "");
  const rows = [...before.rows];
  let { fence } = before;
  let text = "";
  for (const each of lines) {
    if (fence === null && each.startsWith("|")) {
      rows.push(each);
      continue;
    }
    text += table(rows.splice(0), style);
    const [, indent = "", mark, language] = /^(\s*)(`{3,}|~{3,}(?!~))([^`]*)$/.exec(each) ?? [];
    const isFence = mark !== undefined && (fence === null || (mark.startsWith(fence.mark) && !language?.trim()));
    if (isFence) fence = fence === null ? { mark, indent: indent.length } : null;
    if (isFence) text += `${style("dim", each.trimStart())}\n`;
    else if (fence === null) text += `${proseLine(each, style, width)}\n`;
    // The indentation of a list is no part of its code, and would break a copied here-document or Python program.
    else text += `${each.slice(Math.min(fence.indent, each.length - each.trimStart().length))}\n`;
  }
  if (flushes || plainPrefix(line) !== "") text += table(rows.splice(0), style);
  // The last word waits, because it may grow beyond its row.
  const prefix = width > 0 && fence === null ? wrapLines(plainPrefix(line), width).replace(/ [^ \n]*$/, "") : plainPrefix(line);
  const printed = Math.max(prefix.length, lines.length === 0 ? before.printed : 0);
  return { text: (text + prefix).slice(before.printed), stream: { line, printed, rows, fence } };
}

function plainPrefix(line: string): string {
  return PLAIN_PREFIX.exec(line)?.[0] ?? "";
}

function proseLine(line: string, style: Style, width: number): string {
  const [, indent = "", mark = "", rest = ""] = /^(\s*)(#{1,6} |[-*+] |> |\d+\. )?(.*)$/s.exec(line) ?? [];
  const isIndentedCode = mark === "" && /\t| {4}/.test(indent);
  if (isIndentedCode || line.length > MAX_LINE_LENGTH) return isIndentedCode ? line : wrapLines(line, width);
  const text = inline(Lexer.lexInline(rest), style);
  return wrapLines(indent + (mark.startsWith("#") ? style("bold", text) : mark.replace(/[-*+]/, "•").replace(">", "│") + text), width);
}

function table(rows: readonly string[], style: Style): string {
  const [token, other] = (rows.some((row) => row.length > MAX_LINE_LENGTH) ? [] : Lexer.lex(rows.join("\n"))) as MarkedToken[];
  // The parser drops the cells for which a table has no heading.
  const isRegular = new Set(rows.map((row) => row.split(/(?<!\\)\|/).length)).size === 1;
  if (token?.type !== "table" || other !== undefined || !isRegular) return rows.map((row) => `${row}\n`).join("");
  const headings = token.header.map(({ tokens }) => style("bold", inline(tokens, style)));
  return `${columns([headings, ...token.rows.map((row) => row.map(({ tokens }) => inline(tokens, style)))])}\n`;
}

/** Formats the parts of a line. Entities stay encoded, because they could stand for control characters. */
function inline(tokens: readonly Token[], style: Style): string {
  const parts = (tokens as MarkedToken[]).map((token, index) => {
    if (token.type === "codespan") return style("cyan", token.text);
    if (underscoredName(token.raw + (tokens[index + 1]?.raw ?? ""))) return token.raw;
    if (token.type === "strong" || token.type === "em") return style(token.type === "em" ? "italic" : "bold", inline(token.tokens, style));
    if (token.type !== "link" || !token.raw.startsWith("[")) return token.raw;
    return `${inline(token.tokens, style)} ${style("dim", `(${harmless(token.href)})`)}`;
  });
  return parts.join("");
}
