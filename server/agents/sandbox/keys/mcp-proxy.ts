import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { pipeline } from "node:stream/promises";
import type { McpServer } from "@agentclientprotocol/sdk";
import type { StreamingFetch } from "../../../../packages/network/fetch.ts";
import { isSameSecret, newToken } from "../../../core/security/tokens.ts";
import { authorizedFetch, McpTokenError, type TokenContext, usesOAuth } from "../../mcp/authorized-fetch.ts";
import { type McpFailure, mcpFailureOf } from "../../mcp/mcp-failure.ts";
import type { LoopbackService } from "../../process/no-sandbox.ts";
import { OpenConnections } from "../network/connections.ts";
import type { OpenSandbox, SandboxPart } from "../sandbox-part.ts";
import { MAX_REQUESTS } from "./key-server.ts";
import { MAX_BODY_BYTES, readBody } from "./message-body.ts";
import { KeyProxyError } from "./proxy-error.ts";

const METHODS = ["GET", "POST", "DELETE"];
/** Headers of the transport, in both directions. `WWW-Authenticate` would make an agent start its own sign-in. */
const PASSED_HEADERS = /^(?:accept|content-type|last-event-id|retry-after|mcp-.*)$/;

export interface McpProxyOptions extends TokenContext {
  /** Reaches the servers, if their hosts are permitted. */
  readonly fetch: StreamingFetch;
  readonly report: (failure: McpFailure) => void;
}

/** Keeps the OAuth tokens of MCP servers from an agent program. It receives a placeholder, and URLs on its loopback that lead here. */
export class McpProxy implements SandboxPart, LoopbackService {
  readonly #options: McpProxyOptions;
  readonly #placeholder = `Bearer ${newToken()}`;
  readonly #server = createServer({ keepAliveTimeout: 0 }, (request, response) => void this.#serve(request, response));
  readonly #connections = new OpenConnections();
  /** Names of the servers whose missing token was reported since their last response. */
  readonly #reported = new Set<string>();
  #port = 0;
  #requests = 0;
  #bodyBytes = 0;

  constructor(options: McpProxyOptions) {
    this.#options = options;
  }

  async open(sandbox: Pick<OpenSandbox, "listen">): Promise<void> {
    this.#port = await sandbox.listen(0, (connection) => this.#server.emit("connection", this.#connections.add(connection)));
  }

  adaptServer(server: McpServer): McpServer {
    if (!usesOAuth(this.#options, server)) return server;
    return {
      ...server,
      url: `http://127.0.0.1:${this.#port}/${server.name}`,
      headers: [{ name: "Authorization", value: this.#placeholder }],
    };
  }

  async close(): Promise<void> {
    this.#connections.close();
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { url, method = "", headers } = request;
    const server = this.#options.launchSettings.mcpServers?.find(({ name }) => url === `/${name}`);
    const isAuthorized = isSameSecret(headers.authorization ?? "", this.#placeholder);
    if (!isAuthorized || server === undefined || !usesOAuth(this.#options, server)) return void response.writeHead(404).end();
    if (!METHODS.includes(method)) return void response.writeHead(405).end();
    let bytes = 0;
    try {
      if (++this.#requests > MAX_REQUESTS)
        throw new KeyProxyError(429, `The session exceeds the maximum of ${MAX_REQUESTS} requests at once.`);
      await this.#forward(server, request, response, (size) => {
        bytes += size;
        this.#bodyBytes += size;
        if (this.#bodyBytes > MAX_BODY_BYTES) throw new KeyProxyError(413, `The open requests exceed ${MAX_BODY_BYTES} bytes together.`);
      });
    } catch (error) {
      if (!response.headersSent) this.#fail(server, response, error);
      request.resume();
    } finally {
      this.#requests--;
      this.#bodyBytes -= bytes;
    }
  }

  async #forward(
    server: Extract<McpServer, { type: "http" }>,
    request: IncomingMessage,
    response: ServerResponse,
    take: (bytes: number) => void,
  ): Promise<void> {
    const abandoned = new AbortController();
    response.once("close", () => response.writableEnded || abandoned.abort());
    const { method = "" } = request;
    const body = method === "POST" ? new Uint8Array(await readBody(request, take)) : null;
    const headers = new Headers(passed(Object.entries(request.headers)));
    for (const { name, value } of server.headers) headers.set(name, value);
    const send = authorizedFetch(this.#options, server, this.#options.fetch);
    const answer = await send(server.url, { method, headers, body, signal: abandoned.signal });
    this.#reported.delete(server.name);
    response.writeHead(answer.status, passed([...answer.headers])).flushHeaders();
    await pipeline(answer.body ?? [], response);
  }

  #fail(server: McpServer, response: ServerResponse, error: unknown): void {
    const failure = mcpFailureOf(server, error);
    if (error instanceof McpTokenError && !this.#reported.has(server.name)) {
      this.#reported.add(server.name);
      this.#options.report(failure);
    }
    response.writeHead(error instanceof KeyProxyError ? error.status : 502, { "content-type": "text/plain; charset=utf-8" });
    response.end(`The MCP server ${server.name} is not available. ${failure.reason}`);
  }
}

function passed(headers: readonly (readonly [name: string, value: unknown])[]): Record<string, string> {
  return Object.fromEntries(headers.flatMap(([name, value]) => (PASSED_HEADERS.test(name) ? [[name, String(value)]] : [])));
}
