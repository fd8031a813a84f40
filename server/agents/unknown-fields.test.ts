import { expect, test } from "vitest";
import { unknownFieldsOf } from "./unknown-fields.ts";

test.each([
  [{ runtime: "ensemble", tool: [] }, "tool", "tools"],
  [{ runtime: "ensemble", api_key: "KEY" }, "api_key", "apiKey"],
  [{ runtime: "ensemble", baseURL: "" }, "baseURL", "url"],
  [{ runtime: "acp", passenv: [] }, "passenv", "passEnv"],
  [{ runtime: "demo", pricing: { reserv: "1" } }, "pricing/reserv", "reserve"],
  [{ runtime: "podium", pricing: { models: { large: { inputToken: "1" } } } }, "pricing/models/large/inputToken", "inputTokens"],
])("%j has an unknown field", (entry, field, nearest) => {
  expect(unknownFieldsOf(entry)).toEqual([{ field, problem: `is not a known field. The nearest known one is ${nearest}` }]);
});

test("the keys of records are free, and an unknown runtime has no fields to compare", () => {
  expect(unknownFieldsOf({ runtime: "acp", args: ["a"], env: { A: "b" }, pricing: { cost: { USD: "1" } } })).toEqual([]);
  expect(unknownFieldsOf({ runtime: "podium", config: { any: { thing: [{ deep: 1 }] } } })).toEqual([]);
  expect(unknownFieldsOf({ runtime: "cloud", region: "north" })).toEqual([]);
});
