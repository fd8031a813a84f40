import type { Readable, Writable } from "node:stream";
import { type AnyMessage, methods, type Stream } from "@agentclientprotocol/sdk";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { wellFormedJson } from "../../../../packages/event-log/well-formed-json.ts";
import { type Excess, LineSplitter } from "../../../../packages/streams/line-splitter.ts";
import { hasTooManyValues } from "../../../core/util/json.ts";
import { isRecord } from "../../../core/util/objects.ts";
import { SMALL_JSON } from "../../../core/util/sliced-json.ts";
import { decodeInSlices, pause, pauseIfLarge, yieldIfBusy } from "../../../core/util/time-slice.ts";
import { Backpressure, OutputThrottle, readChunks } from "../../process/output-flow.ts";
import { AgentError } from "../../runtime/agent-runtime.ts";
import { requestErrorText } from "../requests/handle-request.ts";
import { OversizedLine, repairToolCall } from "../updates/oversized-line.ts";
import type { AgentLog } from "./agent-log.ts";
import { splitLongText } from "./long-text.ts";
import { classifyLine, classifyLongLine, type RpcId, type RpcMessage } from "./rpc-message.ts";

/** Maximum number of open requests of an agent. */
const MAX_OPEN_REQUESTS = 256;
/** Reading from the agent pauses while more bytes than this wait to be read by it. */
const MAX_UNREAD_BYTES = 16 * 1024 * 1024;

const LINE_TOO_LONG = `The agent wrote a line that exceeds the maximum size of ${LIMITS.agentLineBytes} bytes.`;

/** Depth up to which secrets are removed from an agent's error. */
const CLEANED_LEVELS = 4;
/** Characters that Unicode defines as line ends, but that JSON does not escape. */
const LINE_ENDS = /[\u0085\u2028\u2029]/g;

/** A request sent by the gateway. */
export interface SentRequest {
  readonly method: string;
  readonly params: unknown;
}

export interface AgentStreamOptions {
  readonly stdin: Writable;
  readonly stdout: Readable;
  /**
   * Called with the parameters of each `session/update`, in order. The next message is handled when the returned promise has
   * settled.
   */
  readonly onUpdate: (params: unknown) => Promise<void> | undefined;
  /** Called with each notification, before `onUpdate`. */
  readonly onNotification?: (notification: { method: string; params: unknown }) => void;
  /** See `AgentSetup.readsErrorsAsText`. */
  readonly readsErrorsAsText?: () => boolean;
  /** Called with a request of the gateway and its result, before later messages are handled. */
  readonly onResult: (request: SentRequest, result: unknown) => void;
  /**
   * Whether a request of the agent waits for someone other than the gateway. Later messages are then handled before it is
   * answered.
   */
  readonly isSlow: (method: string) => boolean;
  /** Called after each chunk. Returns a promise if the next one has to wait. */
  readonly ready: () => Promise<void> | undefined;
  readonly log: AgentLog;
  /** Called with each line that is not JSON. A failing program may print the reason to its standard output. */
  readonly onText?: (line: string) => void;
  /** Removes secrets from the errors that the agent returns. */
  readonly clean?: (text: string) => string;
}

/**
 * Connects an agent's pipes to the SDK: splits the output into lines, drops invalid messages, and throttles agents that are
 * faster than the gateway.
 *
 * `session/update` bypasses the SDK, which settles a response before it has handled the notifications that preceded it.
 * Here, each update is handled before the next line is read. For the same reason, the next line is read only after a request
 * has been answered, unless the request waits for someone else. This also prevents a backlog of requests.
 */
export class AgentStream {
  /** The SDK's end of the connection. */
  readonly stream: Stream;
  /** Resolves when the agent's output has ended: with an error if the agent has violated the protocol, else with null. */
  readonly finished: Promise<AgentError | null>;
  readonly backpressure = new Backpressure();
  readonly #options: AgentStreamOptions;
  readonly #throttle = new OutputThrottle();
  readonly #incoming = Promise.withResolvers<ReadableStreamDefaultController<AnyMessage>>();
  /** Open requests of the agent, with a callback for when they are answered. */
  readonly #open = new Map<RpcId, () => void>();
  /** Open requests of the gateway. */
  readonly #sent = new Map<RpcId, SentRequest>();
  #oversized: OversizedLine | null = null;

