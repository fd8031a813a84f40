import { expect, test } from "vitest";
import { readAssistant } from "./assistant.ts";

const URL_OF_PROXY = "https://a.example/v1";
/** Variables that other programs read. */
const FOREIGN = {
  GEMINI_API_KEY: "g",
  GOOGLE_GENERATIVE_AI_API_KEY: "g",
  AZURE_OPENAI_API_KEY: "z",
  AZURE_OPENAI_ENDPOINT: "https://b.example/",
  OPENROUTER_API_KEY: "r",
  OPENAI_BASE_URL: URL_OF_PROXY,
};

function read(env: Parameters<typeof readAssistant>[0]) {
  const problems: string[] = [];
  return { ...readAssistant(env, problems), problems };
}

test("variables of other programs neither add an agent nor change its address", () => {
  expect(read(FOREIGN)).toEqual(read({}));
  expect(read({ ...FOREIGN, OPENAI_API_KEY: "o", AGENTS_FILE: "agents.json" })).toEqual(read({}));
  for (const OPENAI_BASE_URL of [URL_OF_PROXY, "not a URL"]) {
    expect(read({ OPENAI_API_KEY: "o", OPENAI_BASE_URL })).toEqual({ ...read({ OPENAI_API_KEY: "o" }), ignoresBaseUrl: true });
  }
});

test.each([
  ["openai", { api: "openai-responses", apiKey: "OPENAI_API_KEY", url: URL_OF_PROXY }],
  ["gemini", { api: "gemini", apiKey: "GEMINI_API_KEY" }],
  ["azure", { api: "azure", apiKey: "AZURE_OPENAI_API_KEY", url: "https://b.example/" }],
  ["openrouter", { api: "openrouter", apiKey: "OPENROUTER_API_KEY" }],
])("ASSISTANT_PROVIDER=%s selects that provider", (ASSISTANT_PROVIDER, fields) => {
  const env = { ...FOREIGN, ANTHROPIC_API_KEY: "a", OPENAI_API_KEY: "o", ASSISTANT_PROVIDER, ASSISTANT_MODEL: "mine" };
  expect(read(env)).toEqual({ ...read({}), assistant: { ...fields, model: "mine" } });
});

test.each([
  [{ ASSISTANT_PROVIDER: "google" }, "must be one of anthropic, openai, ollama, gemini, azure, openrouter."],
  [{ ASSISTANT_PROVIDER: "openrouter", OPENAI_API_KEY: "o" }, "openrouter needs OPENROUTER_API_KEY"],
  [{ ASSISTANT_PROVIDER: "azure", AZURE_OPENAI_API_KEY: "z" }, "AZURE_OPENAI_ENDPOINT: must be"],
  [{ ASSISTANT_PROVIDER: "openai", OPENAI_API_KEY: "o", OPENAI_BASE_URL: "https://u:p@a.example" }, "OPENAI_BASE_URL: must be"],
  [{ ASSISTANT_PROVIDER: "gemini", GEMINI_API_KEY: "g", AGENTS_FILE: "agents.json" }, "has no effect with AGENTS_FILE"],
  [{ ASSISTANT_MODEL: "mine", GEMINI_API_KEY: "g" }, "needs ASSISTANT_PROVIDER"],
])("%j is rejected", (env, problem) => {
  expect(read(env).problems).toEqual([expect.stringContaining(problem)]);
});
