/** A validation error, as reported by Ajv. */
export interface ValidationError {
  instancePath: string;
  keyword: string;
  params: Record<string, unknown>;
  message?: string;
}

/** Validates a value, fills in defaults and converts UUIDs to lower case. If it returns false, `errors` contains the reasons. */
export interface Validator {
  (value: unknown): boolean;
  errors?: ValidationError[] | null;
}

const HIGH_SURROGATE_FIRST = 0xd800;
const HIGH_SURROGATE_LAST = 0xdbff;
const LOW_SURROGATE_LAST = 0xdfff;

/** Returns the length of a text in Unicode code points. */
export function codePoints(text: string): number {
  const units = text.length;
  let count = units;
  for (let index = 0; index < units - 1; index++) {
    const unit = text.charCodeAt(index);
    if (unit >= HIGH_SURROGATE_FIRST && unit <= HIGH_SURROGATE_LAST && (text.charCodeAt(index + 1) & 0xfc00) === 0xdc00) {
      count--;
      index++;
    }
  }
  return count;
}

const encoder = new TextEncoder();
/** Maximum length for counting in JavaScript. For longer texts, `TextEncoder` is faster. */
const SHORT = 200;

/** Returns the size of a text in bytes of UTF-8. An unpaired surrogate counts as three bytes, the size of its replacement character. */
export function utf8Bytes(text: string): number {
  if (text.length > SHORT) return encoder.encode(text).length;
  let bytes = text.length;
  for (let index = 0; index < text.length; index++) {
    const unit = text.charCodeAt(index);
    if (unit < 0x80) continue;
    if (unit < 0x800) bytes += 1;
    else if (isPairAt(text, index, unit)) {
      bytes += 2;
      index++;
    } else bytes += 2;
  }
  return bytes;
}

/** Returns the size of a parsed JSON value in bytes when serialized again. */
export function jsonBytes(value: unknown): number {
  switch (typeof value) {
    case "string":
      return jsonTextBytes(value);
    case "number":
      return Number.isFinite(value) ? String(value).length : 4;
    case "bigint":
      return String(value).length;
    case "boolean":
      return value ? 4 : 5;
    case "object":
      if (value === null) return 4;
      return Array.isArray(value) ? arrayBytes(value) : objectBytes(value);
    default:
      return 4;
  }
}

function arrayBytes(items: readonly unknown[]): number {
  let bytes = items.length === 0 ? 2 : 1 + items.length;
  for (let index = 0; index < items.length; index++) bytes += jsonBytes(items[index]);
  return bytes;
}

function objectBytes(value: object): number {
  let bytes = 1;
  for (const name of Object.keys(value)) bytes += jsonTextBytes(name) + 2 + jsonBytes((value as Record<string, unknown>)[name]);
  return bytes === 1 ? 2 : bytes;
}

function jsonTextBytes(text: string): number {
  if (text.length > SHORT) return encoder.encode(JSON.stringify(text)).length;
  let bytes = text.length + 2;
  for (let index = 0; index < text.length; index++) {
    const unit = text.charCodeAt(index);
    if (unit < 0x80) {
      if (unit < 0x20) bytes += SHORT_ESCAPES.has(unit) ? 1 : 5;
      else if (unit === 0x22 || unit === 0x5c) bytes += 1;
    } else if (unit < 0x800) bytes += 1;
    else if (isPairAt(text, index, unit)) {
      bytes += 2;
      index++;
    } else bytes += unit >= HIGH_SURROGATE_FIRST && unit <= LOW_SURROGATE_LAST ? 5 : 2;
  }
  return bytes;
}

/** Control characters with a two-character escape in JSON: backspace, tab, line feed, form feed, carriage return. */
const SHORT_ESCAPES: ReadonlySet<number> = new Set([0x08, 0x09, 0x0a, 0x0c, 0x0d]);

function isPairAt(text: string, index: number, unit: number): boolean {
  return unit >= HIGH_SURROGATE_FIRST && unit <= HIGH_SURROGATE_LAST && (text.charCodeAt(index + 1) & 0xfc00) === 0xdc00;
}

/**
 * Returns true if a text is a safe integer in plain notation, or for the type `number` any finite decimal. That may have an exponent,
 * because each language prints some fractions with one.
 */
