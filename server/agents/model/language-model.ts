import { createAnthropic } from "@ai-sdk/anthropic";
import { createOpenAICompatible } from "@ai-sdk/openai-compatible";
import type { LanguageModel } from "ai";
import { EnsembleLanguageModel } from "./ensemble-language-model.ts";
import type { ModelEndpoint } from "./model-request.ts";

/** Host whose newer models reject `max_tokens`. */
const OPENAI_HOST = "api.openai.com";

/**
 * Creates the client of an endpoint. Key and URL are always given, because the providers would otherwise read them from the
 * environment.
 */
export function languageModel({ api, url, model, key }: ModelEndpoint, fetch: typeof globalThis.fetch): LanguageModel {
  switch (api) {
    case "anthropic":
      return createAnthropic({ baseURL: url, apiKey: key ?? "none", fetch })(model);
    case "openai":
      return createOpenAICompatible({
        name: "openai",
        baseURL: url,
        ...(key === null ? {} : { apiKey: key }),
        includeUsage: true,
        fetch,
        ...(new URL(url).host === OPENAI_HOST ? { transformRequestBody: withCompletionTokens } : {}),
      })(model);
    case "ensemble":
      return new EnsembleLanguageModel({ url, model, key, fetch });
  }
}

function withCompletionTokens({ max_tokens: maxTokens, ...body }: Record<string, unknown>): Record<string, unknown> {
  return maxTokens === undefined ? body : { ...body, max_completion_tokens: maxTokens };
}
