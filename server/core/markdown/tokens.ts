import { Marked, type Token } from "marked";

/* Parsing can take seconds, so only the threads of a `MarkdownPool` call these functions. */

/** Returns all tokens of Markdown, each before its children. */
export function tokensOf(markdown: string): Token[] {
  const tokens: Token[] = [];
  const marked = new Marked();
  marked.walkTokens(marked.lexer(markdown), (token) => void tokens.push(token));
  return tokens;
}

/** Returns the blocks and spans of code in Markdown. */
export function codeIn(markdown: string): string {
  return tokensOf(markdown)
    .flatMap(({ type, raw }) => (type === "code" || type === "codespan" ? raw : []))
    .join("\n");
}
