import { expect, test } from "vitest";
import { chooseAssistant, readAssistant } from "./assistant.ts";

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

function read(env: Parameters<typeof readAssistant>[0], offered: string | null = null) {
  const problems: string[] = [];
  return { ...chooseAssistant({ ...readAssistant(env, problems), agentsFile: env.AGENTS_FILE ?? null }, offered), problems };
}

test("variables of other programs neither add an agent nor change its address", () => {
  expect(read(FOREIGN)).toEqual(read({}));
  expect(read({ ...FOREIGN, OPENAI_API_KEY: "o", AGENTS_FILE: "agents.json" })).toEqual(read({}));
  expect(read({ ANTHROPIC_API_KEY: "a", ANTHROPIC_BASE_URL: URL_OF_PROXY })).toEqual({
    ...read({ ANTHROPIC_API_KEY: "a" }),
    ignoresBaseUrl: true,
  });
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
  expect(read(env)).toEqual({ provider: ASSISTANT_PROVIDER, model: { ...fields, model: "mine" }, problems: [] });
});

test.each([
  [{ OLLAMA_HOST: "127.0.0.1" }, { ollamaUrl: "http://127.0.0.1:11434" }],
  [{ OLLAMA_HOST: "0.0.0.0:9000" }, { ollamaUrl: "http://127.0.0.1:9000" }],
  [{ OLLAMA_HOST: ":9000", GEMINI_API_KEY: "k" }, { ollamaUrl: "http://127.0.0.1:9000" }],
  [{ OLLAMA_HOST: "https://models.example/" }, { ollamaUrl: "https://models.example" }],
  [{ OLLAMA_HOST: ":9000", ASSISTANT_MODEL: "m" }, { model: { api: "ollama", url: "http://127.0.0.1:9000", model: "m" } }],
  [{ OLLAMA_HOST: "[", OPENAI_API_KEY: "o" }, { model: { api: "openai-responses", apiKey: "OPENAI_API_KEY", model: "gpt-6-astra" } }],
  [{ OPENAI_API_KEY: "o", ANTHROPIC_API_KEY: "a" }, { provider: "anthropic" }],
])("%j gives this assistant", (env, source) => {
  expect(read(env)).toMatchObject({ ...source, problems: [] });
});

test.each([
  [{}, null, undefined],
  [{}, "openai", "openai"],
  [{}, "gemini", undefined],
  [{ ASSISTANT_MODEL: "m" }, null, "anthropic"],
  [{ ASSISTANT_MODEL: "m" }, "openai", "openai"],
  [{ ASSISTANT_PROVIDER: "anthropic" }, "openai", "anthropic"],
  [{ ASSISTANT_PROVIDER: "none" }, "openai", undefined],
  [{ ANTHROPIC_API_KEY: "", OPENAI_API_KEY: "", OLLAMA_HOST: "[" }, "ollama", undefined],
])("beside a file, %j after the provider %s gives %s", (env, offered, provider) => {
  const result = read({ AGENTS_FILE: "agents.json", ANTHROPIC_API_KEY: "a", OPENAI_API_KEY: "o", ...env }, offered);
  expect({ provider: undefined, ...result }).toMatchObject({ provider, problems: [] });
});

test.each([
  [{ ASSISTANT_PROVIDER: "google" }, "must be one of anthropic, openai, ollama, gemini, azure, openrouter, none."],
  [{ ASSISTANT_PROVIDER: "openrouter", OPENAI_API_KEY: "o" }, "openrouter needs OPENROUTER_API_KEY"],
  [{ ASSISTANT_PROVIDER: "azure", AZURE_OPENAI_API_KEY: "z" }, "AZURE_OPENAI_ENDPOINT: must be"],
  [{ ASSISTANT_PROVIDER: "openai", OPENAI_API_KEY: "o", OPENAI_BASE_URL: "https://u:p@a.example" }, "OPENAI_BASE_URL: must be"],
  [{ ASSISTANT_PROVIDER: "none", ASSISTANT_MODEL: "m" }, "has no effect"],
  [{ OLLAMA_HOST: "[" }, "OLLAMA_HOST: must be"],
  [{ ASSISTANT_MODEL: "mine", GEMINI_API_KEY: "g" }, "needs ASSISTANT_PROVIDER"],
])("%j is rejected", (env, problem) => {
  expect(read(env).problems).toEqual([expect.stringContaining(problem)]);
});
