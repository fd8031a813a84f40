import { APICallError, jsonSchema, type LanguageModel, parseJsonEventStream } from "ai";

type Model = Extract<LanguageModel, { specificationVersion: "v4" }>;
type CallOptions = Parameters<Model["doStream"]>[0];
type StreamResult = Awaited<ReturnType<Model["doStream"]>>;
type StreamPart = StreamResult["stream"] extends ReadableStream<infer Part> ? Part : never;

const PATH = "/api/v1/stream";

/** Data of the server-sent events `block`, `done` and `error`. */
interface EnsembleEvent {
  readonly type?: string;
  readonly text?: string;
  readonly id?: string;
  readonly name?: string;
  readonly input?: unknown;
  readonly stop_reason?: string;
  readonly input_tokens?: number;
  readonly cached_input_tokens?: number;
  readonly output_tokens?: number;
  readonly error?: unknown;
}

const EVENT = jsonSchema<EnsembleEvent>({ type: "object" });

const STOP_REASONS = { max_tokens: "length", refusal: "content-filter" } as const;

export interface EnsembleLanguageModelOptions {
  readonly url: string;
  readonly model: string;
  readonly key: string | null;
  readonly fetch: typeof globalThis.fetch;
}

/**
 * A language model of an Ensemble gateway. Its answers are server-sent events with one JSON object each:
 *
 * - parts of the answer: `type` is `text` or `thinking` with a `text`, or `tool` with `id`, `name` and `input`;
 * - the end: `input_tokens` and `output_tokens`;
 * - a failure: `error`.
 */
export class EnsembleLanguageModel implements Model {
  readonly specificationVersion = "v4";
  readonly provider = "ensemble";
  readonly modelId: string;
  readonly supportedUrls = {};
  readonly #options: EnsembleLanguageModelOptions;

  constructor(options: EnsembleLanguageModelOptions) {
    this.#options = options;
    this.modelId = options.model;
  }

  doGenerate(): never {
    throw new Error("Requests to an Ensemble gateway are always streamed.");
  }

  async doStream({ prompt, tools = [], maxOutputTokens, abortSignal }: CallOptions): Promise<StreamResult> {
    const { url, key, fetch } = this.#options;
    const functions = tools.flatMap((tool) => (tool.type === "function" ? [tool] : []));
    const body = {
      model: this.modelId,
      messages: prompt.flatMap(toMessages),
      stream: true,
      ...(maxOutputTokens === undefined ? {} : { max_tokens: maxOutputTokens }),
      ...(functions.length === 0
        ? {}
        : { tools: functions.map(({ name, description, inputSchema }) => ({ name, description, input_schema: inputSchema })) }),
    };
    const address = `${url}${PATH}`;
    const response = await fetch(address, {
      method: "POST",
      headers: { "content-type": "application/json", ...(key === null ? {} : { authorization: `Bearer ${key}` }) },
      body: JSON.stringify(body),
      ...(abortSignal === undefined ? {} : { signal: abortSignal }),
    });
    if (!response.ok || response.body === null) {
      const responseBody = await response.text();
      const responseHeaders = Object.fromEntries(response.headers);
      const { status: statusCode, statusText: message } = response;
      throw new APICallError({ message, url: address, requestBodyValues: {}, statusCode, responseHeaders, responseBody });
    }
    const events = parseJsonEventStream({ stream: response.body, schema: EVENT });
    const converter = new EventConverter();
    return {
      stream: events.pipeThrough(
        new TransformStream({
          transform(event, controller) {
            const parts = event.success ? converter.convert(event.value) : [{ type: "error" as const, error: event.error }];
            for (const part of parts) controller.enqueue(part);
          },
          flush(controller) {
            for (const part of converter.end()) controller.enqueue(part);
          },
        }),
      ),
    };
  }
}

/** Converts the events of one answer. */
class EventConverter {
  #open: "text" | "reasoning" | null = null;
  #parts = 0;
  #hasCalls = false;
  #isDone = false;

