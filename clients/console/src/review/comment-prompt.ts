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
