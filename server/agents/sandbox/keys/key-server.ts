import {
  type ClientRequest,
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type OutgoingHttpHeaders,
  type ServerResponse,
} from "node:http";
import type { Duplex } from "node:stream";
import type { RequestOptions } from "../../../../packages/network/route.ts";
import { SecretValues } from "../../../core/security/secret-values.ts";
import { isSameSecret } from "../../../core/security/tokens.ts";
import { OpenConnections } from "../network/connections.ts";
import { Exchange } from "./exchange.ts";
import type { KeyPlan, Upstream } from "./key-plan.ts";
import { MAX_BODY_BYTES, readBody } from "./message-body.ts";
import { modelCallOf, prepareRequest } from "./model-apis.ts";
import { KeyProxyError } from "./proxy-error.ts";
import type { RecordUsage, RequestMeter } from "./request-meter.ts";

/** Maximum number of requests of a session at once, including those whose program has disconnected. */
export const MAX_REQUESTS = 64;
const TARGET = /^\/([\w-]+)(\/[^?]*)(?:\?(.*))?$/s;
const MAX_SHOWN_PATH = 200;
/** Codex uses plain requests after this response. */
const NO_WEBSOCKET = "HTTP/1.1 426 Upgrade Required\r\nconnection: close\r\ncontent-length: 0\r\n\r\n";

/** Headers of the connection and the encoding, and those with which a server could take a request for another one. */
const DROPPED_REQUEST_HEADERS =
  /^(?:host|connection|keep-alive|te|trailer|transfer-encoding|upgrade|expect|content-(?:length|encoding)|cookie|range|forwarded|proxy-.*|x-(?:forwarded|original|rewrite|envoy)-.*|x-.*method.*|x-goog-fieldmask)$/;
const CREDENTIAL_HEADER = /authorization$|key$|token$/;

export interface KeyServerOptions {
  readonly plan: KeyPlan;
  readonly meter: RequestMeter;
  /** Opens a request, whose body is still to be written. */
  readonly open: (upstream: Upstream, url: URL, options: RequestOptions) => Promise<ClientRequest>;
  /** Called with the method and path of a request that has a valid placeholder, but is not permitted. */
  readonly onRejected: (request: string) => void;
}

/** The HTTP server of the key proxy. Adds the key to each permitted request, and charges its tokens. */
export class KeyServer {
  readonly #options: KeyServerOptions;
  readonly #keys: SecretValues;
  readonly #server = createServer({ keepAliveTimeout: 0 }, (request, response) => void this.#serve(request, response));
  readonly #connections = new OpenConnections();
  /** Functions that end each open request. */
  readonly #open = new Set<() => void>();
  #bodyBytes = 0;

  constructor(options: KeyServerOptions) {
    this.#options = options;
    this.#keys = new SecretValues(options.plan.keys.map(({ value }) => value));
    this.#server.on("upgrade", (_request, connection) => connection.end(NO_WEBSOCKET));
  }

  accept(connection: Duplex): void {
    this.#server.emit("connection", this.#connections.add(connection));
  }