  constructor(options: AgentStreamOptions) {
    this.#options = options;
    this.stream = {
      readable: new ReadableStream<AnyMessage>({ start: (controller) => this.#incoming.resolve(controller) }),
      writable: new WritableStream<AnyMessage>({ write: (message) => this.#send(message) }),
    };
    this.finished = this.#read();
  }

  async #read(): Promise<AgentError | null> {
    const incoming = await this.#incoming.promise;
    const lines = new LineSplitter(LIMITS.agentLineBytes);
    try {
      await readChunks(this.#options.stdout, (chunk) => {
        const taken = this.#takeAll(lines.pushWithExcess(chunk), incoming);
        return taken === undefined ? this.#pace(chunk.length) : taken.then(() => this.#pace(chunk.length));
      });
      if (this.#oversized !== null) throw failed(LINE_TOO_LONG);
      await this.#take(lines.rest(), incoming);
      return null;
    } catch (error) {
      if (error instanceof AgentError) return error;
      // The pipe was closed.
      if (typeof (error as NodeJS.ErrnoException).code === "string") return null;
      this.#options.log.warn("failed to handle the output of an agent", String(error));
      return new AgentError({ code: "INTERNAL", message: "Internal error of the gateway." });
    } finally {
      closeQuietly(incoming);
    }
  }

  /** Handles lines in order. Returns a promise if one of them has to wait. */
  #takeAll(lines: Iterator<Buffer | Excess>, incoming: ReadableStreamDefaultController<AnyMessage>): Promise<void> | undefined {
    for (let line = lines.next(); !line.done; line = lines.next()) {
      const taken = Buffer.isBuffer(line.value) ? this.#take(line.value, incoming) : this.#takeExcess(line.value, incoming);
      if (taken !== undefined) return taken.then(() => this.#takeAll(lines, incoming));
    }
    return undefined;
  }

  /** Returns a promise if reading has to pause after a chunk of `bytes`. */
  #pace(bytes: number): Promise<void> | undefined {
    const { ready } = this.#options;
    const allowed = this.#throttle.read(bytes)?.then(() => this.#unread()) ?? this.#unread();
    const waiting = allowed === undefined ? ready() : allowed.then(ready);
    return waiting === undefined ? undefined : this.backpressure.pause(bytes, waiting);
  }

  /** Handles a line. Returns a promise if the next line has to wait. */
  #take(line: Buffer, incoming: ReadableStreamDefaultController<AnyMessage>): Promise<void> | undefined {
    if (line.length > SMALL_JSON) return this.#takeLarge(line, incoming);
    const text = line.toString("utf8").trim();
    return text === "" ? undefined : this.#handle(classifyLine(text), text, incoming);
  }

  async #takeLarge(line: Buffer, incoming: ReadableStreamDefaultController<AnyMessage>): Promise<void> {
    const text = (await decodeInSlices(line)).trim();
    if (text !== "") await this.#handle(await classifyLongLine(text), text, incoming);
    await pauseIfLarge(line);
  }

