import type { McpServer } from "@agentclientprotocol/sdk";
import {
  type CallToolResult,
  Client,
  INTERNAL_ERROR,
  type JSONRPCMessage,
  type jsonSchemaValidator,
  type Tool as McpTool,
  ProtocolError,
  ReadBuffer,
  SdkHttpError,
  SSEClientTransport,
  SseError,
  StreamableHTTPClientTransport,
  serializeMessage,
  type Transport,
  UnsupportedProtocolVersionError,
  type VersionNegotiationOptions,
} from "@modelcontextprotocol/client";
import { startTimeout, untilAborted, waitAtMost } from "../../../packages/async/timeout.ts";
import type { StreamingFetch } from "../../../packages/network/fetch.ts";
import { OutputTail } from "../process/output-tail.ts";
import type { Environment } from "../process/process-environment.ts";
import type { Command, RunningProcess } from "../process/process-group.ts";
import type { Sandbox } from "../process/sandbox.ts";
import { McpTokenError } from "./authorized-fetch.ts";
import { MessageLimit, withMessageLimit } from "./message-limit.ts";

/** Maximum time in ms until a server is ready. `npx` may have to download it first. */
const START_MS = 60_000;
/** Maximum time in ms without a response or a report of progress during a call. */
const CALL_MS = 10 * 60_000;
/** Maximum time in ms for a server to leave its connection. */
const CLOSE_MS = 3_000;

/**
 * Replaces the client's check of results against a tool's `outputSchema`. A server supplies both, so it could block this thread with a
 * pattern. Nothing depends on the shape of a result: the model reads it as text.
 */
const UNCHECKED: jsonSchemaValidator = {
  getValidator: () => (data) => ({ valid: true, data: data as never, errorMessage: undefined }),
};

/** Time in ms in which a server has to exit after its input was closed. */
const PROGRAM_EXIT_MS = 2_000;
/** Number of bytes that are kept of a server's standard error. */
const STDERR_BYTES = 16_384;

export interface McpServerContext {
  readonly sandbox: Sandbox;
  /** Absolute path of the workspace, in which servers run. */
  readonly root: string;
  /** Variables of servers that run as programs. */
  readonly environment: Environment;
  /** Reaches the servers that have a URL, if their hosts are permitted. */
  readonly fetch: StreamingFetch;
}

/** A way to agree on the version of the protocol, and the one to try if it fails. */
type Negotiations = readonly [VersionNegotiationOptions, VersionNegotiationOptions?];

/** A connection to an MCP server. */
export class McpConnection {
  readonly tools: readonly McpTool[];
  readonly #client: Client;
  /** Aborted, with the reason, when the connection ends because of a message of the server. */
  readonly #unreadable: AbortSignal;
  #isOpen = true;

  private constructor(client: Client, tools: readonly McpTool[], unreadable: AbortSignal) {
    this.#client = client;
    this.tools = tools;
    this.#unreadable = unreadable;
    client.onclose = () => {
      this.#isOpen = false;
    };
    // The transport would open another stream, whose session is not initialized. It schedules that after this call.
    client.onerror = (error) => {
      if (error instanceof SseError) queueMicrotask(() => void this.close());
    };
  }

  /**
   * Starts a server or connects to it, and reads its tools.
   *
   * @param signal aborting it ends the attempt
   * @param timeoutMs lowers the time limit `START_MS`
   * @throws Error if the server is not usable
   */
  static async open(server: McpServer, place: McpServerContext, signal: AbortSignal, timeoutMs = START_MS): Promise<McpConnection> {
    const limitMs = Math.min(timeoutMs, START_MS);
    const late = new AbortController();
    const stopWaiting = startTimeout(limitMs, () => late.abort());
    try {
      return await McpConnection.#connect(server, place, AbortSignal.any([signal, late.signal]), negotiationsFor(server, limitMs));
    } catch (error) {
      throw late.signal.aborted ? new Error(`It was not ready within ${limitMs / 1000} s.`) : error;
    } finally {
      stopWaiting();
    }
  }

  static async #connect(
    server: McpServer,
    place: McpServerContext,
    signal: AbortSignal,
    [versionNegotiation, fallback]: Negotiations,
  ): Promise<McpConnection> {
    const settings = { capabilities: {}, logger: {}, jsonSchemaValidator: UNCHECKED, versionNegotiation };
    const client = new Client({ name: "diminuendo", version: "1" }, settings);
    const unreadable = new AbortController();
    unreadable.signal.addEventListener("abort", () => void client.close().catch(() => undefined));
    const transport = transportTo(server, place, (error) => unreadable.abort(error));
    const options = { signal: AbortSignal.any([signal, unreadable.signal]), timeout: CALL_MS };
    let isNegotiated = false;
    try {
      // The negotiation ignores the signal, as does the transport `sse` while it waits for its first event.
      await untilAborted(client.connect(transport, options), options.signal);
      isNegotiated = true;
      const { tools } = client.getServerCapabilities()?.tools === undefined ? { tools: [] } : await client.listTools(undefined, options);
      return new McpConnection(client, tools, unreadable.signal);
    } catch (error) {
      const exit = transport instanceof ProcessTransport ? transport.exit : null;
      // The client does not own the transport during the negotiation.
      await transport.close().catch(() => undefined);
      unreadable.signal.throwIfAborted();
      if (error instanceof Error && error.cause instanceof McpTokenError) throw error.cause;
      const mayBeVersion = !isNegotiated && !signal.aborted && ("type" in server || error instanceof ProtocolError);
      if (mayBeVersion && fallback !== undefined) return McpConnection.#connect(server, place, signal, [fallback]);
      throw exit === null ? error : new Error(exit);
    }
  }

  /** Whether the server is still connected. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** @throws Error if the server does not respond, or rejects the call */
  call(name: string, input: Record<string, unknown>, signal: AbortSignal): Promise<CallToolResult> {
    return this.#client
      .callTool({ name, arguments: input }, { signal, timeout: CALL_MS, resetTimeoutOnProgress: true, onprogress: () => undefined })
      .catch((error: unknown) => {
        throw this.#unreadable.reason ?? error;
      });
  }

  async close(): Promise<void> {
    this.#isOpen = false;
    await waitAtMost(this.#client.close(), CLOSE_MS).catch(() => undefined);
  }
}

