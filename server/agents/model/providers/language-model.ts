import { APICallError, defaultSettingsMiddleware, type LanguageModelMiddleware, wrapLanguageModel } from "ai";
import { NO_ANSWER_TEXT } from "../model-messages.ts";
import type { ModelEndpoint } from "../model-request.ts";
import { EnsembleLanguageModel } from "./ensemble-language-model.ts";
import { grammarSchema } from "./grammar-schema.ts";
import { PROVIDERS, type Provider } from "./providers.ts";

/** Wordings of chat templates, and of Mistral's API. */
const WRONG_ROLE_ORDER = /roles must alternate|Unexpected role \W*user\W* after role/i;
const NO_ANSWER: Prompt[number] = { role: "assistant", content: [{ type: "text", text: NO_ANSWER_TEXT }] };

type Model = ReturnType<typeof wrapLanguageModel>;
type ProviderOptions = NonNullable<Parameters<typeof defaultSettingsMiddleware>[0]["settings"]["providerOptions"]>;

/** Arguments of a provider's client. Key and URL are always given, because the client would otherwise read them from the environment. */
interface Connection {
  readonly baseURL: string;
  readonly apiKey: string;
  readonly fetch: typeof globalThis.fetch;
}

/** Statuses of a server that lacks an API. */
const NO_SUCH_API: ReadonlySet<number | undefined> = new Set([404, 405, 501]);

/** Base URLs of the servers that were found to have chat completions, but no Responses API. */
const chatOnly = new Set<string>();

/** Any server of chat completions may be a local one. */
const GRAMMAR_SCHEMAS: LanguageModelMiddleware = {
  async transformParams({ params }) {
    const tools = params.tools?.map((tool) =>
      tool.type === "function" ? { ...tool, inputSchema: grammarSchema(tool.inputSchema) } : tool,
    );
    return tools === undefined ? params : { ...params, tools };
  },
};

/** Each package is loaded when its provider is first used. */
const CLIENTS: Readonly<Record<Provider["client"], (endpoint: ModelEndpoint, connection: Connection) => Promise<Model>>> = {
  async chat(endpoint, connection) {
    const { createOpenAICompatible } = await import("@ai-sdk/openai-compatible");
    const client = createOpenAICompatible({ name: "openai", includeUsage: true, ...connection });
    return wrapLanguageModel({ model: client(endpoint.model), middleware: [GRAMMAR_SCHEMAS, alternatingRoles(endpoint)] });
  },
  async responses(endpoint, connection) {
    const { createOpenAI, openaiModelCapabilities } = await import("@ai-sdk/openai");
    const openai = createOpenAI(connection);
    const { chat, responses } = openaiModelCapabilities(endpoint.model)?.endpoints ?? {};
    if (chat !== undefined && responses === undefined) return openai.chat(endpoint.model);
    const model = withOptions(openai.responses(endpoint.model), { openai: responsesOptions(endpoint) });
    return wrapLanguageModel({ model, middleware: chatFallback(endpoint, connection) });
  },
  async azure(endpoint, connection) {
    const { createAzure } = await import("@ai-sdk/azure");
    const { model, deployment = model } = endpoint;
    return withOptions(createAzure(connection).responses(deployment, { modelId: model }), { azure: responsesOptions(endpoint) });
  },
  async anthropic({ model }, connection) {
    const { createAnthropic } = await import("@ai-sdk/anthropic");
    return createAnthropic(connection)(model);
  },
  async gemini({ model, reasoningEffort }, connection) {
    const { createGoogle, googleModelCapabilities } = await import("@ai-sdk/google");
    const known = googleModelCapabilities(model)?.endpoints.generateContent?.capabilities.reasoning;
    // Models that do not reason reject the option.
    const reasons = reasoningEffort !== undefined || known?.support === true;
    return withOptions(createGoogle(connection)(model), reasons ? { google: { thinkingConfig: { includeThoughts: true } } } : {});
  },
  async openrouter(endpoint, connection) {
    const { createOpenRouter } = await import("@openrouter/ai-sdk-provider");
    const { reasoningEffort: effort } = endpoint;
    // Without `require_parameters`, OpenRouter drops the effort for a model that cannot honour it.
    const extraBody = effort === undefined ? {} : { reasoning: { effort }, provider: { require_parameters: true } };
    const model = createOpenRouter({ ...connection, compatibility: "strict", extraBody }).chat(endpoint.model);
    return wrapLanguageModel({ model, middleware: alternatingRoles(endpoint) });
  },
  ensemble: async ({ url, model, key }, { fetch }) => new EnsembleLanguageModel({ url, model, key, fetch }),
};

