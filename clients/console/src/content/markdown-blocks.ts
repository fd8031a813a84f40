import { Lexer, type Token } from "marked";

/** A text that was read into blocks. */
export interface Blocks {
  readonly text: string;
  readonly tokens: readonly Token[];
}

/** Number of blocks at the end that more text can change. */
const OPEN_BLOCKS = 2;

/**
 * Reads Markdown into blocks. If a text continues the previous one, only its last blocks are read again, and the others keep their
 * identity. Pure.
 */
export function readMarkdown(given: string, previous: Blocks | null): Blocks {
  const text = given.replaceAll(/\r\n?/g, "\n");
  if (previous?.text === text) return previous;
  const kept = previous !== null && text.startsWith(previous.text) ? closedBlocks(previous.tokens) : [];
  const length = kept.reduce((sum, { raw }) => sum + raw.length, 0);
  // The lexer changes some characters, such as tabs. Then the blocks do not show where they end.
  const isExact = kept.length > 0 && kept.map(({ raw }) => raw).join("") === text.slice(0, length);
  const rest = new Lexer({ gfm: true, breaks: true }).lex(isExact ? text.slice(length) : text);
  return { text, tokens: isExact ? [...kept, ...rest] : rest };
}

/** Returns the blocks that no further text changes. */
function closedBlocks(tokens: readonly Token[]): readonly Token[] {
  let open = OPEN_BLOCKS;
  let end = tokens.length;
  while (end > 0 && open > 0) {
    end--;
    if (tokens[end]?.type !== "space") open--;
  }
  return tokens.slice(0, end);
}
