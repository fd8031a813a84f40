import { expect, test } from "vitest";
import { freeAgentType, withModel } from "./definitions.ts";

const LISTED = [
  { model: "large", title: "Large", contextTokens: 200_000 },
  { model: "tiny", title: "Tiny", contextTokens: 512 },
];

test("a new agent replaces no other", () => {
  expect(freeAgentType("openai", ["echo"])).toBe("openai");
  expect(freeAgentType("openai", ["openai", "openai-2"])).toBe("openai-3");
});

test("a model has its listed context if the gateway accepts that size", () => {
  expect(withModel({ api: "openai" }, "large", LISTED, true)).toEqual({
    api: "openai",
    model: "large",
    contextTokens: 200_000,
    models: [{ model: "tiny", title: "Tiny" }],
  });
});

test("a change keeps the fields that the form lacks, but not the context of another model", () => {
  const stored = { api: "openai", model: "large", contextTokens: 50_000, instructions: "Be brief." } as const;
  expect(withModel(stored, "large", LISTED, false)).toEqual(stored);
  expect(withModel(stored, "typed", LISTED, false)).toEqual({ api: "openai", model: "typed", instructions: "Be brief." });
  expect(withModel({ ...stored, models: [{ model: "own" }] }, "own", LISTED, true).models).toEqual([
    { model: "large", contextTokens: 50_000 },
  ]);
});
