/** A line of a file, as it was when somebody commented on it. */
export interface LineAnchor {
  readonly path: string;
  /** `old` for a removed line, whose number is that of the earlier file. */
  readonly side: "old" | "new";
  readonly line: number;
  /** Content of the line. */
  readonly quote: string;
}

/** A comment that has not been sent yet. */
export interface LineComment extends LineAnchor {
  readonly id: string;
  readonly text: string;
}

/** Maximum number of characters that a prompt quotes of a line. A minified file has megabytes in one. */
const QUOTE_LENGTH = 300;

/** Returns the part of a line that a comment keeps. Pure. */
export function quoteOf(content: string): string {
  const trimmed = content.trim();
  return trimmed.length > QUOTE_LENGTH ? `${trimmed.slice(0, QUOTE_LENGTH).toWellFormed()}…` : trimmed;
}

/** Returns a prompt followed by comments, in the order of their files and lines. Pure. */
export function promptWith(prompt: string, comments: readonly LineComment[]): string {
  const sorted = comments.toSorted((one, other) => one.path.localeCompare(other.path) || one.line - other.line);
  const parts = sorted.map(
    ({ path, side, line, quote, text }) => `\`${path}:${line}\`${side === "old" ? " (removed line)" : ""}\n> ${quote}\n\n${text.trim()}`,
  );
  return [prompt, ...parts].filter((part) => part !== "").join("\n\n");
}

/** The person's own words in a prompt, and the line that they are about, if any. */
export interface PromptPart {
  readonly about?: { readonly place: string; readonly quote: string };
  readonly text: string;
}

/** The place and the quote that `promptWith` puts before the text of a comment. */
const COMMENT_HEAD = /(?:^|\n\n)`([^\n]+:\d+)`( \(removed line\))?\n> ([^\n]*)\n\n/;

/** Splits a prompt where `promptWith` has joined it. Pure. */
export function partsOfPrompt(prompt: string): PromptPart[] {
  const [own = "", ...rest] = prompt.split(COMMENT_HEAD);
  const parts: PromptPart[] = own === "" ? [] : [{ text: own }];
  for (let index = 0; index < rest.length; index += 4) {
    const [place = "", side = "", quote = "", text = ""] = rest.slice(index, index + 4);
    parts.push({ about: { place: place + side, quote }, text });
  }
  return parts;
}
