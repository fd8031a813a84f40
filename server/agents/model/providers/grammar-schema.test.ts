import { expect, test } from "vitest";
import { grammarSchema } from "./grammar-schema.ts";

test.each([
  [
    { type: "string", description: "A path.", minLength: 1, maxLength: 2000 },
    { type: "string", description: "A path. (maxLength: 2000)", minLength: 1 },
  ],
  [{ anyOf: [{ items: { pattern: "\\d+" } }] }, { anyOf: [{ items: { description: "(pattern: \\d+)" } }] }],
  [{ $defs: { a: true } }, { $defs: { a: { description: "Any value." } } }],
])("%j loses what llama.cpp cannot compile", (schema, expected) => {
  expect(grammarSchema(schema as never)).toEqual(expected);
});

test.each([
  { type: "string", maxLength: 1999 },
  { properties: { pattern: { type: "string" } }, required: ["pattern"], additionalProperties: false },
  { default: { pattern: "a" }, const: true },
])("%j stays unchanged", (schema) => {
  expect(grammarSchema(schema as never)).toEqual(schema);
});
