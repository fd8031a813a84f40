/*
 * The rules of oasdiff, a tool that finds breaking changes in OpenAPI documents, with a change for each.
 * Source: https://github.com/oasdiff/oasdiff, checker/rules.go at commit 001f320b91e0399dd7f1a6d90f1c9a8f213a240f.
 *
 * Left out are rules about things that this comparison does not read: deprecation and sunset dates, stability levels, webhooks, and
 * extensions. The library writes types with read-only or write-only properties twice, so that they need no separate rules.
 */

/** Level of a rule. Errors and warnings break clients, information does not. */
export type Level = "ERR" | "WARN" | "INFO";

/** A change of a schema, with the level of the rule for requests and for responses. */
export type SchemaRule = readonly [rule: string, before: object, after: object, request: Level, response: Level];

const text = { type: "string" };
const number = { type: "number" };
const list = { type: "array", items: text };
const object = { type: "object", properties: { a: text }, required: [] };
const bird = { type: "object", properties: { kind: { const: "bird" }, wings: number }, required: ["kind"] };
const fish = { type: "object", properties: { kind: { const: "fish" }, fins: number }, required: ["kind"] };

/** Returns the rules for an upper bound. */
function upper(rule: string, keyword: string, of: object): SchemaRule[] {
  return [
    [`${rule}-set`, of, { ...of, [keyword]: 5 }, "ERR", "INFO"],
    [`${rule}-unset`, { ...of, [keyword]: 5 }, of, "INFO", "ERR"],
    [`${rule}-decreased`, { ...of, [keyword]: 5 }, { ...of, [keyword]: 4 }, "ERR", "INFO"],
    [`${rule}-increased`, { ...of, [keyword]: 4 }, { ...of, [keyword]: 5 }, "INFO", "ERR"],
  ];
}

/** Returns the rules for a lower bound. */
function lower(rule: string, keyword: string, of: object): SchemaRule[] {
  return [
    [`${rule}-set`, of, { ...of, [keyword]: 2 }, "ERR", "INFO"],
    [`${rule}-unset`, { ...of, [keyword]: 2 }, of, "INFO", "ERR"],
    [`${rule}-increased`, { ...of, [keyword]: 2 }, { ...of, [keyword]: 3 }, "ERR", "INFO"],
    [`${rule}-decreased`, { ...of, [keyword]: 3 }, { ...of, [keyword]: 2 }, "INFO", "ERR"],
  ];
}

/** Returns the rules for a constraint that has no order. */
function form(rule: string, keyword: string, value: unknown, of: object): SchemaRule[] {
  return [
    [`${rule}-added`, of, { ...of, [keyword]: value }, "ERR", "INFO"],
    [`${rule}-removed`, { ...of, [keyword]: value }, of, "INFO", "ERR"],
  ];
}

