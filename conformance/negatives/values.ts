import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import type { Kind } from "./case.ts";
import { textsOfBytes, textsOfLength, textsOfWrongForm } from "./texts.ts";

/** A value for a field, with the constraint that it violates. */
export interface Trial {
  kind: Kind;
  value: unknown;
}

/** A value of each JSON type. */
const OF_EVERY_TYPE: readonly [type: string, value: unknown][] = [
  ["boolean", true],
  ["integer", 7],
  ["number", 1.5],
  ["string", "text"],
  ["array", [1]],
  ["object", { a: 1 }],
];

/** Returns values of all types that the schemas do not allow. */
export function ofWrongType(schemas: readonly JsonSchema[], isNullable: boolean): Trial[] {
  const types = new Set(schemas.flatMap(({ type }) => type ?? OF_EVERY_TYPE.map(([name]) => name)));
  const isAny = schemas.some(({ type }) => type === undefined);
  const fits = (type: string) => types.has(type) || (type === "integer" && types.has("number"));
  const wrong = OF_EVERY_TYPE.filter(([type]) => !fits(type)).map(
    ([type, value]): Trial => ({
      kind: type === "number" && types.has("integer") ? "not-integer" : "wrong-type",
      value,
    }),
  );
  // A number in a string is a string.
  const asText: Trial[] = types.has("integer") || types.has("number") ? [{ kind: "wrong-type", value: "7" }] : [];
  const nothing: Trial[] = isNullable || isAny ? [] : [{ kind: "null", value: null }];
  return [...nothing, ...wrong, ...(types.has("string") ? [] : asText)];
}

/** Returns values of the right type that violate a constraint. */
export function breaking(schema: JsonSchema, item: unknown): Trial[] {
  return [...breakingBounds(schema), ...breakingTexts(schema), ...breakingSizes(schema, item)];
}

/** Returns values that are just valid. */
export function atLimit(schema: JsonSchema, item: unknown): Trial[] {
  const { minLength, maxLength, minimum, maximum, minItems, maxItems } = schema;
  const bytes = schema["x-max-bytes"];
  const texts = [
    ...(minLength === undefined ? [] : textsOfLength(schema, minLength)),
    ...(maxLength === undefined
      ? []
      : textsOfLength(schema, maxLength).filter((text) => bytes === undefined || Buffer.byteLength(text) <= bytes)),
    ...(bytes === undefined ? [] : textsOfBytes(schema, bytes)),
  ];
  const items = [minItems, maxItems].flatMap((count) => (count === undefined ? [] : [Array.from({ length: count }, () => item)]));
  const size = schema["x-max-json-bytes"];
  const sized = size === undefined ? [] : [ofJsonSize(schema, size, item)];
  const numbers = [minimum, maximum].filter((bound) => bound !== undefined);
  return [...new Set<unknown>([...texts, ...numbers, ...items, ...sized])].map((value) => ({ kind: "at-limit", value }));
}

function breakingBounds({ minimum, maximum }: JsonSchema): Trial[] {
  return [
    ...(minimum === undefined ? [] : [{ kind: "too-small" as const, value: minimum - 1 }]),
    // Skip to the next representable number if `maximum + 1` rounds to `maximum`.
    ...(maximum === undefined ? [] : [{ kind: "too-large" as const, value: maximum + 1 === maximum ? maximum + 2 : maximum + 1 }]),
  ];
}

function breakingTexts(schema: JsonSchema): Trial[] {
  const { minLength, maxLength } = schema;
  const trials = (kind: Kind, values: readonly unknown[]) => values.map((value): Trial => ({ kind, value }));
  const allowed = "const" in schema ? [schema.const] : schema.enum;
  const bytes = schema["x-max-bytes"];
  return [
    ...trials("too-short", minLength === undefined || minLength === 0 ? [] : ["a".repeat(minLength - 1)]),
    ...trials("too-long", maxLength === undefined ? [] : tooLongTexts(schema, maxLength)),
    ...trials("too-many-bytes", bytes === undefined ? [] : textsOfBytes(schema, bytes + 1)),
    ...trials("wrong-form", textsOfWrongForm(schema)),
    ...trials("not-in-enum", valuesOutside(allowed ?? [])),
  ];
}

/** Prefers texts that match the pattern, which then violate nothing but the limit. */
function tooLongTexts(schema: JsonSchema, maxLength: number): string[] {
  const matching = textsOfLength(schema, maxLength + 1);
  return matching.length > 0 ? matching : ["a".repeat(maxLength + 1)];
}

function valuesOutside(allowed: readonly unknown[]): unknown[] {
  const [first] = allowed;
  if (typeof first === "number") return [Math.max(...allowed.filter((one) => typeof one === "number")) + 1];
  const others = typeof first === "string" ? ["nonsense", otherCase(first), ` ${first}`, ""] : [!first];
  return allowed.length === 0 ? [] : others.filter((one) => !allowed.includes(one));
}

function otherCase(text: string): string {
  const upper = text.toUpperCase();
  return upper === text ? text.toLowerCase() : upper;
}

function breakingSizes(schema: JsonSchema, item: unknown): Trial[] {
  const { minItems, maxItems } = schema;
  const size = schema["x-max-json-bytes"];
  const many = (count: number) => Array.from({ length: count }, () => item);
  return [
    ...(minItems === undefined ? [] : [{ kind: "too-few-items" as const, value: many(minItems - 1) }]),
    ...(maxItems === undefined ? [] : [{ kind: "too-many-items" as const, value: many(maxItems + 1) }]),
    ...(size === undefined ? [] : [{ kind: "too-large-as-json" as const, value: ofJsonSize(schema, size + 1, item) }]),
  ];
}

/** Length of a text well below the size limit of a single value. */
const PIECE = 500_000;

/** Returns a value with exactly this size as JSON. */
function ofJsonSize({ type, properties = {} }: JsonSchema, size: number, item: unknown): unknown {
  // An object with fields may reject other ones, so the text becomes a key of a map in it.
  const map = Object.keys(properties).find((name) => properties[name]?.additionalProperties !== undefined);
  const filled = (text: string): unknown => (type !== "object" ? text : map === undefined ? { a: text } : { [map]: { [text]: "" } });
  if (type !== "array") return filled("x".repeat(size - Buffer.byteLength(JSON.stringify(filled("")))));
  const holding = (text: string) => ({ ...(item as object), value: text });
  const piece = Buffer.byteLength(JSON.stringify([holding("x".repeat(PIECE))]));
  const items = Array.from({ length: Math.floor(size / piece) }, () => holding("x".repeat(PIECE)));
  const rest = size - Buffer.byteLength(JSON.stringify([...items, holding("")]));
  return [...items, holding("x".repeat(rest))];
}
