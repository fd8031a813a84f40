import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { referencedName } from "../../spec/protocol/src/schema-parts.ts";

/** Keywords of JSON Schema that the TypeSpec library does not write, but other emitters do. */
export interface OtherKeywords {
  allOf?: JsonSchema[];
  oneOf?: JsonSchema[];
  nullable?: boolean;
}

/** Bounds of which the lower one applies if a value has to satisfy several. */
const LOWEST = /^(max|exclusiveMax|x-max)/;
/** Bounds of which the greater one applies. */
const GREATEST = /^(min|exclusiveMin)/;

/** Bounds that the format of a number stands for. 64 bits hold more than the numbers that all programs read exactly. */
const RANGES: Readonly<Record<string, JsonSchema>> = {
  int8: { minimum: -(2 ** 7), maximum: 2 ** 7 - 1 },
  int16: { minimum: -(2 ** 15), maximum: 2 ** 15 - 1 },
  int32: { minimum: -(2 ** 31), maximum: 2 ** 31 - 1 },
  int64: {},
  uint8: { minimum: 0, maximum: 2 ** 8 - 1 },
  uint16: { minimum: 0, maximum: 2 ** 16 - 1 },
  uint32: { minimum: 0, maximum: 2 ** 32 - 1 },
  uint64: { minimum: 0 },
  float: { minimum: -(2 ** 128), maximum: 2 ** 128 },
  double: {},
};

/** Returns a schema without references, `allOf`, `oneOf` and formats of numbers, which say the same as other keywords. */
export function resolved(protocol: ProtocolModel, schema: JsonSchema): JsonSchema {
  const { $ref, allOf = [], oneOf, nullable, ...own } = schema as JsonSchema & OtherKeywords;
  const parts = [...($ref === undefined ? [] : [{ $ref }]), ...allOf].map((part) =>
    resolved(protocol, "$ref" in part ? named(protocol, part) : part),
  );
  const whole = parts.reduce(combined, {});
  const plain = { ...combined(whole, own), ...(oneOf === undefined ? {} : { anyOf: oneOf }) };
  return withRange(nullable && plain.type !== undefined ? { ...plain, type: [...new Set([plain.type, "null"].flat())] } : plain);
}

/** Replaces the format of a number by its bounds. Drops `password`, which marks a secret and allows any text. */
function withRange(schema: JsonSchema): JsonSchema {
  const { format = "", ...rest } = schema;
  if (format === "password") return rest;
  return Object.hasOwn(RANGES, format) ? combined(rest, RANGES[format] ?? {}) : schema;
}

function named(protocol: ProtocolModel, { $ref = "", ...beside }: JsonSchema): JsonSchema {
  const found = protocol.$defs[referencedName($ref)];
  if (found === undefined) throw new Error(`${protocol.name} has no type for ${$ref}.`);
  return Object.keys(beside).length === 0 ? found : ({ ...beside, allOf: [found] } as JsonSchema);
}

/** Returns a schema for the values that satisfy two schemas. */
function combined(one: JsonSchema, other: JsonSchema): JsonSchema {
  const both: Record<string, unknown> = { ...one };
  for (const [keyword, value] of Object.entries(other)) {
    const known = both[keyword];
    if (known === undefined) both[keyword] = value;
    else if (keyword === "properties") both[keyword] = { ...(known as object), ...(value as object) };
    else if (keyword === "required") both[keyword] = [...new Set([...(known as string[]), ...(value as string[])])];
    else if (LOWEST.test(keyword)) both[keyword] = Math.min(known as number, value as number);
    else if (GREATEST.test(keyword)) both[keyword] = Math.max(known as number, value as number);
    else both[keyword] = value;
  }
  return both;
}