/** `request-body-…`, `request-property-…`, `request-parameter-…`, `response-body-…` and `response-property-…`. */
export const SCHEMA_RULES: readonly SchemaRule[] = [
  ...upper("max", "maximum", number),
  ...upper("exclusive-max", "exclusiveMaximum", number),
  ...lower("min", "minimum", number),
  ...lower("exclusive-min", "exclusiveMinimum", number),
  ...upper("max-length", "maxLength", text),
  ...lower("min-length", "minLength", text),
  ...upper("max-items", "maxItems", list),
  ...lower("min-items", "minItems", list),
  ...upper("max-properties", "maxProperties", object),
  ...lower("min-properties", "minProperties", object),
  ...form("unique-items", "uniqueItems", true, list),
  ...form("pattern", "pattern", "^a+$", text),
  ["pattern-changed", { ...text, pattern: "^a+$" }, { ...text, pattern: "^b+$" }, "WARN", "WARN"],
  ["pattern-generalized", { ...text, pattern: "^a+$" }, { ...text, pattern: ".*" }, "INFO", "ERR"],
  ...form("multiple-of", "multipleOf", 4, number),
  ["multiple-of-changed", { ...number, multipleOf: 4 }, { ...number, multipleOf: 3 }, "ERR", "ERR"],
  ["multiple-of-generalized", { ...number, multipleOf: 4 }, { ...number, multipleOf: 2 }, "INFO", "ERR"],
  ["multiple-of-specialized", { ...number, multipleOf: 2 }, { ...number, multipleOf: 4 }, "ERR", "INFO"],
  ["became-enum", text, { ...text, enum: ["a", "b"] }, "ERR", "INFO"],
  ["became-not-enum", { ...text, enum: ["a", "b"] }, text, "INFO", "ERR"],
  ["enum-value-removed", { ...text, enum: ["a", "b"] }, { ...text, enum: ["a"] }, "ERR", "INFO"],
  ["enum-value-added", { ...text, enum: ["a"] }, { ...text, enum: ["a", "b"] }, "INFO", "WARN"],
  ["const-added", text, { ...text, const: "a" }, "ERR", "INFO"],
  ["const-removed", { ...text, const: "a" }, text, "INFO", "ERR"],
  ["const-changed", { ...text, const: "a" }, { ...text, const: "b" }, "ERR", "ERR"],
  ["became-nullable, as a union", text, { anyOf: [text, { type: "null" }] }, "INFO", "ERR"],
  ["became-nullable, as a list of types", text, { type: ["string", "null"] }, "INFO", "ERR"],
  ["became-nullable, as in OpenAPI 3.0", text, { ...text, nullable: true }, "INFO", "ERR"],
  ["became-not-nullable", { anyOf: [text, { type: "null" }] }, text, "ERR", "INFO"],
  ["type-generalized", { type: "integer" }, number, "INFO", "ERR"],
  ["type-specialized", number, { type: "integer" }, "ERR", "INFO"],
  ["type-changed", text, number, "ERR", "ERR"],
  ["type-changed, by the format", { ...text, format: "date" }, { ...text, format: "time" }, "ERR", "ERR"],
  ["type-specialized, by the format", text, { ...text, format: "date" }, "ERR", "INFO"],
  ["type-generalized, by the format", { ...text, format: "date" }, text, "INFO", "ERR"],
  ["type-generalized, by the size of a number", { type: "integer", format: "int32" }, { type: "integer", format: "int64" }, "INFO", "ERR"],
  ["type-specialized, by the size of a number", { type: "integer", format: "int64" }, { type: "integer", format: "int32" }, "ERR", "INFO"],
  ["type-generalized, by its bounds", { type: "integer", minimum: -5, maximum: 5 }, { type: "integer", format: "int64" }, "INFO", "ERR"],
  ["list-of-types-widened", { type: ["string", "number"] }, { type: ["string", "number", "boolean"] }, "INFO", "ERR"],
  ["list-of-types-narrowed", { type: ["string", "number"] }, text, "ERR", "INFO"],
  ["any-of-added", { anyOf: [bird] }, { anyOf: [bird, fish] }, "INFO", "ERR"],
  ["any-of-removed", { anyOf: [bird, fish] }, { anyOf: [bird] }, "ERR", "INFO"],
  ["one-of-added", { oneOf: [bird] }, { oneOf: [bird, fish] }, "INFO", "ERR"],
  ["one-of-removed", { oneOf: [bird, fish] }, { oneOf: [bird] }, "ERR", "INFO"],
  ["all-of-added", { allOf: [text] }, { allOf: [text, { maxLength: 5 }] }, "ERR", "INFO"],
  ["all-of-removed", { allOf: [text, { maxLength: 5 }] }, { allOf: [text] }, "INFO", "ERR"],
  ["all-of-added-annotation-only", { allOf: [text] }, { allOf: [text, { description: "A text." }] }, "INFO", "INFO"],
  ["all-of-removed-annotation-only", { allOf: [text, { description: "A text." }] }, { allOf: [text] }, "INFO", "INFO"],
  ...form("if", "if", { required: ["a"] }, object),
  ...form("then", "then", { required: ["b"] }, object),
  ...form("else", "else", { required: ["c"] }, object),
  ...form("contains", "contains", { const: "a" }, list),
  ...lower("min-contains", "minContains", { ...list, contains: { const: "a" } }),
  ...upper("max-contains", "maxContains", { ...list, contains: { const: "a" } }),
  ...form("dependent-required", "dependentRequired", { a: ["b"] }, object),
  [
    "dependent-required-changed",
    { ...object, dependentRequired: { a: ["b"] } },
    { ...object, dependentRequired: { a: ["c"] } },
    "ERR",
    "ERR",
  ],
  ...form("dependent-schema", "dependentSchemas", { a: { required: ["b"] } }, object),
  ...form("pattern-property", "patternProperties", { "^x": number }, object),
  ...form("property-names", "propertyNames", { maxLength: 5 }, object),
  ...form("unevaluated-items", "unevaluatedItems", number, list),
  ...form("unevaluated-properties", "unevaluatedProperties", number, object),
  ...form("content-schema", "contentSchema", object, text),
  ["content-media-type-changed", text, { ...text, contentMediaType: "application/json" }, "ERR", "ERR"],
  ["content-encoding-changed", text, { ...text, contentEncoding: "base64" }, "ERR", "ERR"],
  ["optional-property-added", object, { ...object, properties: { a: text, b: text } }, "INFO", "INFO"],
  ["required-property-added", object, { ...object, properties: { a: text, b: text }, required: ["b"] }, "ERR", "INFO"],
  [
    "required-property-added-with-default",
    object,
    { ...object, properties: { a: text, b: { ...text, default: "c" } }, required: ["b"] },
    "ERR",
    "INFO",
  ],
  ["optional-property-removed", object, { type: "object", properties: {}, required: [] }, "WARN", "INFO"],
  ["required-property-removed", { ...object, required: ["a"] }, { type: "object", properties: {}, required: [] }, "WARN", "ERR"],
  ["property-became-required", object, { ...object, required: ["a"] }, "ERR", "INFO"],
  ["property-became-optional", { ...object, required: ["a"] }, object, "INFO", "ERR"],
  ["default-value-added", text, { ...text, default: "a" }, "INFO", "INFO"],
];
