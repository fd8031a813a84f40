/**
 * Splits a text between code points.
 *
 * @param units maximum length of a piece in UTF-16 units; at least 2
 */
export function splitText(text: string, units: number): string[] {
  if (text.length <= units) return [text];
  const pieces: string[] = [];
  for (let start = 0; start < text.length; ) {
    let end = Math.min(start + units, text.length);
    if (end < text.length && (text.charCodeAt(end - 1) & 0xfc00) === 0xd800) end--;
    pieces.push(text.slice(start, end));
    start = end;
  }
  return pieces;
}
