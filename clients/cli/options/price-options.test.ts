import { expect, test } from "vitest";
import { priceOfOptions } from "./price-options.ts";

const STORED = { inputTokens: "0.3", outputTokens: "1.5", cachedInputTokens: "0.03", turn: "1", reserve: "1.5", models: { m: {} } };

test.each([
  [{ "input-price": "0.5" }, {}, { inputTokens: "0.5" }],
  [{ "output-price": "3" }, {}, { outputTokens: "3", reserve: "3" }],
  [{ "output-price": "3" }, { reserve: "50" }, { outputTokens: "3", reserve: "50" }],
  [{ reserve: "9" }, {}, { reserve: "9" }],
  [{ "cache-read-price": "" }, {}, { cachedInputTokens: undefined }],
])("%j changes only what it names, and a default reserve (stored: %j)", (options, stored, changes) => {
  expect(priceOfOptions(options, { ...STORED, ...stored })).toEqual({ ...STORED, ...changes });
});

test.each([undefined, { reserve: "1", turn: "1", inputTokens: "0", outputTokens: "0" }])(
  "a first price for tokens names input and output (stored: %j)",
  (stored) => {
    for (const option of ["input-price", "output-price", "cache-read-price"]) {
      expect(() => priceOfOptions({ [option]: "2" }, stored)).toThrow("both input and output");
    }
    expect(priceOfOptions({ "input-price": "2", "output-price": "0" }, stored)).toMatchObject({ outputTokens: "0", reserve: "2" });
    expect(priceOfOptions({ "turn-price": "2" }, stored)).toEqual({ turn: "2", reserve: "2" });
  },
);
