import { blankComments } from "../../../packages/text-files/json-with-comments.ts";
import { parsedRecord } from "../../core/util/parsed-json.ts";

/** Maximum length of settings with comments. Removing them is slow, and an agent can write the files in its home. */
const MAX_COMMENTED_LENGTH = 256 * 1024;

/** Parses an agent's settings, which may have comments. Returns null if they are invalid or too expensive. Pure. */
export function parseSettings(text: string): Record<string, unknown> | null {
  return parsedRecord(text.length > MAX_COMMENTED_LENGTH ? text : blankComments(text));
}
