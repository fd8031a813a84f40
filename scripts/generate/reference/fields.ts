import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { referencedName } from "../../../spec/protocol/src/schema-parts.ts";
import { code, firstSentence, table } from "./markdown.ts";
import { toType } from "./page-links.ts";

type Definitions = ProtocolModel["$defs"];

const SCALARS = new Set<unknown>(["string", "integer", "number", "boolean"]);
/** Matches a first sentence that only names a type, without a unit or format. The description of a field replaces it. */
const LABEL = /^(?![^.]* in )[A-Za-z ,'-]{1,45}\.(?: |(?=\n)|$)/;

/** Renders the fields of an object as a table. @param $defs the types that fields may refer to */
export function fieldTable({ properties = {}, required = [] }: JsonSchema, $defs: Definitions): string {
  return table(
    ["field", "type", "required", "meaning"],
    Object.entries(properties).map(([name, schema]) => [
      code(name),
      typeText(schema, $defs),
      required.includes(name) ? "yes" : "",
      meaning(schema, $defs),
    ]),
  );
}

/** Returns the description of a value and its constraints in words, including those of a plain type that it names. */
export function meaning(schema: JsonSchema, $defs: Definitions, doc = schema.description): string {
  const value = schema.anyOf?.find((variant) => plainType(variant.items ?? variant, $defs)) ?? schema;
  const plain = plainType(value, $defs);
  const own = { ...plain, ...value, ...schema };
  const item = plainType(typeof own.additionalProperties === "object" ? own.additionalProperties : own.items, $defs);
  const text = doc
    ? `${doc} ${plain?.description?.replace(LABEL, "") ?? ""}`.trim()
    : (plain?.description ?? inheritedDescription(schema, $defs));
  const parts = [text, valuesSentence(plain), rulesSentence(own)];
  if (item !== undefined) parts.push("\n\nEach item:", item.description ?? "", valuesSentence(item), rulesSentence(item));
  return parts.filter((part) => part !== "").join(" ");
}

/** Returns the type that a schema refers to, if it is printed in place: a scalar, an enum or a list of these. */
function plainType(schema: JsonSchema | undefined, $defs: Definitions): JsonSchema | undefined {
  const resolve = (part?: JsonSchema) => (part?.$ref === undefined ? undefined : $defs[referencedName(part.$ref)]);
  const named = resolve(schema);
  const { type, anyOf } = resolve(named?.items) ?? named?.items ?? named ?? {};
  return (anyOf?.every((variant) => variant.type === "string") ?? SCALARS.has(type)) ? named : undefined;
}

function valuesSentence({ enum: values, anyOf = [] }: JsonSchema = {}): string {
  const known = values ?? anyOf.flatMap((variant) => variant.const ?? []);
  return known.length === 0 ? "" : `${known.length < anyOf.length ? "Known values:" : "One of"} ${known.map(literal).join(", ")}.`;
}

function rulesSentence(schema: JsonSchema): string {
  const rules = ruleTexts(schema).join(", ");
  return rules === "" ? "" : `${rules[0]?.toUpperCase()}${rules.slice(1)}.`;
}

/** Returns the description of a value that has none of its own: the summary of its type. Empty if the type has none either. */
function inheritedDescription(schema: JsonSchema, $defs: Definitions): string {
  if ("const" in schema) return "Always this value.";
  const type = $defs[schema.$ref?.slice("#/$defs/".length) ?? ""];
  return firstSentence(type?.description ?? "");
}

/** Returns a type in words, with links to named types. @param $defs types of which the plain ones get no link, because `meaning` describes them */
export function typeText(schema: JsonSchema, $defs: Definitions = {}): string {
  const { $ref, anyOf, enum: values, type, items, additionalProperties } = schema;
  const plain = plainType(schema, $defs);
  if (plain !== undefined) return plain.type === "array" ? typeText(plain, $defs) : String(plain.type ?? "string");
  if ($ref !== undefined) return toType(referencedName($ref));
  if ("const" in schema) return literal(schema.const);
  if (values !== undefined) return values.map(literal).join(", ");
  if (anyOf !== undefined) return anyOf.map((variant) => typeText(variant, $defs)).join(" or ");
  if (type === "array") return `array of ${items === undefined ? "any JSON" : typeText(items, $defs)}`;
  if (type === "object" && typeof additionalProperties === "object") return `map of ${typeText(additionalProperties, $defs)}`;
  if (type === undefined) return "any JSON";
  return Array.isArray(type) ? type.join(" or ") : type;
}

/** Returns the constraints of a value in words. */
export function ruleTexts(schema: JsonSchema): string[] {
  const { minLength, maxLength, minItems, maxItems, minimum, maximum, exclusiveMinimum, exclusiveMaximum, format } = schema;
  return [
    range(minLength, maxLength, "characters"),
    range(minItems, maxItems, "items"),
    range(minimum, maximum, ""),
    exclusiveMinimum === undefined ? "" : `more than ${exclusiveMinimum}`,
    exclusiveMaximum === undefined ? "" : `less than ${exclusiveMaximum}`,
    schema["x-max-bytes"] === undefined ? "" : `at most ${schema["x-max-bytes"]} bytes`,
    schema["x-max-json-bytes"] === undefined ? "" : `at most ${schema["x-max-json-bytes"]} bytes as JSON`,
    schema["x-pattern-message"] ??
      (schema.pattern === undefined || format === "uuid" || format === "date-time" ? "" : `matches ${code(schema.pattern)}`),
    format === undefined ? "" : `format ${format}`,
    schema.default === undefined ? "" : `default ${literal(schema.default)}`,
  ].filter((text) => text !== "");
}

function range(low: number | undefined, high: number | undefined, unit: string): string {
  const text =
    low === undefined ? (high === undefined ? "" : `at most ${high}`) : high === undefined ? `at least ${low}` : `${low} to ${high}`;
  return text === "" ? "" : `${text} ${(high ?? low) === 1 ? unit.replace(/s$/, "") : unit}`.trim();
}

function literal(value: unknown): string {
  return code(JSON.stringify(value));
}
