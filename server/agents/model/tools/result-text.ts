import { withoutMiddle } from "../../../../packages/strings/without-middle.ts";
import type { ExtractedText } from "../../../files/documents/extracted-text.ts";
import { lineRange } from "../../acp/requests/file-requests.ts";

/** Lines of a file, as shown to a model. */
export interface Excerpt {
  readonly text: string;
  /** Note about omitted lines, and the way to read on. Empty if the excerpt is complete. */
  readonly note: string;
}

/**
 * Returns lines of a text, as many as fit.
 *
 * @param first number of the first line, starting at 1
 * @param units maximum length
 */
export function excerptOf(text: string, first: number, limit: number, units: number): Excerpt {
  const rest = lineRange(text, first, limit);
  const total = countLines(text);
  if (first > Math.max(total, 1)) return { text: "", note: `The file has only ${total} lines.` };
  if (rest.length <= units) {
    const last = first + countLines(rest) - 1;
    return { text: rest, note: last < total ? `Lines ${first} to ${last} of ${total}. Continue at line ${last + 1}.` : "" };
  }
  const cut = rest.lastIndexOf("\n", units - 1) + 1;
  if (cut === 0) {
    return {
      text: textPrefix(rest, units),
      note: `Line ${first} is too long and was cut after ${units} characters. Use a command to read its rest.`,
    };
  }
  const last = first + countLines(rest.slice(0, cut)) - 1;
  return { text: rest.slice(0, cut), note: `Lines ${first} to ${last} of ${total}. Continue at line ${last + 1}.` };
}

/** Returns the note for the model about the ways in which a text may differ from its document. Empty if there are none. */
export function documentNotes({ text, isCut, problems }: ExtractedText): string {
  return [...(isCut ? [`The text is cut after its first ${text.length} characters.`] : []), ...problems].join(" ");
}

/** Adds a note for the model below a text. */
export function withNote(text: string, note: string): string {
  if (note === "") return text;
  return text === "" ? `[${note}]` : `${text.endsWith("\n") ? text : `${text}\n`}\n[${note}]`;
}

/** Keeps both ends of a result that is too long, with a note. */
export function fittedResult(text: string, units: number): string {
  return withNote(withoutMiddle(text, units), text.length > units ? "The result was too long. Only its start and end are shown." : "");
}

/** Returns the start of a text, without splitting a character. */
export function textPrefix(text: string, units: number): string {
  return text.slice(0, units).replace(/[\ud800-\udbff]$/, "");
}

/** Returns the end of a text, without splitting a character. */
export function textSuffix(text: string, units: number): string {
  return text.slice(Math.max(0, text.length - units)).replace(/^[\udc00-\udfff]/, "");
}

function countLines(text: string): number {
  let lines = text === "" || text.endsWith("\n") ? 0 : 1;
  for (let at = text.indexOf("\n"); at !== -1; at = text.indexOf("\n", at + 1)) lines++;
  return lines;
}
