import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { ModelUsage } from "../../../../generated/gateway/types.ts";
import { parsedLargeRecord, parsedRecord } from "../../../core/util/json.ts";
import { type Fields, fieldsOf, isRecord } from "../../../core/util/objects.ts";
import { SMALL_JSON } from "../../../core/util/sliced-json.ts";
import { decodeInSlices } from "../../../core/util/time-slice.ts";
import {
  ANSWER_TOKENS,
  BYTES_PER_TOKEN,
  IMAGE_TOKENS,
  MAX_MODEL_LENGTH,
  sumTokens,
  type TokenCounts,
  validTokenCount,
} from "../../runtime/token-counts.ts";
import { KeyProxyError } from "./proxy-error.ts";

/** Length from which base64 text counts as an image. */
const MIN_MEDIA_LENGTH = 10_000;
const MEDIA = /^(?:data:[^,]{0,100},)?[A-Za-z0-9+/]{1000}/;
/** Parameters of a query. Others can remove the usage from a response, like Google's `fields`. */
const PARAMETERS =
  /^(?:beta=.*|alt=(?:sse|json)|api-version=.*|client_version=.*|key=.*|limit=.*|(?:after|before)_id=.*|page(?:Size|Token)=.*)$/;
/** Categories in which Anthropic bills nothing for declining a request before any output. Unknown ones count as billed. */
const FREE_DECLINES: ReadonlySet<unknown> = new Set([null, "cyber", "cryptanalysis", "general_harms"]);
/** Limits the work for a response. Real ones have far fewer. */
const MAX_ITERATIONS = 1_000;

/** Tokens that a provider bills for one step of a request. */
interface BilledStep extends TokenCounts {
  /** Absent if it is the model of the response. */
  readonly model?: string;
}

/** An endpoint of a provider that uses tokens. */
export interface ModelApi {
  /** Matches the path after the version. Its group, if any, is the model. */
  readonly path: RegExp;
  /**
   * Returns the billed steps of a response, starting with its answer.
   *
   * @param usage the fields of all usage reports, later ones over earlier ones
   * @param declines the results of `declinesIn` for all events
   */
  readonly tokens: (usage: Fields, declines: readonly unknown[]) => BilledStep[];
  /** Returns the category of each attempt that an event reports as declined; null for one without a category. */
  readonly declinesIn?: (event: Fields) => unknown[];
  /** Returns the usage in an event, for an API that has no field for it. */
  readonly usageIn?: (event: Fields) => Fields | undefined;
  /** Whether an event of a stream has the final usage. */
  readonly isFinal: (event: Fields) => boolean;
  /** Whether a stream reports usage only if `stream_options` asks for it. */
  readonly needsStreamOptions?: boolean;
  readonly hasNoOutput?: boolean;
}

const hasUsage = (event: Fields) => isRecord(event["usage"]);
const GOOGLE_MODEL = String.raw`(?:/publishers/google)?/models/([\w-][\w.-]*)`;

const MODEL_APIS: readonly ModelApi[] = [
  {
    path: /^\/messages$/,
    tokens: anthropicTokens,
    declinesIn: anthropicDeclines,
    isFinal: (event) => event["type"] === "message_delta" && hasUsage(event),
  },
  { path: /^\/(?:chat\/)?completions$/, tokens: openAiTokens, isFinal: hasUsage, needsStreamOptions: true },
  { path: /^\/responses(?:\/compact)?$/, tokens: openAiTokens, isFinal: (event) => hasUsage(fieldsOf(event["response"])) },
  { path: /^\/embeddings$/, tokens: openAiTokens, isFinal: hasUsage, hasNoOutput: true },
  {
    path: new RegExp(`^${GOOGLE_MODEL}:(?:generateContent|streamGenerateContent)$`),
    tokens: geminiTokens,
    isFinal: ({ candidates }) => Array.isArray(candidates) && candidates.some((candidate) => fieldsOf(candidate)["finishReason"]),
  },
  {
    path: new RegExp(`^${GOOGLE_MODEL}:(?:embedContent|batchEmbedContents)$`),
    tokens: geminiTokens,
    isFinal: () => true,
    hasNoOutput: true,
  },
];

const isEnsembleEnd = (event: Fields) => "input_tokens" in event || "output_tokens" in event;

/** The protocol of an Ensemble gateway, which only model agents use. */
const ENSEMBLE_API: ModelApi = {
  path: /^\/stream$/,
  usageIn: (event) => (isEnsembleEnd(event) ? event : undefined),
  tokens: (usage) => [tokenCounts(sumOf(usage["input_tokens"]), sumOf(usage["output_tokens"]), sumOf(usage["cached_input_tokens"]), 0)],
  isFinal: isEnsembleEnd,
};

