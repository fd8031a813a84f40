/*
 * JSON whose integers keep their digits. An integer that a number would change is a `bigint`, which survives `structuredClone`, compares by
 * value, and is not mistaken for an object.
 *
 * Importing this module lets `JSON.stringify` write a `bigint` in the whole thread. Therefore only programs import it, and libraries get
 * `parseExact` as an option.
 */

/** Older browsers lack it. They get rounded numbers. */
const { rawJSON } = JSON as { rawJSON?: (text: string) => object };

Object.defineProperty(BigInt.prototype, "toJSON", {
  value(this: bigint): object | bigint {
    return rawJSON?.(String(this)) ?? this;
  },
  writable: true,
  configurable: true,
});

/** The first 16 digits of an integer, from which a number can round. Spelled out, because `\d{16}` searches ten times slower. */
const LONG_RUN = new RegExp(String.raw`${String.raw`\d`.repeat(16)}(?<![\d."]\d{16})`);
/** An escape, a quote, or a long integer. */
const TOKEN = /\\.|"|(?<![\d.eE+-])-?\d{16,}(?![\d.eE])/g;
/** Number of typed fields that `validateExact` rounds one by one. Each takes a validation of the whole value. */
const MAX_TYPED_FIELDS = 16;

/**
 * Does the same as `JSON.parse`, but returns an integer as `bigint` if a number would be written with other digits. So what was written
 * from a number is always read as a number.
 */
export function parseExact(text: string): unknown {
  const value: unknown = JSON.parse(text);
  // A reviver could read the digits too, but takes a second for a million values.
  return rawJSON !== undefined && LONG_RUN.test(text) ? withDigits(value, JSON.parse(quoteLongIntegers(text))) : value;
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
function withDigits(value: unknown, quoted: unknown): unknown {
  if (typeof value === "number") return typeof quoted === "string" ? BigInt(quoted) : value;
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item, index) => withDigits(item, (quoted as unknown[])[index]));
  const fields = value as Record<string, unknown>;
  for (const name of Object.keys(fields)) fields[name] = withDigits(fields[name], (quoted as typeof fields)[name]);
  return fields;
}

/** A validator of Ajv. */
interface Validator {
  (value: unknown): boolean;
  errors?: readonly { readonly instancePath: string }[] | null;
}

/**
 * Validates a result of `parseExact`. Replaces each `bigint` in a typed field by a number, so that only free JSON keeps them. Accepts every
 * value that is valid with rounded integers.
 */
export function validateExact(validate: Validator, value: unknown): boolean {
  for (let fields = 0; !validate(value); fields++) {
    const hasRounded = fields < MAX_TYPED_FIELDS && validate.errors?.some(({ instancePath }) => roundAt(value, instancePath));
    if (!hasRounded) return roundIntegers(value) && validate(value);
  }
  return true;
}

/** Whether a value contains a `bigint`. */
export function hasBigInt(value: unknown): boolean {
  return typeof value === "object" && value !== null ? Object.values(value).some(hasBigInt) : typeof value === "bigint";
}

/** Replaces every `bigint` within a value by a number. Returns whether there was one. */
export function roundIntegers(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  let hasRounded = false;
  for (const name of Object.keys(value)) hasRounded = roundField(value, name) || roundIntegers(Reflect.get(value, name)) || hasRounded;
  return hasRounded;
}

/** Replaces the `bigint` at a JSON Pointer by a number. Returns whether there was one. */
function roundAt(root: unknown, pointer: string): boolean {
  const names = pointer.split("/").map((name) => name.replaceAll("~1", "/").replaceAll("~0", "~"));
  const parent = names.slice(1, -1).reduce<unknown>((outer, name) => Object(outer)[name], root);
  return roundField(Object(parent), names.at(-1) ?? "");
}

function roundField(parent: object, name: string): boolean {
  const value: unknown = Reflect.get(parent, name);
  return typeof value === "bigint" && Reflect.set(parent, name, Number(value));
}