export function isNumeral(text: string, type: string): boolean {
  if (type === "integer") return /^-?\d{1,16}$/.test(text) && Number.isSafeInteger(Number(text));
  return /^-?\d+(\.\d+)?(e[+-]?\d+)?$/i.test(text) && Number.isFinite(Number(text));
}

/** Limits of a 64-bit integer. */
export interface LongLimits {
  format?: string;
  minimum?: number;
  maximum?: number;
  exclusiveMinimum?: number;
  exclusiveMaximum?: number;
}

/** Returns true for a 64-bit integer within its limits. A number must be so small that it cannot have been rounded. */
export function isLong(value: unknown, limits: LongLimits): boolean {
  if (typeof value !== "bigint" && !Number.isSafeInteger(value)) return false;
  const integer = BigInt(value as number | bigint);
  const fits = limits.format === "uint64" ? BigInt.asUintN(64, integer) : BigInt.asIntN(64, integer);
  return (
    fits === integer &&
    integer >= (limits.minimum ?? integer) &&
    integer <= (limits.maximum ?? integer) &&
    (limits.exclusiveMinimum === undefined || integer > limits.exclusiveMinimum) &&
    (limits.exclusiveMaximum === undefined || integer < limits.exclusiveMaximum)
  );
}

/** Adds the fields that an object does not have itself, even if it inherits one with the same name. */
export function fillIn(value: object, defaults: Readonly<Record<string, unknown>>): void {
  for (const [name, fallback] of Object.entries(defaults)) {
    if (Object.hasOwn(value, name)) continue;
    Object.defineProperty(value, name, { value: structuredClone(fallback), enumerable: true, writable: true, configurable: true });
  }
}

const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

/** Replaces a UUID in an object or array by its lower case. RFC 9562 permits both cases in input. */
export function lowerUuid(text: string, parent: object | undefined, key: PropertyKey): void {
  const lower = text.toLowerCase();
  if (lower !== text && parent !== undefined && UUID.test(lower)) Reflect.set(parent, key, lower);
}

/** A time of RFC 3339. A plus sign that was not escaped in a URL arrives as a space. */
const TIME = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d):([0-5]\d|60)(?:\.(\d+))?(?:Z|([+ -])([01]\d|2[0-3]):([0-5]\d))$/i;
/** Range of the times whose year has four digits, in Unix ms. */
const [FIRST_TIME, LAST_TIME] = [-62_167_219_200_000, 253_402_300_799_999];

/**
 * Returns a time of RFC 3339 in UTC with milliseconds; undefined if the text is none, or the time does not exist. A leap second becomes the
 * millisecond before it.
 */
export function utcTime(text: string): string | undefined {
  const [, day, minute, second, fraction = "", sign, hours = 0, minutes = 0] = TIME.exec(text) ?? [];
  const isLeap = second === "60";
  const local = `${day}T${minute}:${isLeap ? "59.999" : `${second}.${fraction.slice(0, 3).padEnd(3, "0")}`}Z`;
  // `Date` turns February 30 into a day of March.
  if (new Date(local).toJSON() !== local) return undefined;
  const offsetMs = (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
  const utc = new Date(Math.min(Math.max(Date.parse(local) - offsetMs, FIRST_TIME), LAST_TIME)).toISOString();
  return isLeap && !utc.endsWith("T23:59:59.999Z") ? undefined : utc;
}

/** Replaces a time in an object or array by its `utcTime`. Returns false if it has none. */
export function normalizeTime(text: string, parent: object | undefined, key: PropertyKey): boolean {
  const time = utcTime(text);
  if (time !== undefined && parent !== undefined) Reflect.set(parent, key, time);
  return time !== undefined;
}

/** Converts validation errors to the form sent to clients: a JSON Pointer and a message. */
export function explain(errors: readonly ValidationError[] | null | undefined): { path: string; message: string }[] {
  // Errors of the keyword "if" only say that there are others.
  const reasons = (errors ?? []).filter(({ keyword }) => keyword !== "if");
  return reasons.map((error) => {
    const missing = error.keyword === "required" ? error.params["missingProperty"] : undefined;
    if (typeof missing === "string") return { path: `${error.instancePath}/${missing}`, message: "is required" };
    const allowed = error.keyword === "enum" ? error.params["allowedValues"] : undefined;
    if (Array.isArray(allowed)) return { path: error.instancePath, message: `must be one of ${allowed.join(", ")}` };
    return { path: error.instancePath, message: error.message ?? "is not valid" };
  });
}
