import * as fc from "fast-check";
import { expect, test } from "vitest";
import { exceededBound, outerFields } from "./json.ts";

const VALUE = fc.jsonValue({ stringUnit: fc.constantFrom(...'"\\[]{},ü') });

function count(value: unknown): number {
  if (typeof value !== "object" || value === null) return 0;
  return Object.values(value).reduce((sum: number, item) => sum + 1 + count(item), 0) || 1;
}

test("values are counted exactly, whatever the strings contain", async () => {
  await fc.assert(
    fc.property(VALUE, fc.nat(2), (value, indent) => {
      const list = ['"'.repeat(2500), value];
      const text = JSON.stringify(list, null, indent);
      expect([exceededBound(text, count(list), 1000), exceededBound(text, count(list) - 1, 1000)]).toEqual([null, "values"]);
    }),
  );
});

test.each(['["\\"\\', '["\\"', '["abc', "]]]]]"])("measuring ends for the invalid text %s", (text) => {
  expect(exceededBound(text, 2)).toBeNull();
});

test("the fields around nested values are read", async () => {
  await fc.assert(
    fc.property(VALUE, (value) => {
      const json = Buffer.from(JSON.stringify({ id: 1, nested: { value, id: 2 }, ref: '"]ü' }));
      expect(JSON.parse(outerFields(json))).toEqual({ id: 1, ref: '"]ü' });
    }),
  );
});
