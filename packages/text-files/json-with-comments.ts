import stripJsonComments from "strip-json-comments";

/** Replaces comments and trailing commas by spaces, so that all other text keeps its line and column. Pure. */
export function blankComments(text: string): string {
  return stripJsonComments(text, { trailingCommas: true });
}

/** Parses JSON with comments and trailing commas. Pure. @throws SyntaxError with the position */
export function parseJsonWithComments(text: string): unknown {
  return JSON.parse(blankComments(text));
}
