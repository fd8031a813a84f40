// Generated from spec/protocol/runtime/json.ts by `npm run generate`. Do not edit.

/** Serializes a value of a record or an array. Numbers and booleans need no conversion. */
type Write<T> = (value: T) => string | number | boolean;

/** Parses JSON. Integers of up to 20 digits that a number would round become `bigint`; those of 64 bits have no more. */
export function parseJson(text: string): unknown {
  // Most texts contain no number of this length, and a reviver is slow.
  if (!/\d{16}/.test(text)) return JSON.parse(text);
  return JSON.parse(text, exactly as (name: string, value: unknown) => unknown);
}

function exactly(_name: string, value: unknown, { source = "" }: { source?: string }): unknown {
  return typeof value === "number" && !Number.isSafeInteger(value) && /^-?\d{1,20}$/.test(source) ? BigInt(source) : value;
}

/** Serializes any JSON value. Throws for numbers that JSON does not have, which `JSON.stringify` would replace by null. */
export function jsonOf(value: unknown): string {
  const text = textOf(value);
  if (text === undefined) return "null";
  if (text.includes("null")) checkNumbers(value);
  return text;
}

/** Functions of `JSON` that TypeScript does not know yet. */
const { rawJSON } = JSON as unknown as { rawJSON(text: string): object };

function textOf(value: unknown): string | undefined {
  try {
    return JSON.stringify(value);
  } catch (error) {
    // The reason is a bigint, or a cycle, for which the second attempt fails as well.
    if (!(error instanceof TypeError)) throw error;
    return JSON.stringify(value, (_name, part: unknown) => (typeof part === "bigint" ? rawJSON(String(part)) : part));
  }
}

/** Returns a number as it is. Throws if it is not finite, because JSON has no such numbers. */
export function jsonNumber(value: number): number {
  if (!Number.isFinite(value)) throw notInSpec(value);
  return value;
}

/** Serializes a 64-bit integer. Throws for numbers that are not integers, or so large that they may have been rounded. */
export function jsonInteger(value: number | bigint): string {
  if (typeof value !== "bigint" && !Number.isSafeInteger(value)) throw notInSpec(value);
  return String(value);
}

/** Serializes a text, number, boolean or null. Throws for objects, whose fields the spec does not name. */
export function jsonScalar(value: unknown): string {
  if (typeof value === "bigint") return String(value);
  if (typeof value === "object" && value !== null) throw notInSpec(value);
  return jsonOf(value);
}

/** Serializes an object with arbitrary names. */
export function jsonRecord<T>(value: Readonly<Record<string, T>>, write: Write<T>): string {
  return `{${jsonFields(value, NONE, write).slice(1)}}`;
}

const NONE: ReadonlySet<string> = new Set();

/** Serializes the fields of an object except for the known ones, each after a comma. */
export function jsonFields<T>(value: object, known: ReadonlySet<string>, write: Write<T>): string {
  let json = "";
  for (const [name, field] of Object.entries(value) as [string, T][]) {
    if (field !== undefined && !known.has(name)) json += `,${JSON.stringify(name)}:${write(field)}`;
  }
  return json;
}

/** Returns the error for a value that the spec does not allow. It does not contain texts, which may be secret. */
export function notInSpec(value: unknown): TypeError {
  return new TypeError(`The spec does not allow this value: ${typeof value === "number" ? value : typeof value}.`);
}

function checkNumbers(value: unknown): void {
  if (typeof value === "number") jsonNumber(value);
  else if (typeof value === "object" && value !== null) for (const part of Object.values(value)) checkNumbers(part);
}
