import { Ajv } from "ajv";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parseExact, validateExact } from "./exact-json.ts";

const ID = 1234567890123456789n;

test("integers keep their digits at every place of a text, also through a copy for another thread", async () => {
  const integers = fc.oneof(fc.bigInt(-(2n ** 55n), 2n ** 55n), fc.bigInt(-(2n ** 64n), 2n ** 64n), fc.bigInt());
  await fc.assert(
    fc.property(fc.string({ unit: "grapheme" }), fc.array(integers), integers, (name, list, last) => {
      for (const text of [`${last}`, `[${JSON.stringify(name)},${[...list, last]}]`, `{"__proto__":{${JSON.stringify(name)}:${last}}}`]) {
        expect(JSON.stringify(structuredClone(parseExact(text)))).toBe(text);
      }
    }),
    { numRuns: 1000 },
  );
  expect(parseExact(`[\n\t9007199254740993 , "€", 1e2]`)).toEqual([9007199254740993n, "€", 100]);
});

test("digits in strings stay, and the last of two equal names wins", () => {
  const text = String.raw`{"a\\":${ID},"b\": ${ID}":"\\\", ${ID}","c":${ID},"c":1}`;
  expect(parseExact(text)).toEqual({ "a\\": ID, [`b": ${ID}`]: `\\", ${ID}`, c: 1 });
  expect(() => parseExact(`{${ID}:1}`)).toThrow(SyntaxError);
});

test("what was written from numbers is read as numbers, and so are fractions and exponents", () => {
  const numbers = [2 ** 53, 1e18, Number(ID), 1e21, 0.1 + 0.2, `${ID}`];
  expect(parseExact(JSON.stringify(numbers))).toEqual(numbers);
  expect(parseExact(`[${ID}.0,${ID}e0,1e-${ID},${"9".repeat(400)}]`)).toEqual([Number(ID), Number(ID), 0, Number.POSITIVE_INFINITY]);
});

const validate = new Ajv().compile({
  type: "object",
  properties: {
    "a/b": { anyOf: [{ type: "null" }, { type: "number" }] },
    counts: { type: "array", items: { type: "integer", minimum: 0 } },
    free: { type: "object" },
  },
});

test("validation rounds typed fields, and leaves free ones", () => {
  const value = { "a/b": ID, counts: [1, ID], free: { id: ID } };
  expect(validateExact(validate, value)).toBe(true);
  expect(value).toEqual({ "a/b": Number(ID), counts: [1, Number(ID)], free: { id: ID } });
  expect(validateExact(validate, { counts: Array(100_000).fill(ID) })).toBe(true);
});

test.each([
  [{ free: ID }, "must be object"],
  [{ counts: [-ID] }, "must be >= 0"],
  [ID, "must be object"],
])("validation rejects what it rejects as a number: %#", (value, message) => {
  expect(validateExact(validate, value)).toBe(false);
  expect(validate.errors).toMatchObject([{ message }]);
});
