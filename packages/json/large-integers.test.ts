import { expect, test } from "vitest";
import { parseLossless } from "./large-integers.ts";

test("a large integer is written back and printed with its digits, by its own toJSON", () => {
  const text = '{"id":-1234567890123456789,"others":[9007199254740992,1000000000000000000,1.5,"9007199254740993"]}';
  const value = parseLossless(text) as { id: object; others: unknown };
  expect(JSON.stringify({ ...value })).toBe(text);
  expect([`${value.id}`, value.id.valueOf()]).toEqual(["-1234567890123456789", -1234567890123456789n]);
  expect(value.others).toEqual([2 ** 53, 1e18, 1.5, "9007199254740993"]);
  // Other tests in this thread may have imported `exact-json.ts`, which changes the prototype.
  expect(Object.hasOwn(value.id, "toJSON")).toBe(true);
});
