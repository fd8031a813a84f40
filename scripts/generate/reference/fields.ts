import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { referencedName } from "../../../spec/protocol/src/schema-parts.ts";
import { code, firstSentence, table } from "./markdown.ts";
import { toType } from "./page-links.ts";

type Definitions = ProtocolModel["$defs"];

/** Renders the fields of an object as a table. @param $defs the types that fields may refer to */
export function fieldTable({ properties = {}, required = [] }: JsonSchema, $defs: Definitions): string {
  return table(
    ["field", "type", "required", "meaning"],
    Object.entries(properties).map(([name, schema]) => [
      code(name),
      typeText(schema),
      required.includes(name) ? "yes" : "",
      meaning(schema, $defs),
    ]),
  );
}

/** Returns the description of a value and its constraints in words. */
export function meaning(schema: JsonSchema, $defs: Definitions, doc = schema.description): string {
  const rules = ruleTexts(schema).join(", ");
  const constraints = rules === "" ? "" : `${rules[0]?.toUpperCase()}${rules.slice(1)}.`;
  return [doc || inheritedDescription(schema, $defs), constraints].filter((part) => part !== "").join(" ");
}

/** Returns the description of a value that has none of its own: the summary of its type. Empty if the type has none either. */
export function inheritedDescription(schema: JsonSchema, $defs: Definitions): string {
  if ("const" in schema) return "Always this value.";
  const type = $defs[schema.$ref?.slice("#/$defs/".length) ?? ""];
  return firstSentence(type?.description ?? "");
}

/** Returns a type in words, with links to named types. */
export function typeText(schema: JsonSchema): string {
  const { $ref, anyOf, enum: values, type, items, additionalProperties } = schema;
  if ($ref !== undefined) return toType(referencedName($ref));
  if ("const" in schema) return literal(schema.const);
  if (values !== undefined) return values.map(literal).join(", ");
  if (anyOf !== undefined) return anyOf.map(typeText).join(" or ");
  if (type === "array") return `array of ${items === undefined ? "any JSON" : typeText(items)}`;
  if (type === "object" && typeof additionalProperties === "object") return `map of ${typeText(additionalProperties)}`;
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
    schema["x-pattern-message"] ?? (schema.pattern === undefined ? "" : `matches ${code(schema.pattern)}`),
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
