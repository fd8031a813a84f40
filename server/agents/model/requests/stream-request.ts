import { randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import {
  APICallError,
  type AssistantModelMessage,
  jsonSchema,
  type ModelMessage,
  StreamProviderError,
  streamText,
  type ToolSet,
  tool,
} from "ai";
import { parsedJson } from "../../../core/util/json.ts";
import { reasonIn } from "../../runtime/provider-reason.ts";
import { hasImages, toolInput } from "../model-messages.ts";
import type { ModelAnswer, ModelCall, ModelPart, ModelRequest } from "../model-request.ts";
import { languageModel } from "../providers/language-model.ts";
import { PROVIDERS } from "../providers/providers.ts";
import type { ToolDescription } from "../tools/tool-set.ts";
import { blamesContent, endpointError, mayBlameContent } from "./endpoint-error.ts";
import { type EndpointFetch, isServerError, RejectionError, SilenceError } from "./endpoint-fetch.ts";
import { endpointLimit, requestedDelay } from "./endpoint-limit.ts";
import { CACHE_BREAKPOINT, requestMessages, withCacheBreakpoints } from "./request-messages.ts";

/** Node.js closes connections that are silent for longer. */
const MAX_SILENCE_MS = 295_000;

/** Delays before the retries, in ms. More retries would delay the error by half a minute. */
const RETRY_DELAYS_MS = [2_000, 4_000];

/** Receives the answer while it arrives. */
export interface PartSink {
  add(part: ModelPart): void;
  /** Resolves when there is room for more. */
  ready(): Promise<void>;
}

/**
 * Sends one request to a model and reads the answer.
 *
 * @param signal aborting it closes the connection
 * @throws the errors of `ai` and `EndpointFetch`, and the abort reason
 */
export async function streamRequest(
  { endpoint, instructions, messages, tools, outputTokens }: ModelRequest,
  fetches: Pick<EndpointFetch, "of">,
  sink: PartSink,
  signal: AbortSignal,
): Promise<ModelAnswer> {
  const { api, url } = endpoint;
  const silenceMs = Math.min(endpoint.silenceMs, MAX_SILENCE_MS);
  const maxOutputTokens = outputTokens ?? PROVIDERS[api].outputTokens;
  const prepared = requestMessages({ endpoint, instructions, tools, messages });
  const result = streamText({
    model: await languageModel(
      endpoint,
      fetches.of(url, silenceMs, (response) => isOutage(response, messages), endpoint.networks),
    ),
    ...(instructions === "" ? {} : { instructions: { role: "system", content: instructions, providerOptions: CACHE_BREAKPOINT } }),
    messages: withCacheBreakpoints(prepared.messages),
    tools: toolSetOf(tools),
    // See `retryTransient` and `LimitWaits`.
    maxRetries: 0,
    streamRetries: 0,
    abortSignal: signal,
    timeout: { firstChunkMs: silenceMs, chunkMs: silenceMs },
    telemetry: { isEnabled: false },
    onError: () => undefined,
    ...(maxOutputTokens === undefined ? {} : { maxOutputTokens }),
  });
  const calls: ModelCall[] = [];
  // Some endpoints repeat IDs, or send none.
  const ids = new Map<string, string>();
  for await (const part of result.stream) {
    switch (part.type) {
      case "text-delta":
        sink.add({ type: "text", text: part.text });
        break;
      case "reasoning-delta":
        sink.add({ type: "thought", text: part.text });
        break;
      case "tool-input-start":
        ids.set(part.id, randomUUID());
        sink.add({ type: "call", id: ids.get(part.id) ?? "", name: part.toolName });
        break;
      case "tool-call": {
        const id = ids.get(part.toolCallId) ?? randomUUID();
        const isUsable = part.toolCallId !== "" && !calls.some(({ providerId }) => providerId === part.toolCallId);
        calls.push({ id, providerId: isUsable ? part.toolCallId : id, name: part.toolName, input: part.input });
        ids.delete(part.toolCallId);
        break;
      }
      case "error":
        throw part.error;
      case "abort":
        throw signal.aborted ? signal.reason : new SilenceError(silenceMs);
    }
    await sink.ready();
  }
  const [finishReason, response] = await Promise.all([result.finishReason, result.responseMessages]);
  const rawReason = await result.rawFinishReason;
  if (finishReason === "error" && rawReason !== undefined) throw new Error(`The answer ended with the reason "${rawReason}".`);
  // OpenRouter ends each complete answer with a reason, but its client does not report that one is missing.
  const isCut = api === "openrouter" && finishReason === "other" && rawReason === undefined;
  if (finishReason === "error" || finishReason === "interrupted" || isCut) throw new Error("The answer was interrupted.");
  return {
    messages: response
      .flatMap((message) => (message.role === "assistant" ? ownParts(message, calls) : []))
      .map((message) => prepared.withOrigin(message)),
    calls,
    end: finishReason === "length" ? "max_tokens" : finishReason === "content-filter" ? "refusal" : "complete",
  };
}

/**
 * Whether a response counts for the circuit breaker, which all sessions share. Overload does not, nor does a failure that one
 * conversation may have caused.
 *
 * @throws RejectionError if the endpoint blames the content, so that the request is not retried
 */
async function isOutage(response: Response, messages: readonly ModelMessage[]): Promise<boolean> {
  if (!isServerError(response)) return false;
  const { status, headers } = response;
  const body = await response.clone().text();
  if (endpointLimit({ status, headers: Object.fromEntries(headers), body }, Date.now()) !== null) return false;
  if (status !== 500) return true;
  const reason = reasonIn(parsedJson(body));
  if (reason !== undefined && blamesContent(reason)) throw new RejectionError(reason);
  return !mayBlameContent(reason, hasImages(messages));
}

/** Describes the tools. The gateway checks and runs the calls itself. */
function toolSetOf(tools: readonly ToolDescription[]): ToolSet {
  return Object.fromEntries(
    tools.map(({ name, description, inputSchema }) => [name, tool({ description, inputSchema: jsonSchema(inputSchema) })]),
  );
}

/** Returns the message without results of tools and descriptions of the response, and with the calls as they are run. */
function ownParts(message: AssistantModelMessage, calls: readonly ModelCall[]): AssistantModelMessage[] {
  if (typeof message.content === "string") return [message];
  let index = 0;
  const content = message.content.flatMap((part): typeof message.content => {
    if (part.type === "tool-result" || part.type === "custom") return [];
    if (part.type !== "tool-call") return [part];
    const { providerId = part.toolCallId, input } = calls[index++] ?? {};
    return [{ ...part, toolCallId: providerId, input: toolInput(input) }];
  });
  return content.length === 0 ? [] : [{ ...message, content }];
}

/**
 * Sends a request again if it fails with a transient error before any of its answer has arrived. Overload and rate limits are left to the
 * caller: a turn waits for them visibly, and a check does not wait. The retries of `ai` cannot make this distinction.
 */
export async function retryTransient<Answer>(
  send: (sink: PartSink) => Promise<Answer>,
  sink: PartSink,
  signal: AbortSignal,
): Promise<Answer> {
  let hasOutput = false;
  const watched: PartSink = {
    add: (part) => {
      hasOutput ||= part.type === "call" || part.text !== "";
      sink.add(part);
    },
    ready: () => sink.ready(),
  };
  for (const delayMs of RETRY_DELAYS_MS) {
    try {
      return await send(watched);
    } catch (error) {
      const isRetryable = (APICallError.isInstance(error) || StreamProviderError.isInstance(error)) && error.isRetryable;
      const response = endpointError(error);
      if (hasOutput || !isRetryable || response === null || endpointLimit(response, Date.now()) !== null) throw error;
      await delay(Math.min(delayMs, requestedDelay(response, Date.now()) ?? delayMs), undefined, { signal });
    }
  }
  return send(sink);
}
