import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import { Ajv } from "ajv";
import { expect, test } from "vitest";
import { breaking } from "./values.ts";

const ajv = new Ajv({ allErrors: true, strict: false, validateSchema: false });

test.each<JsonSchema>([
  { maxLength: 20, pattern: "^[A-Z]+-\\d+$" },
  { minLength: 12, maxLength: 12, pattern: "^\\d+$" },
  { pattern: "^[^,]*$" },
  { enum: [1, 2, 3] },
  { enum: ["a", "A", ""] },
  { const: true },
])("each rule of %j is broken by a derived value, and no such value is valid", (schema) => {
  const broken = breaking(schema, null).map(({ value }) => (ajv.validate(schema, value) ? [] : ajv.errors?.map(({ keyword }) => keyword)));
  expect(broken).not.toContainEqual([]);
  expect(new Set(broken.flat())).toEqual(new Set(Object.keys(schema)));
});
