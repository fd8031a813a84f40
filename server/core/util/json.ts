import { LIMITS } from "../../../generated/gateway/limits.ts";
import { isRecord } from "./objects.ts";
import { parseInSlices } from "./sliced-json.ts";

/* Measures and parses JSON from elsewhere. Its size does not bound the time of `JSON.parse`: 16 MiB of `{}` take seconds. */

/** Maximum nesting depth of an event or a record. Values from clients have `jsonDepth`, and these put a few levels around them. */
export const MAX_STORED_DEPTH = 2 * LIMITS.jsonDepth;

const QUOTE = 0x22;
const COMMA = 0x2c;
const BACKSLASH = 0x5c;
/** Part of a string's content. The count is limited, because each repetition takes room on the stack. */
const STRING_CONTENT = /[^"\\]*(?:\\.[^"\\]*){0,1000}/sy;
/** Numbers, literals, colons and white space. */
const FILLER = /[^"[\]{},]*/y;
const STRING = String.raw`"(?:[^"\\]|\\.)*"`;
/** A field whose value is not an array or object. */
const FIELD = String.raw`\s*${STRING}\s*:\s*(?:${STRING}|[\w.+-]+)\s*`;
const FIRST_FIELDS = new RegExp(String.raw`^\s*\{((?:${FIELD},)+)`);
const LAST_FIELDS = new RegExp(String.raw`((?:,${FIELD})+)\}\s*$`);
/** Size that `outerFields` reads at each end. */
const OUTER_FIELD_BYTES = 4096;

/**
 * Returns the first limit that a text exceeds; null if there is none. The text may be invalid JSON.
 *
 * @param maxValues number of array items and object members. An empty array or object counts as having one
 */
export function exceededBound(text: string, maxValues: number, maxDepth = maxValues): "values" | "depth" | null {
  if (text.length <= Math.min(maxValues, maxDepth)) return null;
  const count = countValues(text, maxValues, maxDepth);
  return typeof count === "number" ? null : count;
}

/** Whether texts have more than a number of values together. */
export function hasMoreValues(texts: readonly string[], maxValues: number): boolean {
  if (texts.reduce((sum, { length }) => sum + length, 0) <= maxValues) return false;
  let left = maxValues;
  for (const text of texts) {
    const count = countValues(text, left, left);
    if (typeof count !== "number") return true;
    left -= count;
  }
  return false;
}

/** Returns the number of values, or the first limit that is exceeded. */
function countValues(text: string, maxValues: number, maxDepth: number): number | "values" | "depth" {
  let depth = 0;
  let values = 0;
  let strings = 0;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    if (unit === QUOTE) {
      // A value has at most a name and a text. Beyond that, parsing fails here at the latest.
      if (++strings > 2 * values + 1) return values;
      at = endOfString(text, at);
    } else if (unit === COMMA || isOpening(unit)) {
      if (unit !== COMMA && ++depth > maxDepth) return "depth";
      if (++values > maxValues) return "values";
    } else if (isClosing(unit)) {
      if (--depth <= 0) return values;
    } else if (text.charCodeAt(at + 1) !== QUOTE) at = endOfMatch(FILLER, text, at) - 1;
  }
  return values;
}

/** Returns a JSON object with the short fields at the start and end of a large one, where clients put the type and ID of a message. */
export function outerFields(json: Buffer): string {
  const first = FIRST_FIELDS.exec(json.subarray(0, OUTER_FIELD_BYTES).toString())?.[1]?.slice(0, -1);
  const last = LAST_FIELDS.exec(json.subarray(-OUTER_FIELD_BYTES).toString())?.[1]?.slice(1);
  return `{${[first, last].filter((fields) => fields !== undefined).join(",")}}`;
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
  while (at < text.length - 1 && text.charCodeAt(at) !== QUOTE) at = endOfMatch(STRING_CONTENT, text, at);
  return at;
}

function endOfMatch(sticky: RegExp, text: string, start: number): number {
  sticky.lastIndex = start;
  sticky.test(text);
  return sticky.lastIndex;
}

/** Parses JSON from elsewhere. Returns undefined if it is invalid. */
export function parsedJson(text: string, parse: (text: string) => unknown = JSON.parse): unknown {
  try {
    return parse(text);
  } catch {
    return undefined;
  }
}

/** Parses a JSON object from elsewhere. Returns null if the text is invalid, another value, or has too many values. */
export function parsedRecord(text: string): Record<string, unknown> | null {
  const value = hasTooManyValues(text) ? null : parsedJson(text);
  return isRecord(value) ? value : null;
}

/** Does the same as `parsedRecord`, and lets other work run. */
export async function parsedLargeRecord(text: string): Promise<Record<string, unknown> | null> {
  const value = await parsedLargeJson(text);
  return isRecord(value) ? value : null;
}

/** Parses JSON from elsewhere, and lets other work run. Returns undefined if it is invalid or has too many values. */
export async function parsedLargeJson(text: string): Promise<unknown> {
  const result = await parseInSlices(text, { values: LIMITS.bulkJsonValues, depth: LIMITS.bulkJsonValues });
  return "value" in result ? result.value : undefined;
}

/** Whether JSON exceeds `bulkJsonValues`, so that parsing it would hold up other tenants. */
export function hasTooManyValues(text: string): boolean {
  return exceededBound(text, LIMITS.bulkJsonValues) !== null;
}
