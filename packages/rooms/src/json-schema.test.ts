import { expect, test } from "vitest";
import { jsonSchema } from "./json-schema.ts";

const check = (schema: object, value: unknown) => jsonSchema(schema)["~standard"].validate(value);

test("a JSON Schema accepts matching data, and names the invalid field", () => {
  const schema = {
    type: "object",
    required: ["text"],
    properties: { text: { type: "string", minLength: 1 }, "a/b": { enum: ["x", "y"] } },
  };
  expect(check(schema, { text: "hi", more: 1 })).toEqual({ value: { text: "hi", more: 1 } });
  expect(check(schema, {})).toEqual({ issues: [{ path: [], message: "must have required property 'text'" }] });
  expect(check(schema, { text: "" })).toMatchObject({ issues: [{ path: ["text"] }] });
  expect(check(schema, { text: "hi", "a/b": "z" })).toEqual({
    issues: [{ path: ["a/b"], message: "must be equal to one of the allowed values: x, y" }],
  });
});

test.each([
  ["no schema", { type: "objekt" }, "is invalid"],
  ["a pattern", { properties: { name: { pattern: "(a+)+$" } } }, "'pattern'"],
  ["a pattern within a list", { anyOf: [{ items: { pattern: "a" } }] }, "'pattern'"],
  ["references that double", { $defs: { a: { allOf: [{ $ref: "#/$defs/b" }, { $ref: "#/$defs/b" }] }, b: {} } }, "'$ref'"],
  ["a pattern below a dependency with the name of a keyword", { dependencies: { const: { pattern: "a" } } }, "'pattern'"],
  ["comparing all items", { uniqueItems: true }, "'uniqueItems'"],
])("%s is rejected", (_name, schema, problem) => {
  expect(() => jsonSchema(schema)).toThrow(expect.objectContaining({ code: "INVALID_REQUEST", message: expect.stringContaining(problem) }));
});

test("a property may have the name of a keyword", () => {
  const schema = { type: "object", properties: { pattern: { type: "string" }, uniqueItems: { const: { $ref: 1 } } } };
  expect(check(schema, { pattern: "(a+)+$", uniqueItems: { $ref: 1 } })).toHaveProperty("value");
});

test("a schema may have 16 KiB and no more", () => {
  const schema = (size: number) => ({ description: "x".repeat(size - '{"description":""}'.length) });
  expect(check(schema(16_384), 1)).toEqual({ value: 1 });
  expect(() => jsonSchema(schema(16_385))).toThrow("16384 bytes");
});

test("a schema that takes the name of the meta-schema does not affect later ones", () => {
  jsonSchema({ $id: "https://json-schema.org/draft/2020-12/schema", type: "string" });
  expect(jsonSchema({ type: "number" })["~standard"].validate(1)).toEqual({ value: 1 });
  expect(() => jsonSchema({ type: "text" })).toThrow("is invalid");
});

test("a large schema checks only small data", () => {
  const schema = { items: { enum: Array.from({ length: 1997 }, (_, index) => index) } };
  expect(check(schema, Array(999).fill(0))).toHaveProperty("value");
  expect(check(schema, Array(1000).fill(0))).toEqual({ issues: [{ message: expect.stringContaining("more than the 1000 values") }] });
});
