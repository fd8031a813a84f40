import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import { codePoints } from "../../generated/runtime/validation.ts";

/** A character with one code point, two UTF-16 units and four bytes. */
const ASTRAL = "😀";
const UUID = "7c9e6679-7425-40de-944b-e07fc1f90ae7";

/** Valid texts for fields with a pattern. */
export const FORMS = [UUID, "a", "127.0.0.1:4100", "QUJD", "7", "0".repeat(64), "0".repeat(8), "0".repeat(40), "UTC", "a.a", "2026-03-12"];

/** Texts that a pattern may have to reject. */
const NASTY = [
  "",
  " ",
  "a b",
  "../../etc/passwd",
  ".",
  "..",
  "a//b",
  "%zz",
  "ünïcödé",
  "a\u0000b",
  "a\u0007b",
  "aaaaaaaa\n",
  "\ud83d",
  "QUJ",
  "host:port",
  `${UUID}0`,
  `{${UUID}}`,
  UUID.replaceAll("-", ""),
  UUID.replace("7", "g"),
];

/** Returns true if a text matches the pattern of a schema, both with and without the `u` flag. */
export function hasForm({ pattern }: JsonSchema, text: string): boolean {
  return pattern === undefined || (new RegExp(pattern).test(text) && new RegExp(pattern, "u").test(text));
}

/** Returns true if a text satisfies the length limits of a schema. */
export function isWithin(schema: JsonSchema, text: string): boolean {
  const { minLength = 0, maxLength = Number.POSITIVE_INFINITY, "x-max-bytes": maxBytes = Number.POSITIVE_INFINITY } = schema;
  return codePoints(text) >= minLength && codePoints(text) <= maxLength && Buffer.byteLength(text) <= maxBytes;
}

/** Returns a valid text for a schema. @throws Error if none is known */
export function textFor(schema: JsonSchema): string {
  const found = schema.enum?.[0] ?? FORMS.find((text) => hasForm(schema, text) && isWithin(schema, text));
  if (typeof found !== "string")
    throw new Error(
      `No sample text matches the pattern ${schema.pattern}: add the field to valid-full, or for a parameter a text to FORMS.`,
    );
  return found;
}

/** Prefixes and suffixes of texts whose pattern requires one. */
const FRAMES = [
  ["", ":4100"],
  ["", "@example.com"],
  ["https://", ""],
  ["UTC/", ""],
  ["body.", ""],
  ["/", ""],
] as const;

/** Returns valid texts with this number of code points: with one and with two UTF-16 units each. */
export function textsOfLength(schema: JsonSchema, size: number): string[] {
  const valid = (texts: readonly string[]) => texts.filter((text) => codePoints(text) === size && hasForm(schema, text));
  const plain = valid(["a".repeat(size), ASTRAL.repeat(size)]);
  if (plain.length > 0) return [...new Set(plain)];
  const framed = FRAMES.map(([head, tail]) => `${head}${"a".repeat(Math.max(0, size - head.length - tail.length))}${tail}`);
  return valid(framed).slice(0, 1);
}

/** Returns texts with this size in bytes that satisfy all other constraints. */
export function textsOfBytes({ "x-max-bytes": _bound, ...schema }: JsonSchema, size: number): string[] {
  const made = [ASTRAL.repeat(Math.floor(size / 4)) + "a".repeat(size % 4), "é".repeat(Math.floor(size / 2)) + "a".repeat(size % 2)];
  return made.filter((text) => hasForm(schema, text) && isWithin(schema, text));
}

/** Returns texts that satisfy the length limits but not the pattern. */
export function textsOfWrongForm(schema: JsonSchema): string[] {
  if (schema.pattern === undefined) return [];
  const { pattern, minLength = 0 } = schema;
  const isWrong = (text: string) => isWithin(schema, text) && !new RegExp(pattern).test(text) && !new RegExp(pattern, "u").test(text);
  if (NASTY.some(isWrong)) return NASTY.filter(isWrong);
  // The length is fixed, or the pattern excludes only a few characters.
  const repeated = Array.from({ length: 128 }, (_, code) => String.fromCharCode(code).repeat(Math.max(1, minLength)));
  return repeated.filter(isWrong).slice(-2);
}
