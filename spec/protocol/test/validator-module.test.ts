import { expect, test } from "vitest";
import { emitValidators, schemasOf } from "../src/emit/validators.ts";
import type { JsonSchema } from "../src/model.ts";

const NAME: JsonSchema = { type: "string", pattern: "^[a-z]+$", maxLength: 9 };
const TYPES: Record<string, JsonSchema> = {
  Name: NAME,
  Tree: { type: "object", properties: { name: { $ref: "#/$defs/Name" }, children: { type: "array", items: { $ref: "#/$defs/Tree" } } } },
  Wood: { type: "object", properties: { kind: { enum: ["oak", "fir"] }, tallest: { $ref: "#/$defs/Tree" } } },
};

function moduleOf($defs: Record<string, JsonSchema>): string {
  return emitValidators({ $defs }, schemasOf({ $defs }, Object.keys($defs)));
}

test("a new type adds declarations, and changes none of the others", () => {
  const declarations = (code: string) => code.split(/\n+(?=export |const |function )/).map((part) => part.trim());
  const added: JsonSchema = { type: "object", properties: { code: { type: "string", pattern: "^x" }, size: { enum: ["s", "m"] } } };
  const before = declarations(moduleOf(TYPES));
  expect(declarations(moduleOf({ Acorn: added, ...TYPES })).filter((part) => before.includes(part))).toEqual(before);
});

test("a description does not affect validators", () => {
  expect(moduleOf({ ...TYPES, Name: { ...NAME, description: "A name." } })).toBe(moduleOf(TYPES));
});

test("properties and literals that look like Ajv's names stay as they are", async () => {
  const names = ["schema", "validate", "pattern"].flatMap((prefix) => [0, 1, 2, 3, 10, 11, 12].map((number) => prefix + number));
  const properties = Object.fromEntries(names.map((name) => [name, { enum: [name, `"\\${name}`] }]));
  const code = moduleOf({ Odd: { type: "object", properties, required: names } }).replace(/^import .*$/m, "");
  const { Odd } = await import(`data:text/javascript;base64,${btoa(code)}`);
  const value = Object.fromEntries(names.map((name) => [name, name]));
  expect(Odd(value)).toBe(true);
  for (const name of names) expect([Odd({ ...value, [name]: `"\\${name}` }), Odd({ ...value, [name]: "other" })]).toEqual([true, false]);
});
