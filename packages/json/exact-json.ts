/*
 * JSON whose integers keep their digits. An integer that a number would change is a `bigint`, which survives `structuredClone`, compares by
 * value, and is not mistaken for an object.
 *
 * Importing this module lets `JSON.stringify` write a `bigint` in the whole thread. Therefore only programs import it, and libraries get
 * `parseExact` as an option or use `parseLossless`.
 */

import { parseIntegersAs, rawJSON } from "./large-integers.ts";

Object.defineProperty(BigInt.prototype, "toJSON", {
  value(this: bigint): object | bigint {
    return rawJSON?.(String(this)) ?? this;
  },
  writable: true,
  configurable: true,
});

/** Number of typed fields that `validateExact` rounds one by one. Each takes a validation of the whole value. */
const MAX_TYPED_FIELDS = 16;

/**
 * Does the same as `JSON.parse`, but returns an integer as `bigint` if a number would be written with other digits. So what was written
 * from a number is always read as a number.
 */
export function parseExact(text: string): unknown {
  return parseIntegersAs(BigInt, text);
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
