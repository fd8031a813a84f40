import type { McpServer } from "@agentclientprotocol/sdk";
import type { CallToolResult, Tool as McpTool } from "@modelcontextprotocol/client";
import { untilAborted } from "../../../packages/async/timeout.ts";
import { McpTokenError } from "./authorized-fetch.ts";
import { isSessionLost, McpConnection, type McpServerContext } from "./mcp-connection.ts";
import { type McpFailure, mcpFailureOf } from "./mcp-failure.ts";

/** Maximum time in ms for a server whose last attempt has failed, so that one which hangs does not delay every turn by a minute. */
const RETRY_MS = 10_000;

/** An MCP server whose connection is opened again when it is needed and was lost. */
export class ReconnectingServer {
  readonly config: McpServer;
  readonly #place: McpServerContext;
  readonly #onFailure: (failure: McpFailure) => void;
  readonly #closed = new AbortController();
  #connection: McpConnection | undefined;
  #opening: Promise<McpConnection> | undefined;
  /** Reason of the last attempt's failure; undefined after a success. */
  #reason: string | undefined;

  /** @param onFailure not called again while the reason stays the same */
  constructor(config: McpServer, place: McpServerContext, onFailure: (failure: McpFailure) => void) {
    this.config = config;
    this.#place = place;
    this.#onFailure = onFailure;
  }

  /** Connects if necessary, and returns the tools; none if that fails. */
  async tools(): Promise<readonly McpTool[]> {
    return (await this.#connect().catch(() => undefined))?.tools ?? [];
  }

  /** Calls a tool. Repeats the call only if the server has rejected its session, because otherwise the tool may have run. */
  async call(name: string, input: Record<string, unknown>, signal: AbortSignal, mayRepeat = true): Promise<CallToolResult> {
    const connection = await untilAborted(this.#connect(), signal);
    try {
      return await connection.call(name, input, signal);
    } catch (error) {
      if (error instanceof McpTokenError) this.#report(error);
      if (error instanceof McpTokenError || isSessionLost(error)) await connection.close();
      if (mayRepeat && isSessionLost(error)) return this.call(name, input, signal, false);
      throw error;
    }
  }

  async close(): Promise<void> {
    this.#closed.abort(new Error("The agent has ended."));
    await this.#opening?.catch(() => undefined);
    await this.#connection?.close();
  }

  async #connect(): Promise<McpConnection> {
    this.#closed.signal.throwIfAborted();
    if (this.#connection?.isOpen) return this.#connection;
    this.#opening ??= this.#open();
    return this.#opening;
  }

  async #open(): Promise<McpConnection> {
    const timeoutMs = this.#reason === undefined ? undefined : RETRY_MS;
    try {
      this.#connection = await McpConnection.open(this.config, this.#place, this.#closed.signal, timeoutMs);
      this.#reason = undefined;
      return this.#connection;
    } catch (error) {
      throw new Error(this.#report(error));
    } finally {
      this.#opening = undefined;
    }
  }

  /** Reports a failure, and returns its reason without the secrets of the server. */
  #report(error: unknown): string {
    const failure = mcpFailureOf(this.config, error);
    if (failure.reason !== this.#reason) this.#onFailure(failure);
    this.#reason = failure.reason;
    return failure.reason;
  }
}
