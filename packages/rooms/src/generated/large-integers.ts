// Generated from packages/json/large-integers.ts by `npm run generate`. Do not edit.

/** Older browsers lack it. They get rounded numbers. */
export const { rawJSON } = JSON as { rawJSON?: (text: string) => object };

/** The first 16 digits of an integer, from which a number can round. Spelled out, because `\d{16}` searches ten times slower. */
const LONG_RUN = new RegExp(String.raw`${String.raw`\d`.repeat(16)}(?<![\d."]\d{16})`);
/** An escape, a quote, or a long integer. */
const TOKEN = /\\.|"|(?<![\d.eE+-])-?\d{16,}(?![\d.eE])/g;

type Convert = (digits: string) => unknown;

/**
 * Does the same as `JSON.parse`, but returns an integer as a `BigInt` object if a number would be written with other digits. Unlike a
 * `bigint`, the object has its own `toJSON`, so `JSON.stringify` writes it without a change to a prototype.
 */
export function parseLossless(text: string): unknown {
  return parseIntegersAs(toObject, text);
}

function toObject(digits: string): object {
  return Object.defineProperty(Object(BigInt(digits)), "toJSON", { value: () => rawJSON?.(digits) });
}

/** Parses JSON, and converts each integer that a number would write with other digits. */
export function parseIntegersAs(convert: Convert, text: string): unknown {
  const value: unknown = JSON.parse(text);
  // A reviver could read the digits too, but takes a second for a million values.
  return rawJSON !== undefined && LONG_RUN.test(text) ? withDigits(value, JSON.parse(quoteLongIntegers(text)), convert) : value;
}

/** Converts the integers of valid JSON that a number would change to strings. */
function quoteLongIntegers(json: string): string {
  let isInString = false;
  return json.replace(TOKEN, (token) => {
    if (token === '"') isInString = !isInString;
    if (isInString || token === '"') return token;
    const number = Number(token);
    return Number.isFinite(number) && String(number) !== token ? `"${token}"` : token;
  });
}

/** Replaces the numbers of a value that are strings in its quoted copy. */
function withDigits(value: unknown, quoted: unknown, convert: Convert): unknown {
  if (typeof value === "number") return typeof quoted === "string" ? convert(quoted) : value;
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item, index) => withDigits(item, (quoted as unknown[])[index], convert));
  const fields = value as Record<string, unknown>;
  for (const name of Object.keys(fields)) fields[name] = withDigits(fields[name], (quoted as typeof fields)[name], convert);
  return fields;
}
