import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { EnsembleAgent, ReasoningEffort } from "../../../../generated/gateway/types.ts";

/** Name of a provider in the `api` of a catalogue entry. */
export type ProviderName = EnsembleAgent["api"];

/** Properties in which the providers of models differ. */
export interface Provider {
  /** Client that speaks the provider's protocol. See `languageModel`. */
  readonly client: "chat" | "responses" | "anthropic" | "gemini" | "azure" | "openrouter" | "ensemble";
  /** Default base URL. Absent if each customer has their own. */
  readonly url?: string;
  /** Path of the API, which is added to a `url` that has only a prefix of it. */
  readonly path?: string;
  /** Header in which the client sends the key. */
  readonly keyHeader: string;
  /** Reasoning efforts that the protocol can express, lowest first. A model may accept fewer. */
  readonly efforts: readonly ReasoningEffort[];
  /** Source of the facts about a model. See `modelTraits`. Absent if there is none. */
  readonly traits?: "openai" | "anthropic" | "gemini" | "llama.cpp" | "ollama";
  /** Names of the models that read PDFs. Other models behind a compatible API may ignore one without an error. */
  readonly pdfModels?: RegExp;
  /** Whether the server cuts a request that exceeds the context, instead of rejecting it. */
  readonly cutsRequests?: true;
  /** Default limit of an answer, in tokens, if the provider requires one. */
  readonly outputTokens?: number;
  /** Whether requests name a deployment instead of a model. */
  readonly hasDeployments?: true;
}

const EFFORTS = ["none", "minimal", "low", "medium", "high", "xhigh", "max"] as const;
const OPENAI_PDF_MODELS = /(?:^|\/|ft:)(?:gpt-(?:4[o.]|[5-9])|o[13](?!-mini)|o4)/;
const OPENAI_URL = "https://api.openai.com/v1";

export const PROVIDERS: Readonly<Record<ProviderName, Provider>> = {
  openai: { client: "chat", url: OPENAI_URL, keyHeader: "authorization", efforts: EFFORTS },
  "openai-responses": {
    client: "responses",
    url: OPENAI_URL,
    keyHeader: "authorization",
    efforts: EFFORTS,
    traits: "openai",
    pdfModels: OPENAI_PDF_MODELS,
  },
  anthropic: {
    client: "anthropic",
    url: "https://api.anthropic.com/v1",
    keyHeader: "x-api-key",
    efforts: ["none", "low", "medium", "high", "xhigh", "max"],
    traits: "anthropic",
    pdfModels: /claude/,
    // The client assumes a low limit for models that it does not know.
    outputTokens: LIMITS.modelOutput,
  },
  gemini: {
    client: "gemini",
    url: "https://generativelanguage.googleapis.com",
    path: "/v1beta",
    keyHeader: "x-goog-api-key",
    efforts: ["minimal", "low", "medium", "high"],
    traits: "gemini",
    pdfModels: /gemini/,
  },
  azure: {
    client: "azure",
    path: "/openai/v1",
    keyHeader: "api-key",
    efforts: EFFORTS,
    traits: "openai",
    hasDeployments: true,
    pdfModels: OPENAI_PDF_MODELS,
  },
  openrouter: {
    client: "openrouter",
    url: "https://openrouter.ai",
    path: "/api/v1",
    keyHeader: "authorization",
    efforts: EFFORTS,
    pdfModels: new RegExp(`claude|gemini|${OPENAI_PDF_MODELS.source}`),
  },
  ollama: {
    client: "chat",
    url: "http://127.0.0.1:11434",
    path: "/v1",
    keyHeader: "authorization",
    efforts: ["none", "low", "medium", "high"],
    traits: "ollama",
    cutsRequests: true,
  },
  "llama.cpp": {
    client: "chat",
    url: "http://127.0.0.1:8080",
    path: "/v1",
    keyHeader: "authorization",
    efforts: EFFORTS,
    traits: "llama.cpp",
  },
  ensemble: { client: "ensemble", url: "http://127.0.0.1:5180", keyHeader: "authorization", efforts: [] },
};

/** Returns the provider of an entry and the base URL of its endpoint, without a slash at the end. */
export function providerAddress({ api, url: given }: Pick<EnsembleAgent, "api" | "url">): { api: ProviderName; url: string } {
  const { url: fallback = "", path = "" } = PROVIDERS[api];
  const base = (given ?? fallback).replace(/(?<!\/)\/+$/, "");
  const own = base.replace(/^https?:\/\/[^/]*/, "");
  const url = path.startsWith(`${own}/`) ? base + path.slice(own.length) : base;
  // OpenAI's current models accept tools only on its Responses API.
  return { api: api === "openai" && url === OPENAI_URL ? "openai-responses" : api, url };
}
