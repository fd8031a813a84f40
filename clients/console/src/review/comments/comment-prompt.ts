/** Consecutive lines of a file, as they were when somebody commented on them. */
export interface LineAnchor {
  readonly path: string;
  /** `old` for lines of the earlier file, with its numbers. `both` for removed and added lines, with the numbers of the new file. */
  readonly side: "old" | "new" | "both";
  /** Number of the first line, if there are several. */
  readonly startLine?: number;
  /** Number of the last line. */
  readonly line: number;
  /** Content of the lines. For `both`, removed and added ones begin with their sign. */
  readonly quote: string;
}

/** A comment that has not been sent yet. */
export interface LineComment extends LineAnchor {
  readonly id: string;
  readonly text: string;
}

/** Maximum number of characters that a prompt quotes of a line. A minified file has megabytes in one. */
const QUOTE_LENGTH = 300;
/** Maximum number of lines that a prompt quotes of a range, half from each end. */
const QUOTED_LINES = 20;

/** Returns the part of a line that a comment keeps. Pure. */
export function quoteOf(content: string): string {
  const trimmed = content.trim();
  return trimmed.length > QUOTE_LENGTH ? `${trimmed.slice(0, QUOTE_LENGTH).toWellFormed()}…` : trimmed;
}

/** Names the lines of a comment, as in `cart.js:3-7`. Pure. */
export function placeOf({ path, startLine, line }: LineAnchor): string {
  return `${path}:${startLine === undefined ? "" : `${startLine}-`}${line}`;
}

/** Returns a prompt followed by comments, in the order of their files and lines. Pure. */
export function promptWith(prompt: string, comments: readonly LineComment[]): string {
  const sorted = comments.toSorted((one, other) => one.path.localeCompare(other.path) || one.line - other.line);
  const parts = sorted.map((comment) => {
    const { side, startLine, quote, text } = comment;
    const remark = { old: startLine === undefined ? " (removed line)" : " (before the change)", both: " (with removed lines)", new: "" };
    const lines = quote.split("\n");
    if (lines.length > QUOTED_LINES) lines.splice(QUOTED_LINES / 2, lines.length - QUOTED_LINES, "…");
    return `\`${placeOf(comment)}\`${remark[side]}\n> ${lines.join("\n> ")}\n\n${text.trim()}`;
  });
  return [prompt, ...parts].filter((part) => part !== "").join("\n\n");
}

/** The person's own words in a prompt, and the line that they are about, if any. */
export interface PromptPart {
  readonly about?: { readonly place: string; readonly quote: string };
  readonly text: string;
}

/** The place and the quote that `promptWith` puts before the text of a comment. */
const COMMENT_HEAD = /(?:^|\n\n)`([^\n]+:\d+(?:-\d+)?)`( \([a-z ]+\))?\n> ([^\n]*(?:\n> [^\n]*)*)\n\n/;

/** Splits a prompt where `promptWith` has joined it. Pure. */
export function partsOfPrompt(prompt: string): PromptPart[] {
  const [own = "", ...rest] = prompt.split(COMMENT_HEAD);
  const parts: PromptPart[] = own === "" ? [] : [{ text: own }];
  for (let index = 0; index < rest.length; index += 4) {
    const [place = "", side = "", quote = "", text = ""] = rest.slice(index, index + 4);
    parts.push({ about: { place: place + side, quote: quote.replaceAll("\n> ", "\n") }, text });
  }
  return parts;
}
