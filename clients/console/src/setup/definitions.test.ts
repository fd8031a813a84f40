import { expect, test } from "vitest";
import { baseUrlOf, freeAgentType, titleOfServer, withModel } from "./definitions.ts";

const LISTED = [
  { model: "large", title: "Large", contextTokens: 200_000 },
  { model: "tiny", title: "Tiny", contextTokens: 512 },
];

test("a new agent replaces no other", () => {
  expect(freeAgentType("openai", ["echo"])).toBe("openai");
  expect(freeAgentType("openai", ["openai", "openai-2"])).toBe("openai-3");
});

test("the URL of a request stands for the base of its API", () => {
  for (const path of ["", "/chat/completions", "/chat/completions/ "]) {
    expect(baseUrlOf(`https://models.example.com/v1${path}`)).toBe("https://models.example.com/v1");
  }
});

test("the agent of a server without a name is named after its model", () => {
  expect(titleOfServer("https://models.example.com/v1", "large")).toBe("models.example.com");
  for (const host of ["127.0.0.1", "localhost", "[::1]"]) expect(titleOfServer(`http://${host}:8080/v1`, "acme/large")).toBe("large");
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
