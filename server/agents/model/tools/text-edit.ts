/** Number of unchanged lines that are shown before and after a change. */
const CONTEXT_LINES = 3;

/** Result of an edit: the new text, or why the text could not be replaced. */
export type EditResult =
  | { readonly kind: "edited"; readonly text: string /** First changed line. */; readonly line: number }
  | {
      readonly kind: "missing" /** Line where the text is found with other white space; null if there is none. */;
      readonly similar: number | null;
    }
  | { readonly kind: "repeated" /** Lines where the text begins. */; readonly lines: readonly number[] };

/** Maximum number of places that are counted. */
const MAX_OCCURRENCES = 20;

/**
 * Replaces a text that occurs exactly once. Line ends don't have to match: unchanged lines keep theirs, new ones get those of the file.
 * Pure.
 */
export function replaceOnce(text: string, oldText: string, newText: string): EditResult {
  const plain = withLineEnds(text, "\n");
  const wanted = withLineEnds(oldText, "\n");
  const places = occurrenceOffsets(plain, wanted);
  const [start] = places;
  if (start === undefined) return { kind: "missing", similar: similarLine(plain, wanted) };
  if (places.length > 1) return { kind: "repeated", lines: places.map((place) => lineAt(plain, place)) };
  const replacement = withLineEnds(newText, "\n");
  const same = commonStart(wanted, replacement);
  const left = commonEnd(wanted.slice(same), replacement.slice(same));
  const [from, to] = originalOffsets(text, start + same, start + wanted.length - left);
  const changed = withLineEnds(replacement.slice(same, replacement.length - left), lineEndOf(text));
  return { kind: "edited", text: text.slice(0, from) + changed + text.slice(to), line: lineAt(plain, start + same) };
}

/** Offsets of all occurrences, overlapping ones too. */
function occurrenceOffsets(text: string, wanted: string): number[] {
  const places: number[] = [];
  for (let at = text.indexOf(wanted); at !== -1 && places.length < MAX_OCCURRENCES; at = text.indexOf(wanted, at + 1)) places.push(at);
  return places;
}

/** Returns the first line of a place that differs from the wanted text only in white space at the start and end of lines. */
function similarLine(text: string, wanted: string): number | null {
  const trimmed = (lines: string) =>
    `\n${lines
      .split("\n")
      .map((line) => line.trim())
      .join("\n")}\n`;
  const needle = trimmed(wanted.trim());
  if (needle.trim() === "") return null;
  const haystack = trimmed(text);
  const at = haystack.indexOf(needle);
  return at === -1 ? null : lineAt(haystack, at);
}

/** Converts offsets in the text with plain line ends to those in the original one. */
function originalOffsets(original: string, ...offsets: readonly [number, number]): [number, number] {
  let removed = 0;
  let at = original.indexOf("\r\n");
  const [from, to] = offsets.map((offset) => {
    while (at !== -1 && at - removed < offset) {
      removed++;
      at = original.indexOf("\r\n", at + 2);
    }
    return offset + removed;
  }) as [number, number];
  return [from, to];
}

function commonStart(left: ArrayLike<string>, right: ArrayLike<string>): number {
  const max = Math.min(left.length, right.length);
  let length = 0;
  while (length < max && left[length] === right[length]) length++;
  return length;
}

function commonEnd(left: ArrayLike<string>, right: ArrayLike<string>): number {
  const max = Math.min(left.length, right.length);
  let length = 0;
  while (length < max && left[left.length - 1 - length] === right[right.length - 1 - length]) length++;
  return length;
}

/** Returns the number of the line at an offset, starting at 1. */
export function lineAt(text: string, offset: number): number {
  let line = 1;
  for (let at = text.indexOf("\n"); at !== -1 && at < offset; at = text.indexOf("\n", at + 1)) line++;
  return line;
}

/** The part of a text that has changed, in whole lines, with the lines around it. */
interface TextChange {
  /** Null if the file is new. */
  readonly oldText: string | null;
  readonly newText: string;
}

/** Returns the changed part of a text, so that a small edit of a long file gives a small event. Pure. */
export function textChange(oldText: string | null, newText: string): TextChange {
  if (oldText === null) return { oldText, newText };
  const [before, after] = [splitLines(oldText), splitLines(newText)];
  const start = commonStart(before, after);
  const end = commonEnd(before.slice(start), after.slice(start));
  const from = Math.max(0, start - CONTEXT_LINES);
  const left = Math.max(0, end - CONTEXT_LINES);
  const part = (lines: readonly string[]) => lines.slice(from, lines.length - left).join("");
  return { oldText: part(before), newText: part(after) };
}

/** Splits a text into lines with their line ends. */
function splitLines(text: string): string[] {
  return text.split(/(?<=\n)/);
}

/** The line end that most lines of a text have; `\n` for a text of one line. Pure. */
export function lineEndOf(text: string): "\n" | "\r\n" {
  let [plain, windows] = [0, 0];
  for (let at = text.indexOf("\n"); at !== -1; at = text.indexOf("\n", at + 1)) {
    if (text[at - 1] === "\r") windows++;
    else plain++;
  }
  return windows > plain ? "\r\n" : "\n";
}

/** Gives all lines of a text the same line end. Pure. */
export function withLineEnds(text: string, lineEnd: "\n" | "\r\n"): string {
  const plain = text.replaceAll("\r\n", "\n");
  return lineEnd === "\n" ? plain : plain.replaceAll("\n", lineEnd);
}