/** Creates the client of an endpoint, which applies the endpoint's headers and reasoning effort to each request. */
export async function languageModel(endpoint: ModelEndpoint, fetch: typeof globalThis.fetch): Promise<Model> {
  const { api, url, key, reasoningEffort: reasoning } = endpoint;
  const connection = { baseURL: url, apiKey: key ?? "none", fetch: withHeaders(endpoint, fetch) };
  const model = await CLIENTS[PROVIDERS[api].client](endpoint, connection);
  if (reasoning === undefined) return model;
  return wrapLanguageModel({ model, middleware: { transformParams: async ({ params }) => ({ ...params, reasoning }) } });
}

/** Returns a function like `fetch` that sends the endpoint's own headers, and no key if it has none. */
export function withHeaders({ api, key, headers = {} }: ModelEndpoint, fetch: typeof globalThis.fetch): typeof globalThis.fetch {
  return async (input, init) => {
    const sent = new Headers(init?.headers);
    if (key === null) sent.delete(PROVIDERS[api].keyHeader);
    for (const [name, value] of Object.entries(headers)) sent.set(name, value);
    return fetch(input, { ...init, headers: sent });
  };
}

function withOptions(model: Model, providerOptions: ProviderOptions): Model {
  return wrapLanguageModel({ model, middleware: defaultSettingsMiddleware({ settings: { providerOptions } }) });
}

/** Returns the options of the Responses API. The provider stores nothing: reasoning returns to it in encrypted form. */
function responsesOptions({ reasoningEffort }: ModelEndpoint): ProviderOptions[string] {
  if (reasoningEffort === undefined) return { store: false };
  // Without `forceReasoning`, the client drops the effort for a model that it does not know.
  return { store: false, reasoningEffort, forceReasoning: true, ...(reasoningEffort === "none" ? {} : { reasoningSummary: "auto" }) };
}

/** Sends requests as chat completions to a server that has no Responses API. */
function chatFallback(endpoint: ModelEndpoint, connection: Connection): LanguageModelMiddleware {
  return {
    async wrapStream({ doStream, params }) {
      if (!chatOnly.has(endpoint.url)) {
        try {
          return await doStream();
        } catch (error) {
          if (!APICallError.isInstance(error) || !NO_SUCH_API.has(error.statusCode) || /model/i.test(error.message)) throw error;
        }
      }
      const result = await (await CLIENTS.chat(endpoint, connection)).doStream(params);
      chatOnly.add(endpoint.url);
      return result;
    },
  };
}

type Prompt = Parameters<NonNullable<LanguageModelMiddleware["wrapStream"]>>[0]["params"]["prompt"];

/** URLs and names of the models that were found to require alternating roles. */
const alternatingModels = new Set<string>();

/**
 * Adapts requests to a model that accepts a user's message only after an answer, as those of Mistral and Gemma do. Guidance, a summary and
 * the prompt after a stopped turn do not follow one.
 */
function alternatingRoles({ url, model: name }: ModelEndpoint): LanguageModelMiddleware {
  const key = JSON.stringify([url, name]);
  return {
    async wrapStream({ doStream, model, params }) {
      if (!alternatingModels.has(key)) {
        try {
          return await doStream();
        } catch (error) {
          if (!WRONG_ROLE_ORDER.test(APICallError.isInstance(error) ? (error.responseBody ?? "") : String(error))) throw error;
          alternatingModels.add(key);
        }
      }
      return model.doStream({ ...params, prompt: withAlternatingRoles(params.prompt) });
    },
  };
}

/** Inserts an answer between results of tools and a user's message. Joins users' messages instead, because small models imitate it. */
function withAlternatingRoles(prompt: Prompt): Prompt {
  const messages: Prompt = [];
  for (const message of prompt) {
    const previous = messages.at(-1);
    if (message.role === "user" && previous?.role === "user") {
      messages.splice(-1, 1, { ...message, content: [...previous.content, ...message.content] });
    } else if (message.role === "user" && previous?.role === "tool") messages.push(NO_ANSWER, message);
    else messages.push(message);
  }
  return messages;
}