  convert(event: EnsembleEvent): StreamPart[] {
    const { type, text = "", id, name, input } = event;
    if (event.error !== undefined) return [{ type: "error", error: event.error }];
    if (type === "text" || type === "thinking") {
      const kind = type === "text" ? "text" : "reasoning";
      const before = this.#open === kind ? [] : [...this.#close(), this.#start(kind)];
      return [...before, { type: `${kind}-delta`, id: String(this.#parts), delta: text }];
    }
    if (type === "tool" && id !== undefined && name !== undefined) {
      this.#hasCalls = true;
      return [...this.#close(), { type: "tool-call", toolCallId: id, toolName: name, input: JSON.stringify(input ?? {}) }];
    }
    if (event.input_tokens === undefined && event.output_tokens === undefined) return [];
    this.#isDone = true;
    return [...this.#close(), this.#finish(event)];
  }

  /** Returns the parts that end an answer whose end was not announced. */
  end(): StreamPart[] {
    if (this.#isDone) return [];
    return [{ type: "error", error: new Error("The response ended without a final event.") }];
  }

  #start(kind: "text" | "reasoning"): StreamPart {
    this.#open = kind;
    this.#parts++;
    return { type: `${kind}-start`, id: String(this.#parts) };
  }

  #close(): StreamPart[] {
    const kind = this.#open;
    this.#open = null;
    return kind === null ? [] : [{ type: `${kind}-end`, id: String(this.#parts) }];
  }

  #finish(event: EnsembleEvent): StreamPart {
    const { input_tokens: total, cached_input_tokens: cacheRead = 0, output_tokens: output, stop_reason: raw } = event;
    const stopped = raw === "max_tokens" || raw === "refusal" ? STOP_REASONS[raw] : "stop";
    return {
      type: "finish",
      finishReason: { unified: this.#hasCalls ? "tool-calls" : stopped, raw },
      usage: {
        inputTokens: { total, cacheRead, noCache: total === undefined ? undefined : total - cacheRead, cacheWrite: undefined },
        outputTokens: { total: output, text: undefined, reasoning: undefined },
      },
    };
  }
}

type Message = CallOptions["prompt"][number];
type Content<Role extends Message["role"]> = Extract<Message, { role: Role }>["content"][number];

/** A message as an Ensemble gateway expects it. */
interface EnsembleMessage {
  readonly role: Message["role"];
  readonly content: string | readonly object[];
  readonly tool_calls?: readonly object[];
  /** The call whose result the message is. */
  readonly tool_call_id?: string;
}

function toMessages(message: Message): EnsembleMessage[] {
  switch (message.role) {
    case "system":
      return [{ role: "system", content: message.content }];
    case "user":
      return [{ role: "user", content: message.content.flatMap(userContent) }];
    case "assistant": {
      const calls = message.content.flatMap((part) =>
        part.type === "tool-call" ? [{ id: part.toolCallId, name: part.toolName, input: part.input }] : [],
      );
      const text = message.content.flatMap((part) => (part.type === "text" ? [part.text] : [])).join("");
      return [{ role: "assistant", content: text, ...(calls.length === 0 ? {} : { tool_calls: calls }) }];
    }
    case "tool":
      return message.content.flatMap((part) =>
        part.type === "tool-result" ? [{ role: "tool", tool_call_id: part.toolCallId, content: toolResultContent(part.output) }] : [],
      );
  }
}

function userContent(part: Content<"user">): object[] {
  if (part.type === "text") return [{ type: "text", text: part.text }];
  return part.data.type === "data" ? [fileContent(part.mediaType, part.data.data)] : [];
}

function toolResultContent(output: Extract<Content<"tool">, { type: "tool-result" }>["output"]): string | object[] {
  if (output.type === "text" || output.type === "error-text") return output.value;
  if (output.type !== "content") return JSON.stringify("value" in output ? output.value : null);
  return output.value.flatMap((part): object[] => {
    if (part.type === "text") return [{ type: "text", text: part.text }];
    return part.type === "file" && part.data.type === "data" ? [fileContent(part.mediaType, part.data.data)] : [];
  });
}

function fileContent(mediaType: string, data: string | Uint8Array): object {
  const base64 = typeof data === "string" ? data : Buffer.from(data).toString("base64");
  return { type: mediaType.startsWith("image/") ? "image" : "file", media_type: mediaType, data: base64 };
}
