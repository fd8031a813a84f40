const [QUOTE, BACKSLASH, COMMA, OPEN_ARRAY, OPEN_OBJECT] = [0x22, 0x5c, 0x2c, 0x5b, 0x7b];

/**
 * Whether JSON texts have more than a number of values together, without parsing them. Their size is no limit on the memory that parsing
 * takes: `{}` has two bytes, and takes about sixty. Pure.
 */
export function hasMoreValues(texts: readonly string[], most: number): boolean {
  if (texts.reduce((sum, { length }) => sum + length, 0) <= most) return false;
  let count = 0;
  for (const text of texts) {
    let isInString = false;
    for (let at = 0; at < text.length; at++) {
      const code = text.charCodeAt(at);
      if (code === QUOTE) isInString = !isInString;
      else if (isInString) at += code === BACKSLASH ? 1 : 0;
      else if ((code === COMMA || code === OPEN_ARRAY || code === OPEN_OBJECT) && ++count > most) return true;
    }
  }
  return false;
}