/** Returns the API of a model agent's request by the end of its path; undefined if it uses no tokens. Pure. */
export function modelApiAt(path: string): ModelApi | undefined {
  // Gemini's method follows the name of the model, which can have any form here.
  const end = path.slice(path.lastIndexOf("/")).replace(/^.*:/, "/models/any:");
  return [...MODEL_APIS, ENSEMBLE_API].find((api) => api.path.test(end));
}

/** Requests that use no tokens: lists of models, and token counts. */
const FREE = new RegExp(
  String.raw`^(?:GET /models(?:/[\w-][\w.:-]*)?|POST (?:/messages/count_tokens|/responses/input_tokens|${GOOGLE_MODEL}:countTokens))$`,
);

/** The endpoint that a request calls. */
export interface ModelCall {
  /** Null if the request uses no tokens. */
  readonly api: ModelApi | null;
  /** Model that the path names. */
  readonly model?: string | undefined;
}

/**
 * Identifies a request. Paths are compared as they were sent, so none with an escape or a dot segment matches. Pure.
 *
 * @param path follows the base URL
 * @returns null if the proxy does not permit it
 */
export function modelCallOf(method: string, path: string, query: URLSearchParams): ModelCall | null {
  if (![...query].every(([name, value]) => PARAMETERS.test(`${name}=${value}`) && !name.includes("="))) return null;
  const rest = path.replace(/^\/v1(?:alpha|beta1?)?(?=\/)/, "");
  if (FREE.test(`${method} ${rest}`)) return { api: null };
  const api = method === "POST" ? MODEL_APIS.find((candidate) => candidate.path.test(rest)) : undefined;
  return api === undefined ? null : { api, model: api.path.exec(rest)?.[1] };
}

/** A request as the provider receives it. */
export interface PreparedRequest {
  readonly body: Buffer;
  /** Estimated input, and the longest answer. */
  readonly expected: ModelUsage;
  /** Whether only the proxy has asked for usage. */
  readonly hidesUsage: boolean;
}

/**
 * Makes sure that the response to a request will contain its usage.
 *
 * @throws KeyProxyError if it cannot
 */
export async function prepareRequest(api: ModelApi, modelInPath: string | undefined, body: Buffer): Promise<PreparedRequest> {
  const request = body.length <= SMALL_JSON ? parsedRecord(body.toString()) : await parsedLargeRecord(await decodeInSlices(body));
  if (request === null) throw new KeyProxyError(400, `The body must be a JSON object with at most ${LIMITS.bulkJsonValues} values.`);
  if (request["background"]) throw new KeyProxyError(400, "The key proxy cannot count a request in the background. Omit `background`.");
  const model = modelName(modelInPath ?? request["model"]) ?? "unknown";
  const expected = { model, inputTokens: inputTokensOf(request, body.length), outputTokens: api.hasNoOutput ? 0 : longestAnswer(request) };
  const options = fieldsOf(request["stream_options"]);
  if (!api.needsStreamOptions || !request["stream"] || options["include_usage"] === true) return { body, expected, hidesUsage: false };
  if (!("stream_options" in request)) {
    // Serializing a large request again would hold up other tenants.
    const end = Buffer.from(',"stream_options":{"include_usage":true}}');
    return { body: Buffer.concat([body.subarray(0, body.lastIndexOf("}")), end]), expected, hidesUsage: true };
  }
  const asking = { ...request, stream_options: { ...options, include_usage: true } };
  return { body: Buffer.from(JSON.stringify(asking)), expected, hidesUsage: true };
}

function inputTokensOf(request: Fields, bytes: number): number {
  let [mediaBytes, images] = [0, 0];
  const open: unknown[] = bytes < MIN_MEDIA_LENGTH ? [] : [request];
  for (let value = open.pop(); value !== undefined; value = open.pop()) {
    if (typeof value !== "object" || value === null) continue;
    for (const [name, item] of Object.entries(value)) {
      if (typeof item !== "string") open.push(item);
      else if (item.length >= MIN_MEDIA_LENGTH && /(?:data|url)$/.test(name) && MEDIA.test(item)) {
        mediaBytes += item.length;
        images++;
      }
    }
  }
  return Math.ceil((bytes - mediaBytes) / BYTES_PER_TOKEN) + images * IMAGE_TOKENS;
}

