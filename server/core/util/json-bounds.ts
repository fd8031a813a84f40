/* Measures JSON without parsing it. Its size does not bound the time of `JSON.parse`: 16 MiB of `{}` take seconds. Pure. */

const QUOTE = 0x22;
const COMMA = 0x2c;
const BACKSLASH = 0x5c;
/** Part of a string's content. The count is limited, because each repetition takes room on the stack. */
const CONTENT = /[^"\\]*(?:\\.[^"\\]*){0,1000}/sy;
/** Numbers, literals, colons and white space. */
const FILLER = /[^"[\]{},]*/y;
/** Maximum number of commas and nested values that `outermostLevel` reads. */
const MAX_PARTS = 1000;

/**
 * Returns the first limit that a text exceeds; null if there is none. The text may be invalid JSON.
 *
 * @param maxValues number of array items and object members. An empty array or object counts as having one
 */
export function exceededBound(text: string, maxValues: number, maxDepth = maxValues): "values" | "depth" | null {
  if (text.length <= Math.min(maxValues, maxDepth)) return null;
  let depth = 0;
  let values = 0;
  let strings = 0;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    if (unit === QUOTE) {
      // A value has at most a name and a text. Beyond that, parsing fails here at the latest.
      if (++strings > 2 * values + 1) return null;
      at = endOfString(text, at);
    } else if (unit === COMMA || isOpening(unit)) {
      if (unit !== COMMA && ++depth > maxDepth) return "depth";
      if (++values > maxValues) return "values";
    } else if (isClosing(unit)) {
      if (--depth <= 0) return null;
    } else if (text.charCodeAt(at + 1) !== QUOTE) at = endOf(FILLER, text, at) - 1;
  }
  return null;
}

/** Returns JSON in which nested arrays and objects are null; an empty text if the outermost level alone is too large. */
export function outermostLevel(json: Buffer): string {
  const kept: string[] = [];
  const { length } = json;
  let depth = 0;
  let from = 0;
  let parts = 0;
  for (let at = 0; at < length; at++) {
    const byte = json[at] as number;
    if (byte === QUOTE) {
      for (at++; at < length && json[at] !== QUOTE; at++) if (json[at] === BACKSLASH) at++;
    } else if (isClosing(byte)) {
      if (--depth === 1) from = at + 1;
    } else if (isOpening(byte) ? ++depth === 2 : depth === 1 && byte === COMMA) {
      if (++parts > MAX_PARTS) return "";
      if (depth === 2) kept.push(json.toString("utf8", from, at));
    }
  }
  return depth === 0 ? [...kept, json.toString("utf8", from)].join("null") : "";
}

function isOpening(unit: number): boolean {
  return unit === 0x5b || unit === 0x7b;
}

function isClosing(unit: number): boolean {
  return unit === 0x5d || unit === 0x7d;
}

/** Returns the index of the quote that ends a string, or the end of the text. */
function endOfString(text: string, start: number): number {
  const quote = text.indexOf('"', start + 1);
  if (quote === -1) return text.length;
  if (text.charCodeAt(quote - 1) !== BACKSLASH) return quote;
  let at = start + 1;
  while (at < text.length - 1 && text.charCodeAt(at) !== QUOTE) at = endOf(CONTENT, text, at);
  return at;
}

function endOf(sticky: RegExp, text: string, start: number): number {
  sticky.lastIndex = start;
  sticky.test(text);
  return sticky.lastIndex;
}