/** Whether a server has rejected a request because it no longer has its session or version. MCP prescribes 404, but many answer 400. */
export function isSessionLost(error: unknown): boolean {
  return error instanceof UnsupportedProtocolVersionError || (error instanceof SdkHttpError && [400, 404].includes(error.status));
}

/**
 * Chooses how to agree on the version. Servers from before 2026 may fail, exit or stay silent when they are asked for their versions. A
 * silent program cannot be distinguished from one that starts slowly, so programs are asked only if they reject the earlier handshake.
 */
function negotiationsFor(server: McpServer, limitMs: number): Negotiations {
  if (!("type" in server)) return [{ mode: "legacy" }, { mode: "auto" }];
  return server.type === "sse" ? [{ mode: "legacy" }] : [{ mode: "auto", probe: { timeoutMs: limitMs / 3 } }, { mode: "legacy" }];
}

function transportTo(
  server: McpServer,
  { sandbox, root, environment, fetch }: McpServerContext,
  onUnreadable: (error: unknown) => void,
): Transport {
  if (!("type" in server)) {
    const { command, args, env } = server;
    return new ProcessTransport(
      sandbox,
      { command, args, cwd: root, env: { ...environment, ...valuesByName(env) }, shell: false },
      onUnreadable,
    );
  }
  // The transports follow redirects within the origin only, each by another call of `fetch`.
  const options = { requestInit: { headers: valuesByName(server.headers) }, fetch: withMessageLimit(fetch, onUnreadable) };
  const url = new URL(server.url);
  return server.type === "sse" ? new SSEClientTransport(url, options) : new HttpTransport(url, options);
}

function valuesByName(list: readonly { readonly name: string; readonly value: string }[]): Record<string, string> {
  return Object.fromEntries(list.map(({ name, value }) => [name, value]));
}

/** Fails a request whose stream ends without a response and cannot be resumed. The client would wait for its timeout. */
class HttpTransport extends StreamableHTTPClientTransport {
  override send(...[message, options]: Parameters<StreamableHTTPClientTransport["send"]>): Promise<void> {
    if (!("method" in message && "id" in message)) return super.send(message, options);
    const error = { code: INTERNAL_ERROR, message: "The connection was lost before the answer. The request may have taken effect." };
    // The client ignores a second response.
    return super.send(message, { ...options, onRequestStreamEnd: () => this.onmessage?.({ jsonrpc: "2.0", id: message.id, error }) });
  }
}

/** Connection to an MCP server that runs as a program. When it closes, everything that the program has started ends too. */
class ProcessTransport implements Transport {
  onclose?: () => void;
  onerror?: (error: Error) => void;
  onmessage?: NonNullable<Transport["onmessage"]>;
  readonly #sandbox: Sandbox;
  readonly #command: Command;
  readonly #received = new ReadBuffer();
  readonly #limit = new MessageLimit("lines");
  readonly #onUnreadable: (error: unknown) => void;
  readonly #stderr = new OutputTail(STDERR_BYTES);
  #group: RunningProcess | undefined;
  #isClosing = false;
  #hasExited = false;

  /** @param onUnreadable called with the reason if the program is killed because of its output */
  constructor(sandbox: Sandbox, command: Command, onUnreadable: (error: unknown) => void) {
    this.#onUnreadable = onUnreadable;
    this.#sandbox = sandbox;
    this.#command = command;
  }

  /** Message about a program that has exited by itself, with the line of its stderr that most likely explains why; otherwise null. */
  get exit(): string | null {
    if (!this.#hasExited) return null;
    const { text, truncated } = this.#stderr.read();
    // The first line may begin within a secret.
    const lines = text.split("\n").slice(truncated ? 1 : 0);
    const line = lines.find((one) => /^\w*error\b/i.test(one)) ?? lines.findLast((one) => one.trim() !== "");
    return line === undefined ? "Its program exited." : `Its program exited: ${line.trim()}`;
  }

  /** @throws NodeJS.ErrnoException if the program cannot be started */
  async start(): Promise<void> {
    const group = await this.#sandbox.start(this.#command);
    this.#group = group;
    group.stdout.on("data", (chunk: Buffer) => this.#receive(chunk));
    group.stderr.setEncoding("utf8").on("data", (text: string) => this.#stderr.push(text));
    void group.ended.then(() => {
      this.#hasExited = !this.#isClosing;
      this.onclose?.();
    });
  }

  async send(message: JSONRPCMessage): Promise<void> {
    const stdin = this.#group?.stdin;
    if (!stdin?.writable) throw new Error("The server has exited.");
    if (!stdin.write(serializeMessage(message))) await new Promise((resolve) => stdin.once("drain", resolve).once("close", resolve));
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    this.#group?.stdin.end();
    await this.#group?.end(PROGRAM_EXIT_MS);
  }

  #receive(chunk: Buffer): void {
    try {
      this.#limit.check(chunk);
      this.#received.append(chunk);
      for (let message = this.#received.readMessage(); message !== null; message = this.#received.readMessage()) this.onmessage?.(message);
    } catch (error) {
      this.#onUnreadable(error);
      void this.#group?.kill();
    }
  }
}
