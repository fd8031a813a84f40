import stripJsonComments from "strip-json-comments";
import { TextFileError } from "./decode-text.ts";
import { lineAndColumn, syntaxErrorOffset } from "./json-positions.ts";

/** Replaces comments and trailing commas by spaces, so that all other text keeps its line and column. Pure. */
export function blankComments(text: string): string {
  return stripJsonComments(text, { trailingCommas: true });
}

/**
 * Parses a JSON file with comments and trailing commas. Pure.
 *
 * @param path name of the file, for messages
 * @throws TextFileError with the position. It quotes nothing, because the file may have secrets.
 */
export function parseJsonWithComments(text: string, path: string, parse: (json: string) => unknown = JSON.parse): unknown {
  const json = blankComments(text);
  try {
    return parse(json);
  } catch {
    throw new TextFileError(`${path}, ${lineAndColumn(json, syntaxErrorOffset(json))}: This is not valid JSON.`);
  }
}
