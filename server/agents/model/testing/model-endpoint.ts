import { once } from "node:events";
import { createServer, type IncomingMessage, type RequestListener, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import type { EnsembleAgent } from "../../../../generated/gateway/types.ts";
import { anthropicViolation, chatViolation, type MessagesBody, signatureOf } from "./message-rules.ts";
import { modelPage } from "./model-pages.ts";

export type Api = Extract<EnsembleAgent["api"], "openai" | "anthropic" | "ensemble">;

/** A step of an answer, the same for all protocols. */
export type Step =
  | { readonly text: string }
  /** Only Anthropic redacts thinking. */
  | { readonly thought: string; readonly isRedacted?: true }
  /** `input` is the JSON text. */
  | { readonly call: string; readonly name: string; readonly input: string }
  /** Waits for a promise. */
  | { readonly until: Promise<unknown> }
  /** Reports an error within the answer. `type` is the provider's name for its kind. */
  | { readonly error: string; readonly type?: string }
  /** Closes the connection. */
  | { readonly cut: true };

/** Answer of the endpoint to one request. */
export interface Reply {
  /** HTTP status. Defaults to 200. */
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** Body of a response whose status is not 200. */
  readonly body?: string;
  readonly steps?: readonly Step[];
  readonly end?: "complete" | "max_tokens" | "refusal";
  readonly usage?: { readonly input: number; readonly cached: number; readonly output: number };
  /** Number of bytes in each piece that is sent. Defaults to one event. */
  readonly pieceBytes?: number;
}

/** A request that the endpoint has received. */
export interface ReceivedRequest {
  readonly path: string;
  readonly headers: IncomingMessage["headers"];
  // biome-ignore lint/suspicious/noExplicitAny: tests read the fields of three protocols.
  readonly body: any;
  /** Resolves when the client has closed the connection before the end of the answer. */
  readonly closed: Promise<void>;
}

/** An endpoint for models that answers as a test tells it to. */
export interface ModelEndpointServer {
  readonly url: string;
  readonly requests: ReceivedRequest[];
  close(): Promise<void>;
}

/**
 * Starts an endpoint on a free port of this machine. It rejects requests that break the published rules of its provider.
 *
 * @param reply returns the answer to a request; `index` counts from 0
 * @param ownApi answers requests below `/api/`, where Ollama has its own API
 */
export async function startModelEndpoint(
  api: Api,
  reply: (request: ReceivedRequest, index: number) => Reply | Promise<Reply>,
  ownApi?: RequestListener,
): Promise<ModelEndpointServer> {
  const requests: ReceivedRequest[] = [];
  const server = createServer(async (request, response) => {
    if (ownApi !== undefined && request.url?.startsWith("/api/")) return ownApi(request, response);
    if (request.method === "GET") return sendModels(api, request, response);
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk as Buffer);
    const closed = new Promise<void>((resolve) => response.on("close", () => response.writableFinished || resolve()));
    const received = { path: request.url ?? "", headers: request.headers, body: JSON.parse(String(Buffer.concat(chunks))), closed };
    requests.push(received);
    const wire = WIRES[api];
    const message = wire.violation?.(received.body);
    const error = JSON.stringify({ type: "error", error: { type: "invalid_request_error", message } });
    await send(response, wire, message === undefined ? await reply(received, requests.length - 1) : { status: 400, body: error }, received);
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://127.0.0.1:${port}${api === "ensemble" ? "" : "/v1"}`,
    requests,
    async close() {
      server.closeAllConnections();
      server.close();
      await once(server, "close");
    },
  };
}

/** Answers `GET /v1/models`, for any key. */
function sendModels(api: Api, request: IncomingMessage, response: ServerResponse): void {
  const { status, body } = modelPage(api === "anthropic" ? api : "openai", request.url ?? "");
  response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
}

async function send(response: ServerResponse, wire: Wire, reply: Reply, request: ReceivedRequest): Promise<void> {
  const { status = 200, headers = {}, body = "", steps = [], pieceBytes } = reply;
  if (status !== 200) {
    response.writeHead(status, { "content-type": "application/json", ...headers }).end(body);
    return;
  }
  response.writeHead(200, { "content-type": "text/event-stream", ...headers });
  response.flushHeaders();
  const write = async (text: string) => {
    const bytes = Buffer.from(text);
    const size = pieceBytes ?? bytes.length;
    for (let start = 0; start < bytes.length; start += size) {
      if (response.destroyed) return;
      // Sends each piece on its own.
      if (!response.write(bytes.subarray(start, start + size))) await Promise.race([once(response, "drain"), once(response, "close")]);
      if (pieceBytes !== undefined) await new Promise(setImmediate);
    }
  };
  await write(wire.start(reply));
  for (const [index, step] of steps.entries()) {
    if ("until" in step) await step.until;
    else if ("cut" in step) {
      response.destroy();
      return;
    } else await write(wire.step(step, index, request.body));
  }
  await write(wire.end(reply));
  response.end();
}

type Written = Exclude<Step, { until: unknown } | { cut: unknown }>;

/** Writes answers in one protocol. */
interface Wire {
  start(reply: Reply): string;
  step(step: Written, index: number, body: MessagesBody): string;
  /** Returns the reason for which the provider rejects a request; undefined if it accepts it. */
  violation?(body: MessagesBody): string | undefined;
  end(reply: Reply): string;
}

const event = (data: object, type?: string) => `${type === undefined ? "" : `event: ${type}\n`}data: ${JSON.stringify(data)}\n\n`;
const NO_USAGE = { input: 0, cached: 0, output: 0 };
const hasCalls = ({ steps = [] }: Reply) => steps.some((step) => "call" in step);

const chunk = (delta: object, more: object = {}) =>
  event({ id: "c", object: "chat.completion.chunk", created: 0, model: "m", choices: [{ index: 0, delta, finish_reason: null, ...more }] });

const openai: Wire = {
  start: () => chunk({ role: "assistant", content: "" }),
  violation: chatViolation,
  step(step, index, body) {
    if ("text" in step) return chunk({ content: step.text });
    if ("thought" in step && body.model.startsWith("anthropic/")) {
      const signature = signatureOf(body, step.thought);
      const detail = { type: "reasoning.text", text: step.thought, signature, format: "anthropic-claude-v1", index };
      return chunk({ reasoning: step.thought, reasoning_details: [detail] });
    }
    if ("thought" in step) return chunk({ reasoning_content: step.thought });
    if ("error" in step) return event({ error: { message: step.error, type: step.type ?? "server_error" } });
    const { call: id, name, input } = step;
    const half = Math.ceil(input.length / 2);
    return (
      chunk({ tool_calls: [{ index, id, type: "function", function: { name, arguments: input.slice(0, half) } }] }) +
      chunk({ tool_calls: [{ index, function: { arguments: input.slice(half) } }] })
    );
  },
  end(reply) {
    const { end = "complete", usage: { input, cached, output } = NO_USAGE } = reply;
    const reason = { complete: hasCalls(reply) ? "tool_calls" : "stop", max_tokens: "length", refusal: "content_filter" }[end];
    const usage = {
      prompt_tokens: input,
      completion_tokens: output,
      total_tokens: input + output,
      prompt_tokens_details: { cached_tokens: cached },
    };
    return `${chunk({}, { finish_reason: reason })}${event({ id: "c", created: 0, model: "m", choices: [], usage })}data: [DONE]\n\n`;
  },
};

const typed = (type: string, data: object) => event({ type, ...data }, type);
const block = (index: number, content: object, deltas: readonly object[]) =>
  typed("content_block_start", { index, content_block: content }) +
  deltas.map((delta) => typed("content_block_delta", { index, delta })).join("") +
  typed("content_block_stop", { index });

const anthropic: Wire = {
  start({ usage: { input, cached } = NO_USAGE }) {
    const usage = { input_tokens: input - cached, cache_read_input_tokens: cached, cache_creation_input_tokens: 0, output_tokens: 1 };
    const message = { id: "m", type: "message", role: "assistant", model: "m", content: [], stop_reason: null, stop_sequence: null, usage };
    return typed("message_start", { message });
  },
  violation: anthropicViolation,
  step(step, index, body) {
    if ("text" in step) return block(index, { type: "text", text: "" }, [{ type: "text_delta", text: step.text }]);
    if ("thought" in step) {
      if (step.isRedacted) return block(index, { type: "redacted_thinking", data: signatureOf(body, "") }, []);
      const deltas = [
        { type: "thinking_delta", thinking: step.thought },
        { type: "signature_delta", signature: signatureOf(body, step.thought) },
      ];
      return block(index, { type: "thinking", thinking: "", signature: "" }, deltas);
    }
    if ("error" in step) return typed("error", { error: { type: step.type ?? "api_error", message: step.error } });
    const { call: id, name, input } = step;
    const half = Math.ceil(input.length / 2);
    const deltas = [input.slice(0, half), input.slice(half)].map((json) => ({ type: "input_json_delta", partial_json: json }));
    return block(index, { type: "tool_use", id, name, input: {} }, deltas);
  },
  end(reply) {
    const { end = "complete", usage: { output } = NO_USAGE } = reply;
    const reason = { complete: hasCalls(reply) ? "tool_use" : "end_turn", max_tokens: "max_tokens", refusal: "refusal" }[end];
    return (
      typed("message_delta", { delta: { stop_reason: reason, stop_sequence: null }, usage: { output_tokens: output } }) +
      typed("message_stop", {})
    );
  },
};

const ensemble: Wire = {
  start: () => "",
  step(step) {
    if ("text" in step) return event({ type: "text", text: step.text }, "block");
    if ("thought" in step) return event({ type: "thinking", text: step.thought }, "block");
    if ("error" in step) return event({ error: step.error }, "error");
    return event({ type: "tool", id: step.call, name: step.name, input: inputOf(step.input) }, "block");
  },
  end({ end, usage: { input, cached, output } = NO_USAGE }) {
    const tokens = { input_tokens: input, cached_input_tokens: cached, output_tokens: output };
    return event({ id: "m", model: "m", ...(end === undefined ? {} : { stop_reason: end }), ...tokens }, "done");
  },
};

function inputOf(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return json;
  }
}

const WIRES: Readonly<Record<Api, Wire>> = { openai, anthropic, ensemble };
