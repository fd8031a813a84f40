import { z } from "zod";
import { parsedLargeJson } from "../../../core/util/json.ts";
import type { ModelEndpoint, ModelTraits } from "../model-request.ts";
import { fetchWithin } from "./fetch-within.ts";
import { withHeaders } from "./language-model.ts";
import { OllamaApi } from "./ollama-api.ts";
import { PROVIDERS, type Provider } from "./providers.ts";

/** Time in which a server must describe its model, in ms. */
const TIMEOUT_MS = 3_000;

/** The fields of llama.cpp's `/props` that are used. */
const LlamaProps = z.object({
  default_generation_settings: z.object({ n_ctx: z.int().positive() }),
  chat_template_caps: z.object({ supports_reasoning_effort: z.boolean().optional() }).optional(),
});

interface Facts {
  /** Absent if they are not known. */
  readonly efforts?: readonly string[] | undefined;
  readonly contextTokens?: number | undefined;
}

const SOURCES: Readonly<Record<NonNullable<Provider["traits"]>, (endpoint: ModelEndpoint, mayLoad: boolean) => Promise<Facts>>> = {
  async openai({ model }) {
    const { openaiModelCapabilities } = await import("@ai-sdk/openai");
    return reasoningFacts(openaiModelCapabilities(model)?.endpoints.responses?.capabilities.reasoning);
  },
  async anthropic({ model }) {
    const { anthropicModelCapabilities } = await import("@ai-sdk/anthropic");
    const reasoning = anthropicModelCapabilities(model)?.endpoints.messages?.capabilities.reasoning;
    if (reasoning?.support !== true) return reasoningFacts(reasoning);
    // For older models, the client converts an effort to a budget of tokens.
    const efforts = reasoning.adaptive ? (reasoning.efforts ?? []) : ["low", "medium", "high"];
    return { efforts: reasoning.canDisable ? ["none", ...efforts] : efforts };
  },
  async gemini({ model }) {
    const { googleModelCapabilities } = await import("@ai-sdk/google");
    return reasoningFacts(googleModelCapabilities(model)?.endpoints.generateContent?.capabilities.reasoning);
  },
  async "llama.cpp"(endpoint) {
    const response = await authorizedFetch(endpoint)(`${serverRootUrl(endpoint)}/props?${new URLSearchParams({ model: endpoint.model })}`, {
      redirect: "error",
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    const { default_generation_settings: settings, chat_template_caps: template } = LlamaProps.parse(
      await parsedLargeJson(await response.text()),
    );
    // The server can turn reasoning off by itself. Other efforts are up to the model's template.
    return { contextTokens: settings.n_ctx, efforts: template?.supports_reasoning_effort ? PROVIDERS["llama.cpp"].efforts : ["none"] };
  },
  async ollama(endpoint, mayLoad) {
    return {
      contextTokens: await new OllamaApi(serverRootUrl(endpoint), authorizedFetch(endpoint)).contextTokens(endpoint.model, mayLoad),
    };
  },
};

/** Returns the address under which a local server has its own API. */
function serverRootUrl({ url }: ModelEndpoint): string {
  return url.replace(/\/v1$/, "");
}

function authorizedFetch(endpoint: ModelEndpoint): typeof fetch {
  const send = withHeaders(endpoint, fetchWithin(endpoint.networks));
  return (input, init) => {
    const headers = new Headers(init?.headers);
    headers.set("authorization", `Bearer ${endpoint.key}`);
    return send(input, { ...init, headers });
  };
}

function reasoningFacts(reasoning: { readonly support: unknown; readonly efforts?: readonly string[] | undefined } | undefined): Facts {
  return { efforts: reasoning?.support === false ? [] : reasoning?.efforts };
}

/**
 * Returns what the provider's package or server knows about a model. Never rejects: a request reports a server that is down.
 *
 * @param mayLoad whether the server may load the model to find out
 */
export async function modelTraits(endpoint: ModelEndpoint, mayLoad: boolean): Promise<ModelTraits> {
  const provider = PROVIDERS[endpoint.api];
  const facts: Facts = provider.traits === undefined ? {} : await SOURCES[provider.traits](endpoint, mayLoad).catch(() => ({}));
  const { efforts, contextTokens = null } = facts;
  return { efforts: efforts === undefined ? null : provider.efforts.filter((effort) => efforts.includes(effort)), contextTokens };
}
