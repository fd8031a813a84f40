import stripJsonComments from "strip-json-comments";
import { TextFileError } from "./decode-text.ts";
import { describePosition, syntaxErrorOffset } from "./json-positions.ts";

/**
 * Replaces comments and trailing commas by spaces, so that all other text keeps its line and column. `jsonc-parser` cannot remove the
 * commas from a text, which callers need for NDJSON and for parsers with limits or exact numbers. Pure.
 */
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
    throw new TextFileError(`${describePosition(path, json, syntaxErrorOffset(json))}: This is not valid JSON.`);
  }
}
