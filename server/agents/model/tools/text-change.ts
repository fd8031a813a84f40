/** Number of unchanged lines that are shown before and after a change. */
const CONTEXT_LINES = 3;

/** The part of a text that has changed, in whole lines, with the lines around it. */
export interface TextChange {
  /** Null if the file is new. */
  readonly oldText: string | null;
  readonly newText: string;
}

/** Returns the changed part of a text, so that a small edit of a long file gives a small event. Pure. */
export function textChange(oldText: string | null, newText: string): TextChange {
  if (oldText === null) return { oldText, newText };
  const [before, after] = [splitLines(oldText), splitLines(newText)];
  const most = Math.min(before.length, after.length);
  let start = 0;
  while (start < most && before[start] === after[start]) start++;
  let end = 0;
  while (end < most - start && before.at(-1 - end) === after.at(-1 - end)) end++;
  const from = Math.max(0, start - CONTEXT_LINES);
  const left = Math.max(0, end - CONTEXT_LINES);
  const part = (lines: readonly string[]) => lines.slice(from, lines.length - left).join("");
  return { oldText: part(before), newText: part(after) };
}

/** Splits a text into lines with their line ends. */
function splitLines(text: string): string[] {
  return text.split(/(?<=\n)/);
}
