import type { Token, Tokens } from "marked";
import { BLOCK_OPENER, MAX_FORMULA_LENGTH } from "./formula-syntax.ts";
import { type FootnoteToken, type FormulaToken, MarkdownLexer } from "./markdown-lexer.ts";

/** A text that was read into blocks. */
export interface Blocks {
  readonly text: string;
  readonly tokens: readonly Token[];
}

/** Number of blocks at the end that more text can change. */
const OPEN_BLOCKS = 2;
const OPENS_FORMULA = new RegExp(`^${BLOCK_OPENER.source}`, "m");

/**
 * Reads Markdown into blocks. If a text continues the previous one, only its last blocks are read again, and the others keep their
 * identity. Pure.
 *
 * @param breaks whether each line end is a line break, as in a chat
 */
export function readMarkdown(given: string, previous: Blocks | null, breaks = true): Blocks {
  const text = given.replaceAll(/\r\n?/g, "\n");
  if (previous?.text === text) return previous;
  const kept = previous !== null && text.startsWith(previous.text) ? closedBlocks(previous.tokens) : [];
  const length = kept.reduce((sum, { raw }) => sum + raw.length, 0);
  // The lexer changes some characters, such as tabs. Then the blocks do not show where they end.
  const isExact = kept.length > 0 && kept.map(({ raw }) => raw).join("") === text.slice(0, length);
  if (isExact) {
    const lexer = new MarkdownLexer(breaks);
    for (const { tag, href, title = null } of kept.filter(isDefinition)) lexer.tokens.links[tag] ??= { href, title };
    const rest = lexer.lex(text.slice(length));
    // A definition completes links in earlier blocks.
    if (!rest.some(isDefinition)) return { text, tokens: [...kept, ...rest] };
  }
  return { text, tokens: new MarkdownLexer(breaks).lex(text) };
}

function isDefinition(token: Token): token is Tokens.Def {
  return token.type === "def";
}

/** Returns the blocks that no further text changes. */
function closedBlocks(tokens: readonly Token[]): readonly Token[] {
  let open = OPEN_BLOCKS;
  let end = tokens.length;
  while (end > 0 && open > 0) {
    end--;
    if (tokens[end]?.type !== "space") open--;
  }
  // A formula may look like several blocks until it is closed.
  for (let index = end - 1, length = 0; index >= 0 && length < MAX_FORMULA_LENGTH; index--) {
    const token = tokens[index];
    if (token?.type === "formula" ? (token as FormulaToken).tex === null : OPENS_FORMULA.test(token?.raw ?? "")) end = index;
    length += token?.raw.length ?? 0;
  }
  return tokens.slice(0, end);
}

/** Returns the footnotes of a text in the order of their first references, followed by those without a reference. Pure. */
export function footnotesOf({ text, tokens }: Blocks): FootnoteToken[] {
  if (!text.includes("[^")) return [];
  const found = tokens.flatMap(footnoteTokens);
  const cited = found.filter(({ type }) => type === "footnoteReference").map(({ label }) => label);
  const ranks = new Map([...new Set(cited)].map((label, index) => [label, index]));
  const rankOf = ({ label }: FootnoteToken) => ranks.get(label) ?? ranks.size;
  return found.filter(({ type }) => type === "footnote").sort((one, other) => rankOf(one) - rankOf(other));
}

function footnoteTokens(token: Token): FootnoteToken[] {
  if (!token.raw.includes("[^")) return [];
  const {
    tokens = [],
    items = [],
    header = [],
    rows = [],
  } = token as Partial<Tokens.Paragraph> & Partial<Pick<Tokens.List, "items">> & Partial<Pick<Tokens.Table, "header" | "rows">>;
  const inner = [...tokens, ...items, ...[header, ...rows].flat().flatMap((cell) => cell.tokens)].flatMap(footnoteTokens);
  return token.type.startsWith("footnote") ? [token as FootnoteToken, ...inner] : inner;
}