  /** Shortens the report of a tool call that is too long. Any other such line ends the agent. */
  async #takeExcess({ pieces, isLast }: Excess, incoming: ReadableStreamDefaultController<AnyMessage>): Promise<void> {
    this.#oversized ??= new OversizedLine();
    const line = this.#oversized;
    for (const piece of pieces) {
      if (!line.add(piece)) throw failed(LINE_TOO_LONG);
      await yieldIfBusy();
    }
    if (!isLast) return;
    this.#oversized = null;
    const text = await decodeInSlices(line.bytes);
    const message = await classifyLongLine(text);
    if (!("method" in message) || !repairToolCall(message)) throw failed(LINE_TOO_LONG);
    await this.#handle(message, text, incoming);
  }

  #handle(message: RpcMessage, text: string, incoming: ReadableStreamDefaultController<AnyMessage>): Promise<void> | undefined {
    switch (message.kind) {
      case "notification":
        this.#options.onNotification?.(message);
        if (message.method === methods.client.session.update) return this.#update(message.params);
        if (message.method === methods.protocol.cancelRequest) incoming.enqueue(message.raw);
        return undefined;
      case "request":
        return this.#request(message, incoming);
      case "response":
        this.#response(message, text, incoming);
        return undefined;
      case "invalid":
        if (!/^[[{]/.test(text)) this.#options.onText?.(text);
        else if (hasTooManyValues(text))
          throw failed(`The agent wrote a message that exceeds the maximum of ${LIMITS.bulkJsonValues} values.`);
        this.#drop(text);
        return undefined;
    }
  }

  #update(params: unknown): Promise<void> | undefined {
    const pieces = isRecord(params) ? splitLongText(params["update"])?.map((update) => ({ ...params, update })) : undefined;
    return pieces === undefined ? this.#options.onUpdate(params) : this.#updateInSteps(pieces);
  }

  async #updateInSteps(pieces: readonly object[]): Promise<void> {
    for (const piece of pieces) {
      await this.#options.onUpdate(piece);
      await pause();
    }
  }

  #request(
    { id, method, raw }: { id: RpcId; method: string; raw: AnyMessage },
    incoming: ReadableStreamDefaultController<AnyMessage>,
  ): Promise<void> | undefined {
    if (this.#open.has(id)) throw failed("The agent reused the ID of an open request.");
    if (this.#open.size >= MAX_OPEN_REQUESTS) throw failed(`The agent exceeded the maximum of ${MAX_OPEN_REQUESTS} open requests.`);
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#open.set(id, resolve);
    incoming.enqueue(raw);
    return this.#options.isSlow(method) ? undefined : promise;
  }

  #response({ id, raw }: { id: RpcId; raw: AnyMessage }, text: string, incoming: ReadableStreamDefaultController<AnyMessage>): void {
    const request = this.#sent.get(id);
    if (request === undefined) {
      this.#drop(text);
      return;
    }
    this.#sent.delete(id);
    if ("result" in raw) this.#options.onResult(request, raw.result);
    else if ("error" in raw) cleanTexts(raw.error, this.#options.clean ?? ((text) => text));
    incoming.enqueue(raw);
  }

  #drop(text: string): void {
    this.#options.log.warn("ignored invalid output of an agent", text);
  }

  #send(message: AnyMessage): void {
    const isTextError = "error" in message && this.#options.readsErrorsAsText?.() === true;
    this.#options.stdin.write(`${messageLine(isTextError ? { ...message, error: requestErrorText(message.error) } : message)}\n`);
    if (!("id" in message)) return;
    if ("method" in message) {
      this.#sent.set(message.id, { method: message.method, params: message.params });
    } else {
      this.#open.get(message.id)?.();
      this.#open.delete(message.id);
    }
  }

  /** Resolves when the agent has read most of what was sent to it. Returns undefined if it already has. */
  #unread(): Promise<void> | undefined {
    const { stdin } = this.#options;
    if (stdin.writableLength <= MAX_UNREAD_BYTES) return undefined;
    return new Promise<void>((resolve) => {
      const done = () => {
        stdin.off("drain", done).off("close", done);
        resolve();
      };
      stdin.once("drain", done).once("close", done);
    });
  }
}

/** Serializes a message on a single line, also for programs that split lines at other characters than a line feed. */
function messageLine(message: object): string {
  return wellFormedJson(JSON.stringify(message)).replace(LINE_ENDS, (end) => `\\u${end.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** Removes secrets from the texts of an error. Texts nested deeper than `CLEANED_LEVELS` are never shown. */
function cleanTexts(value: unknown, clean: (text: string) => string, level = 0): void {
  if (typeof value !== "object" || value === null || level > CLEANED_LEVELS) return;
  const fields = value as Record<string, unknown>;
  for (const [name, item] of Object.entries(fields)) {
    if (typeof item === "string") fields[name] = clean(item);
    else cleanTexts(item, clean, level + 1);
  }
}

function failed(message: string): AgentError {
  return new AgentError({ code: "AGENT_FAILED", message });
}

function closeQuietly(controller: ReadableStreamDefaultController<AnyMessage>): void {
  try {
    controller.close();
  } catch {
    // The SDK has already closed the stream.
  }
}