function longestAnswer(request: Fields): number {
  const { maxOutputTokens, candidateCount } = fieldsOf(request["generationConfig"]);
  const limit = request["max_completion_tokens"] ?? request["max_tokens"] ?? request["max_output_tokens"] ?? maxOutputTokens;
  return Math.min(
    (validTokenCount(limit) || ANSWER_TOKENS) * (validTokenCount(request["n"] ?? candidateCount) || 1),
    Number.MAX_SAFE_INTEGER,
  );
}

/** Anthropic's totals omit compactions, advisors, and the attempts before a fallback to another model. Only `iterations` has them. */
function anthropicTokens(usage: Fields, declines: readonly unknown[]): BilledStep[] {
  const iterations = asList(usage["iterations"]).slice(0, MAX_ITERATIONS).map(fieldsOf);
  const isAttempt = ({ type }: Fields) => type === "message" || type === "fallback_message";
  const hasFallback = iterations.some(({ type }) => type === "fallback_message");
  // An attempt has several iterations if it calls tools of the server.
  const attempts = Map.groupBy((hasFallback ? iterations.filter(isAttempt) : [usage]).map(anthropicStep), ({ model }) => model);
  const billed = [...attempts.values()].filter(
    (steps, index) => !FREE_DECLINES.has(declines[index]) || steps.some(({ outputTokens }) => outputTokens > 0),
  );
  return [...billed.reverse().flat(), ...iterations.filter((step) => !isAttempt(step)).map(anthropicStep)];
}

/** Anthropic counts cached tokens apart from the input. */
function anthropicStep(step: Fields): BilledStep {
  const [read, written] = [sumOf(step["cache_read_input_tokens"]), sumOf(step["cache_creation_input_tokens"])];
  const tokens = tokenCounts(sumOf(step["input_tokens"], read, written), sumOf(step["output_tokens"]), read, written);
  const model = modelName(step["model"]);
  return model === undefined ? tokens : { model, ...tokens };
}

/** A `fallback` block follows each declined attempt but the last, which has the reason for the stop instead. */
function anthropicDeclines(event: Fields): unknown[] {
  const blocks = [event["content_block"], ...asList(event["content"])].map(fieldsOf);
  const reasons = blocks.filter(({ type }) => type === "fallback").map(({ trigger }) => trigger);
  const end = fieldsOf(event["delta"] ?? event);
  if (end["stop_reason"] === "refusal") reasons.push(end["stop_details"]);
  return reasons.map((reason) => fieldsOf(reason)["category"] ?? null);
}

function openAiTokens(usage: Fields): BilledStep[] {
  const details = fieldsOf(usage["input_tokens_details"] ?? usage["prompt_tokens_details"]);
  const input = sumOf(usage["input_tokens"] ?? usage["prompt_tokens"]);
  // Some compatible servers include reasoning only in the total.
  const output = Math.max(sumOf(usage["output_tokens"] ?? usage["completion_tokens"]), sumOf(usage["total_tokens"]) - input);
  return [tokenCounts(input, output, sumOf(details["cached_tokens"]), sumOf(details["cache_write_tokens"]))];
}

function geminiTokens(usage: Fields): BilledStep[] {
  const input = sumOf(usage["promptTokenCount"], usage["toolUsePromptTokenCount"]);
  const output = sumOf(usage["candidatesTokenCount"], usage["thoughtsTokenCount"]);
  return [tokenCounts(input, output, sumOf(usage["cachedContentTokenCount"]), 0)];
}

function tokenCounts(inputTokens: number, outputTokens: number, read: number, written: number): TokenCounts {
  const cachedInputTokens = Math.min(read, inputTokens);
  const cacheWriteTokens = Math.min(written, inputTokens - cachedInputTokens);
  return { inputTokens, outputTokens, cachedInputTokens, ...(cacheWriteTokens === 0 ? {} : { cacheWriteTokens }) };
}

function sumOf(...values: unknown[]): number {
  return values.reduce<number>((total, value) => sumTokens(total, validTokenCount(value) ?? 0), 0);
}

/** Returns whether an event or a body reports that the request has failed, although its HTTP status is that of a success. */
export function isFailure(event: Fields): boolean {
  const { type, error, promptFeedback } = event;
  return type === "error" || type === "response.failed" || Boolean(error || fieldsOf(promptFeedback)["blockReason"]);
}

/** Returns a value if it is the name of a model, cut to the maximum length. */
export function modelName(value: unknown): string | undefined {
  return typeof value === "string" && value !== "" ? value.slice(0, MAX_MODEL_LENGTH) : undefined;
}

function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