  /** Closes all connections, and charges what their requests have used. */
  close(): void {
    for (const end of this.#open) end();
    this.#connections.close();
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    let bytes = 0;
    const take = (size: number) => {
      bytes += size;
      this.#bodyBytes += size;
      if (bytes > MAX_BODY_BYTES) throw new KeyProxyError(413, `The request exceeds the maximum size of ${MAX_BODY_BYTES} bytes.`);
      if (this.#bodyBytes > MAX_BODY_BYTES) throw new KeyProxyError(429, `The open requests exceed ${MAX_BODY_BYTES} bytes together.`);
    };
    try {
      await this.#forward(request, response, take);
      response.end();
    } catch (error) {
      // An orderly end would pass for a complete response.
      if (response.headersSent) response.socket?.end();
      else sendError(response, error instanceof KeyProxyError ? error : unreachable(error));
      request.resume();
    } finally {
      this.#bodyBytes -= bytes;
    }
  }

  async #forward(request: IncomingMessage, response: ServerResponse, take: (bytes: number) => void): Promise<void> {
    const { plan, meter, open, onRejected } = this.#options;
    const { method = "" } = request;
    const [, name = "", path = "", search] = TARGET.exec(request.url ?? "") ?? [];
    const upstream = plan.upstreams.find((candidate) => isSameSecret(name, candidate.name));
    if (upstream === undefined) throw new KeyProxyError(404, "The key proxy has no such base URL.");
    const query = new URLSearchParams(search);
    const { url, headers } = upstreamRequest(upstream, path, query, request.headers);
    const call = modelCallOf(method, path, query);
    if (call === null) {
      const shown = `${method} ${path.slice(0, MAX_SHOWN_PATH)}`;
      if (method === "POST") onRejected(shown);
      throw new KeyProxyError(404, `The key proxy permits only requests whose tokens it can count, not ${shown} with this query.`);
    }
    const abandoned = new AbortController();
    response.once("close", () => response.writableEnded || abandoned.abort());
    const received = await readBody(request, take);
    const counted = call.api && { api: call.api, ...(await prepareRequest(call.api, call.model, received)) };
    abandoned.signal.throwIfAborted();
    if (this.#open.size >= MAX_REQUESTS)
      throw new KeyProxyError(429, `The session exceeds the maximum of ${MAX_REQUESTS} requests at once.`);
    const exchange = new Exchange(response, this.#keys, counted);
    let record: RecordUsage | undefined;
    const end = () => {
      this.#open.delete(end);
      const usage = exchange.end();
      record?.(usage);
    };
    this.#open.add(end);
    try {
      const { isOfAgent } = upstream;
      if (counted !== null) record = await meter.admit({ expected: counted.expected, isOfAgent, abandoned: abandoned.signal, cutOff: end });
      await exchange.run((signal) => open(upstream, url, { method, headers, signal }), counted?.body ?? received, abandoned.signal);
    } finally {
      end();
    }
  }
}

/** The message of a system error would name the address. */
function unreachable(error: unknown): KeyProxyError {
  const { code, name, message } = error as NodeJS.ErrnoException;
  return new KeyProxyError(502, name === "OperatorProxyError" ? message : `The request to the provider failed (${code ?? name}).`);
}

function sendError(response: ServerResponse, { status, body, isRetryable }: KeyProxyError): void {
  response.writeHead(status, { "content-type": "application/json", "x-should-retry": String(isRetryable) }).end(body);
}

/** Address and headers of a request, with the key. */
interface UpstreamRequest {
  readonly url: URL;
  readonly headers: OutgoingHttpHeaders;
}

/**
 * Replaces the placeholders of a request by their keys. Pure.
 *
 * @param path follows the base URL, and must be checked before it is requested
 * @throws KeyProxyError if the request has no valid placeholder, or its key must not go to the upstream
 */
function upstreamRequest(upstream: Upstream, path: string, query: URLSearchParams, given: IncomingHttpHeaders): UpstreamRequest {
  let isAuthorized = upstream.provider === null;
  const withKey = (text: string) => {
    const token = text.replace(/^Bearer +/i, "");
    const key = upstream.keys.find(({ placeholder }) => isSameSecret(token, placeholder));
    if (key === undefined) return text;
    if (key.isOperators && !upstream.isTrusted) {
      throw new KeyProxyError(400, `The operator's ${key.variable} is not sent to a base URL of the tenant. Store a key for that URL.`);
    }
    isAuthorized = true;
    return text.slice(0, -token.length) + key.value.trim();
  };
  const headers: OutgoingHttpHeaders = {};
  for (const [name, value] of Object.entries(given)) {
    if (!DROPPED_REQUEST_HEADERS.test(name))
      headers[name] = CREDENTIAL_HEADER.test(name) && typeof value === "string" ? withKey(value) : value;
  }
  const parameters = [...query].map(([name, value]) => [name, name === "key" ? withKey(value) : value] as const);
  if (!isAuthorized) throw new KeyProxyError(401, "The key proxy accepts only the key in the environment of this session.");
  const url = URL.parse(upstream.url);
  if (url === null || !/^https?:$/.test(url.protocol)) throw new KeyProxyError(400, "The agent's base URL must be an http or https URL.");
  url.pathname = url.pathname.replace(/(?<!\/)\/+$/, "") + path;
  for (const [name, value] of parameters) if (!url.searchParams.has(name)) url.searchParams.set(name, value);
  return { url, headers: { ...headers, "accept-encoding": "identity" } };
}
