import { expect, test } from "vitest";
import type { EnsembleAgent } from "../../../../generated/gateway/types.ts";
import { entryModels, modelEndpoint, unsupportedSettings } from "./model-entry.ts";
import { ModelSelection } from "./model-selection.ts";
import { providerAddress } from "./providers.ts";

const entry = (fields: Partial<EnsembleAgent>): EnsembleAgent => ({ runtime: "ensemble", api: "openai", model: "m", ...fields });

test.each<[Pick<EnsembleAgent, "api" | "url">, string, string]>([
  [{ api: "openai" }, "openai-responses", "https://api.openai.com/v1"],
  [{ api: "openai", url: "http://a.example/" }, "openai", "http://a.example"],
  [{ api: "azure", url: "https://a.example/" }, "azure", "https://a.example/openai/v1"],
  [{ api: "azure", url: "https://a.example/openai" }, "azure", "https://a.example/openai/v1"],
  [{ api: "llama.cpp", url: "http://a.example/v1/" }, "llama.cpp", "http://a.example/v1"],
  [{ api: "gemini", url: "http://a.example/v1" }, "gemini", "http://a.example/v1"],
])("%j uses %s at %s", (given, api, url) => {
  expect(providerAddress(given)).toEqual({ api, url });
});

test.each<[Partial<EnsembleAgent>, string]>([
  [{ api: "azure" }, "url is required"],
  [{ api: "azure", url: "https://a.example/openai/deployments/d/chat/completions" }, "Remove its path"],
  [{ api: "azure", url: "https://a.example/openai/responses" }, "Remove its path"],
  [{ deployment: "d" }, "deployment is not supported"],
  [{ api: "ensemble", reasoningEffort: "low" }, "reasoningEffort low is not supported by the api ensemble. Remove it."],
  [{ api: "gemini", models: [{ model: "n", reasoningEffort: "max" }] }, "models/0/reasoningEffort max is not supported"],
  [{ models: [{ model: "n" }, { model: "n" }] }, "models/1 repeats"],
  [{ headers: { "X Y": "a" } }, "HTTP does not allow"],
  [{ headers: { X: "a\nb" } }, "HTTP does not allow"],
  [{ headers: { Host: "a" } }, "sets itself"],
  [{ apiKey: "KEY", secretHeaders: { Authorization: "OTHER" } }, "sets already"],
  [{ headers: { x: "a" }, secretHeaders: { X: "OTHER" } }, "sets already"],
])("%j is rejected", (fields, problem) => {
  expect(unsupportedSettings(entry(fields))).toEqual([expect.stringContaining(problem)]);
});

test("headers are secret by their field or their name, also without their scheme", () => {
  const headers = entry({ headers: { Authorization: "Bearer a", "X-Team": "b" }, secretHeaders: { "X-Proxy": "NO_SUCH_VARIABLE" } });
  expect(modelEndpoint(headers, () => "c").secrets).toEqual(["c", "Bearer a", "a"]);
  expect(() => modelEndpoint(headers, () => null)).toThrow("Store the credential NO_SUCH_VARIABLE");
});

test("each model has its own context and efforts, and keeps the chosen effort only if it supports it", async () => {
  const choices = entryModels(entry({ models: [{ model: "large", contextTokens: 3000 }, { model: "plain" }] }));
  const selection = await ModelSelection.create({
    choices,
    endpoint: modelEndpoint(entry({}), () => null),
    traitsOf: async ({ model }) => ({ efforts: model === "plain" ? null : ["low"], contextTokens: 4096 }),
  });
  await selection.set("reasoning_effort", "low");
  expect(selection.current).toMatchObject({ contextTokens: 4096, endpoint: { model: "m", reasoningEffort: "low" } });
  await selection.set("model", "large");
  expect(selection.current).toMatchObject({ contextTokens: 3000, endpoint: { model: "large", reasoningEffort: "low" } });
  await selection.set("model", "plain");
  expect(selection.current.endpoint.reasoningEffort).toBeUndefined();
  expect(selection.options.map(({ optionId }) => optionId)).toEqual(["model"]);
  await expect(selection.set("reasoning_effort", "low")).rejects.toThrow("does not offer");
});
