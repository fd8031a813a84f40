import type { KeyProvider } from "../../known-agents.ts";

/** A provider of models, and the environment variables by which programs reach it. */
export interface KeyProviderSettings {
  readonly name: KeyProvider;
  /** Variables with a key, in the order in which agents prefer them. */
  readonly keyVariables: readonly string[];
  /** Variables with the base URL. The first one that is set decides. */
  readonly urlVariables: readonly string[];
  readonly defaultUrl: string;
  /** Path that follows the base URL unless that contains it. */
  readonly version: string;
}

export const KEY_PROVIDERS: readonly KeyProviderSettings[] = [
  {
    name: "anthropic",
    keyVariables: ["ANTHROPIC_API_KEY", "ANTHROPIC_AUTH_TOKEN"],
    urlVariables: ["ANTHROPIC_BASE_URL", "ANTHROPIC_API_BASE"],
    defaultUrl: "https://api.anthropic.com",
    version: "/v1",
  },
  {
    name: "openai",
    keyVariables: ["CODEX_API_KEY", "OPENAI_API_KEY"],
    urlVariables: ["OPENAI_BASE_URL", "OPENAI_API_BASE"],
    defaultUrl: "https://api.openai.com/v1",
    version: "",
  },
  {
    name: "gemini",
    keyVariables: ["GEMINI_API_KEY", "GOOGLE_GENERATIVE_AI_API_KEY", "GOOGLE_API_KEY"],
    urlVariables: ["GOOGLE_GEMINI_BASE_URL", "GEMINI_API_BASE"],
    defaultUrl: "https://generativelanguage.googleapis.com",
    version: "/v1beta",
  },
  {
    name: "vertex",
    keyVariables: ["GOOGLE_API_KEY"],
    urlVariables: ["GOOGLE_VERTEX_BASE_URL"],
    defaultUrl: "https://aiplatform.googleapis.com",
    version: "/v1beta1",
  },
];

export const KEY_VARIABLES: readonly string[] = [...new Set(KEY_PROVIDERS.flatMap(({ keyVariables }) => keyVariables))];
