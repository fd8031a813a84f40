/** Marks a gap if there is no room for its length. */
const SHORT_GAP_MARK = "[…]";

/** Returns the number of code points, by which the spec measures texts. */
export function codePointCount(text: string): number {
  return text.replace(/[\ud800-\udbff][\udc00-\udfff]/g, " ").length;
}

/**
 * Shortens data for an agent to a number of code points. Keeps the beginning and the end, where logs have their errors, and marks the gap.
 *
 * @param length that of the text, if it is known
 */
export function excerpt(text: string, most: number, length = codePointCount(text)): string {
  if (length <= most) return text;
  const kept = most - gapMark(length).length;
  if (kept < 2) return SHORT_GAP_MARK;
  const tail = Math.floor(kept / 2);
  const head = kept - tail;
  // A code point has at most two units, so the rest need not be split.
  const beginning = [...text.slice(0, 2 * head)].slice(0, head).join("");
  const end = [...text.slice(-2 * tail)].slice(-tail).join("");
  return beginning + gapMark(length - kept) + end;
}

function gapMark(omitted: number): string {
  return `\n[… ${omitted} characters omitted …]\n`;
}
