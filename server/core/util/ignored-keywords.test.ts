import { jsonSchema } from "ai";
import { expect, test } from "vitest";
import { z } from "zod";
import { z as zod3 } from "zod/v3";
import { ignoredKeywordProblem } from "./ignored-keywords.ts";

const CITY = { type: "object", properties: { city: { type: "string" } }, required: ["city"] };
const withField = (city: object) => ({ ...CITY, properties: { city } });
const problemOf = (schema: object) => ignoredKeywordProblem(JSON.parse(JSON.stringify(schema)));

test.each<[string, object, string]>([
  ["Zod 4", z.object({ city: z.string() }), "z.toJSONSchema"],
  ["Zod 4 with a format", z.int(), "z.toJSONSchema"],
  ["Zod 3", zod3.object({ city: zod3.string() }), "z.toJSONSchema"],
  ["Valibot", { kind: "schema", type: "object", entries: {}, "~standard": { vendor: "valibot" } }, "z.toJSONSchema"],
  ["ArkType", { domain: "string", minLength: 4 }, "z.toJSONSchema"],
  ["Zod in a field", withField(z.string()), "at /properties/city"],
  ["OpenAI's wrapper", { type: "json_schema", json_schema: { name: "city", schema: CITY } }, 'field "json_schema"'],
  ["its inner wrapper", { name: "city", strict: true, schema: CITY }, 'field "schema"'],
  ["the AI SDK's wrapper", jsonSchema({ type: "object" }), 'field "jsonSchema"'],
  ["fields without properties", { type: "object", city: "string" }, '"city", and no constraint'],
  ["a text that is no note", { city: "x".repeat(999) }, '"city", and no constraint'],
  ["fields in a list", { type: "array", items: { city: "string" } }, '"city" at /items'],
  ["the same in a definition", { $defs: { A: { anyOf: [{ type: "object", fields: {} }] } } }, '"fields" at /$defs/A/anyOf/0'],
  ["an omitted letter", { ...CITY, requird: [] }, 'write "required"'],
  ["swapped letters", withField({ type: "string", maxLenght: 3 }), 'write "maxLength"'],
  ["a later draft", { $schema: "http://json-schema.org/draft-07/schema#", items: { prefixItems: [] } }, "draft-07 lacks"],
  ["another case", { ...CITY, additional_properties: false }, 'write "additionalProperties"'],
])("ignored constraints are found: %s", (_, schema, problem) => {
  expect(problemOf(schema)).toContain(problem);
});

test.each([
  {},
  { note: "x".repeat(1_000) },
  { type: "object", title: "City", "x-owner": { team: "maps" } },
  { ...CITY, name: "city", note: "", propertyOrdering: ["city"] },
  withField({ type: "number", unit: "km", nullable: true, example: { def: 1 } }),
  { properties: { def: {}, schema: true, requird: { const: { def: 1 } } } },
  z.toJSONSchema(z.object({ city: z.string().optional(), size: z.int() })),
])("annotations, data and the names of fields are not keywords: %#", (schema) => {
  expect(problemOf(schema)).toBeNull();
});
