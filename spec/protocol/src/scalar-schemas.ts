import { type EncodeData, getEncode, type ModelProperty, type Program, type Scalar, type Type } from "@typespec/compiler";
import type { JsonSchema } from "./model.ts";

/** Schemas of TypeSpec's standard scalars. Unlisted ones are strings. */
const STANDARD_SCALARS: Readonly<Record<string, JsonSchema>> = {
  boolean: { type: "boolean" },
  integer: { type: "integer" },
  safeint: { type: "integer" },
  int64: { type: "integer", format: "int64" },
  uint64: { type: "integer", format: "uint64" },
  int8: { type: "integer", minimum: -(2 ** 7), maximum: 2 ** 7 - 1 },
  int16: { type: "integer", minimum: -(2 ** 15), maximum: 2 ** 15 - 1 },
  int32: { type: "integer", minimum: -(2 ** 31), maximum: 2 ** 31 - 1 },
  uint8: { type: "integer", minimum: 0, maximum: 2 ** 8 - 1 },
  uint16: { type: "integer", minimum: 0, maximum: 2 ** 16 - 1 },
  uint32: { type: "integer", minimum: 0, maximum: 2 ** 32 - 1 },
  numeric: { type: "number" },
  float: { type: "number" },
  float64: { type: "number" },
  float32: { type: "number" },
  decimal: { type: "number" },
  decimal128: { type: "number" },
  utcDateTime: { type: "string", format: "date-time" },
  offsetDateTime: { type: "string", format: "date-time" },
  plainDate: { type: "string", format: "date" },
  plainTime: { type: "string", format: "time" },
  duration: { type: "string", format: "duration" },
  url: { type: "string", format: "uri" },
  bytes: { type: "string", contentEncoding: "base64" },
};

/** Formats of dates and durations by encoding. For any other encoding, the format has its name. */
const ENCODING_FORMATS: Readonly<Record<string, string>> = {
  rfc3339: "date-time",
  rfc7231: "http-date",
  unixTimestamp: "unixtime",
  ISO8601: "duration",
};

/** Returns the schema of a standard scalar. */
export function standardScalarSchema({ name }: Scalar): JsonSchema {
  return STANDARD_SCALARS[name] ?? { type: "string" };
}

/**
 * Returns the schema of a value encoded by `@encode`; undefined without `@encode`.
 *
 * @param plain returns the schema of the value without the encoding
 */
export function encodedSchema(program: Program, target: Scalar | ModelProperty, plain: () => JsonSchema): JsonSchema | undefined {
  const encode = getEncode(program, target);
  return encode === undefined ? undefined : withEncoding(encode, target.kind === "Scalar" ? target : target.type, plain());
}

/** Encodes the members of a union separately, because null has no encoding. */
function withEncoding(encode: EncodeData, type: Type, plain: JsonSchema): JsonSchema {
  if (type.kind === "Union" && plain.anyOf !== undefined) {
    const members = [...type.variants.values()].map((variant) => variant.type);
    return { ...plain, anyOf: plain.anyOf.map((schema, index) => withEncoding(encode, members[index] ?? type, schema)) };
  }
  const standard = standardScalarName(type);
  if (standard === undefined && plain.type !== "array") return plain;
  return schemaOfEncoding(encode, standard, plain);
}

function schemaOfEncoding({ encoding, type }: EncodeData, encoded: string | undefined, plain: JsonSchema): JsonSchema {
  if (encoded === "bytes") {
    const { contentEncoding: _, ...text } = plain;
    return encoding === undefined ? text : { ...text, type: "string", contentEncoding: encoding };
  }
  const wire = STANDARD_SCALARS[standardScalarName(type) ?? "string"] ?? { type: "string" };
  return encoding === undefined || encoding === "string" ? wire : { ...wire, format: ENCODING_FORMATS[encoding] ?? encoding };
}

/** Returns the name of the standard scalar that a type is or extends. */
function standardScalarName(type: Type): string | undefined {
  if (type.kind !== "Scalar") return undefined;
  return type.namespace?.name === "TypeSpec" || type.baseScalar === undefined ? type.name : standardScalarName(type.baseScalar);
}
