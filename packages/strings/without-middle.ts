/**
 * Keeps a number of UTF-16 units of a text, half from each end, and adds a note between them. Does not read the text, which may
 * be huge. Does not split a surrogate pair.
 */
export function withoutMiddle(text: string, units: number, note: (omitted: number) => string = gapMark): string {
  if (text.length <= units) return text;
  const boundary = (at: number) => ((text.charCodeAt(at) & 0xfc00) === 0xdc00 ? at + 1 : at);
  const [headEnd, tailStart] = [boundary(Math.ceil(units / 2)), boundary(text.length - Math.floor(units / 2))];
  return text.slice(0, headEnd) + note(tailStart - headEnd) + text.slice(tailStart);
}

/** Returns the usual note on a gap, on a line of its own. */
export function gapMark(omitted: number): string {
  return `\n[… ${omitted} characters omitted …]\n`;
}
