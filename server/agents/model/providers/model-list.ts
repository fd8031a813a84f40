import { z } from "zod";
import type { ListedModel, ModelList, ModelListRequest } from "../../../../generated/gateway/types.ts";
import { parsedLargeJson } from "../../../core/util/json.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { PROVIDERS, providerAddress } from "./providers.ts";

const MAX_MODELS = 1000;
const MAX_PAGES = 10;
/** Maximum length of a model's name and title in an entry of the catalogue. */
const MAX_NAME_LENGTH = 200;
/** Names of models that answer no prompts. OpenAI's format has no field for that. */
const OTHER_PURPOSE =
  /embed|rerank|whisper|dall-e|moderation|transcribe|realtime|(?:^|[-/])(?:tts|image|audio|sora|babbage|davinci)(?:-|$)/i;

/** A provider has answered, but not with a list of models. */
export class ModelListError extends Error {
  override readonly name = "ModelListError";
  readonly isKeyRejected: boolean;

  /** @param message never quotes the answer */
  constructor(message: string, isKeyRejected = false) {
    super(message);
    this.isKeyRejected = isKeyRejected;
  }
}

/** A page of a provider's list. */
interface Page {
  readonly models: readonly (ListedModel & { readonly created?: number })[];
  /** Value of the parameter `cursor` for the next page. */
  readonly next?: string | null | undefined;
}

/** Format of a provider's `GET /models`. */
interface Format {
  readonly query?: Readonly<Record<string, string>>;
  readonly headers?: Readonly<Record<string, string>>;
  /** Name of the query parameter that selects a later page. */
  readonly cursor?: string;
  readonly page: z.ZodType<Page>;
}

const Text = z.string().optional().catch(undefined);
const Positive = z.int().positive().optional().catch(undefined);

const OpenAiModels = z.array(
  z.object({ id: z.string(), name: Text, display_name: Text, type: Text, created: Positive, context_length: Positive }),
);

const OPENAI: Format = {
  // Ollama sends null if it has no models. Together AI sends the array alone, and states the purpose of a model in `type`.
  page: z.union([z.object({ data: OpenAiModels.nullable() }).transform(({ data }) => data ?? []), OpenAiModels]).transform((models) => ({
    models: models
      .filter(({ type = "" }) => !OTHER_PURPOSE.test(type))
      .map(({ id, name, display_name, created = 0, context_length }) => ({
        ...listedModel(id, name ?? display_name, context_length),
        created,
      })),
  })),
};

const ANTHROPIC: Format = {
  query: { limit: "1000" },
  headers: { "anthropic-version": "2023-06-01" },
  cursor: "after_id",
  page: z
    .object({
      data: z.array(z.object({ id: z.string(), display_name: Text, max_input_tokens: Positive })),
      has_more: z.boolean().optional(),
      last_id: Text,
    })
    .transform(({ data, has_more, last_id }) => ({
      models: data.map(({ id, display_name, max_input_tokens }) => listedModel(id, display_name, max_input_tokens)),
      next: has_more ? last_id : null,
    })),
};

const GeminiModel = z.object({
  name: z.string(),
  displayName: Text,
  inputTokenLimit: Positive,
  supportedGenerationMethods: z.array(z.string()).nullish(),
});

const GEMINI: Format = {
  query: { pageSize: "1000" },
  cursor: "pageToken",
  page: z.object({ models: z.array(GeminiModel), nextPageToken: Text }).transform(({ models, nextPageToken }) => ({
    models: models
      .filter(({ supportedGenerationMethods: methods }) => methods?.includes("generateContent") ?? true)
      .map(({ name, displayName, inputTokenLimit }) => listedModel(name.replace(/^models\//, ""), displayName, inputTokenLimit)),
    next: nextPageToken,
  })),
};

/**
 * Asks a provider for its language models.
 *
 * @param send limits the addresses, the time and the size of requests; its errors are passed on
 * @throws ModelListError
 */
export async function listModels(
  endpoint: Pick<ModelListRequest, "api" | "url">,
  key: string | null,
  send: (url: string, init: RequestInit) => Promise<Response>,
): Promise<ModelList> {
  const { api, url } = providerAddress(endpoint);
  const { keyHeader } = PROVIDERS[api];
  const format = api === "anthropic" ? ANTHROPIC : api === "gemini" ? GEMINI : OPENAI;
  const headers = { ...format.headers, ...(key === null ? {} : { [keyHeader]: keyHeader === "authorization" ? `Bearer ${key}` : key }) };
  // OpenRouter lists its models for any key.
  if (api === "openrouter" && key !== null && (await send(`${url}/key`, { headers })).status === 401) throw keyRejection(key, 401);
  const found: Page["models"][] = [];
  let next: Page["next"];
  do {
    const query = new URLSearchParams({ ...format.query, ...(next && format.cursor ? { [format.cursor]: next } : {}) });
    const page = await readPage(await send(`${url}/models${query.size === 0 ? "" : `?${query}`}`, { headers }), format, key);
    found.push(page.models.filter(({ model }) => model !== "" && model.length <= MAX_NAME_LENGTH && !OTHER_PURPOSE.test(model)));
    next = page.next;
  } while (next && found.length < MAX_PAGES && found.flat().length < MAX_MODELS);
  const models = [...new Map(found.flat().map((model) => [model.model, model])).values()];
  models.sort((one, other) => (other.created ?? 0) - (one.created ?? 0));
  return {
    items: models.slice(0, MAX_MODELS).map(({ created: _, ...model }) => model),
    truncated: Boolean(next) || models.length > MAX_MODELS,
  };
}

async function readPage(response: Response, format: Format, key: string | null): Promise<Page> {
  const { status } = response;
  const text = await response.text();
  // Google rejects a key with the status 400.
  if (status === 401 || status === 403 || (status === 400 && /API[_ ]KEY/i.test(text))) throw keyRejection(key, status);
  if (status === 429 || status >= 500) throw new ModelListError(`The provider is not available (HTTP ${status}). Try again later.`);
  const page = status === 200 ? format.page.safeParse(await parsedLargeJson(text)).data : undefined;
  if (page !== undefined) return page;
  throw new ModelListError(`The URL has no list of models (HTTP ${status}). Check it and its path, which often ends with /v1.`);
}

function keyRejection(key: string | null, status: number): ModelListError {
  const message = key === null ? `The provider requires a key (HTTP ${status}).` : `The provider rejects the key (HTTP ${status}).`;
  return new ModelListError(message, true);
}

function listedModel(model: string, title: string | undefined, contextTokens: number | undefined): ListedModel {
  return { model, title: title && title.length <= MAX_NAME_LENGTH ? title : model, ...omitUndefined({ contextTokens }) };
}
