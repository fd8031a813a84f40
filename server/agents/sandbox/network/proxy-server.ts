import { once } from "node:events";
import { type ClientRequest, createServer, type IncomingMessage, type ServerResponse, STATUS_CODES } from "node:http";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { pipeline } from "node:stream/promises";
import { waitAtMost } from "../../../../packages/async/timeout.ts";
import { type Endpoint, endpointOf, formatEndpoint, parseEndpoint } from "../../../../packages/network/endpoint.ts";
import { OperatorProxyError } from "../../../../packages/network/operator-proxy.ts";
import { connectBy, type Route, requestBy, schemeOf } from "../../../../packages/network/route.ts";
import { CONNECTION_IDLE_MS, closeSignal, splice } from "./connections.ts";
import { HostRejectedError } from "./rejected-host.ts";

/** Maximum size of the headers of a request in bytes. */
const MAX_HEADER_BYTES = 65_536;
/** Maximum time in ms until the headers of a request are complete. */
const HEADERS_MS = 60_000;
/** An absolute URL as the target of a request. The group is its path and query. */
const TARGET = /^(?:http|ws)s?:\/\/[^/?#\\]+([/?][^#]*)?$/i;
/** Time in ms after which a silent program is taken to wait for the server's greeting. */
const FIRST_BYTES_MS = 250;
/** The fatal alert `access_denied` of TLS, which tools print by name. */
const ACCESS_DENIED = Buffer.from([21, 3, 3, 0, 2, 2, 49]);

const NOT_A_PROXY_REQUEST = { status: 400, message: "This is the sandbox's proxy. Send CONNECT host:port, or an absolute http URL." };

/** Headers that concern one connection. `Transfer-Encoding` is kept, because Node.js frames the body again by it. */
const HOP_BY_HOP_HEADERS = [
  "connection",
  "keep-alive",
  "proxy-connection",
  "proxy-authorization",
  "proxy-authenticate",
  "te",
  "trailer",
  "upgrade",
];
/** Headers that indicate where a body ends. Without them, the next server would read the body as another request. */
const FRAMING_HEADERS = ["content-length", "transfer-encoding"];

/** Returns the way to a destination. @throws HostRejectedError */
export type Router = (endpoint: Endpoint, scheme: "http" | "https") => Promise<Route>;

/** An HTTP proxy for tunnels, plain requests and upgrades. It never reads TLS. Each connection serves one request. */
export class ProxyServer {
  readonly #route: Router;
  readonly #mayUseProxy: (destination: Endpoint) => boolean;
  /** The timers of the connections whose request has not yet arrived. */
  readonly #waiting = new WeakMap<Duplex, NodeJS.Timeout>();
  /** The destinations of intercepted connections, whose requests name only a path. */
  readonly #destinations = new WeakMap<Duplex, Endpoint>();
  readonly #server = createServer({ maxHeaderSize: MAX_HEADER_BYTES, requestTimeout: 0, requireHostHeader: false });

  /** @param mayUseProxy whether the operator has a proxy for a destination */
  constructor(route: Router, mayUseProxy: (destination: Endpoint) => boolean) {
    this.#mayUseProxy = mayUseProxy;
    this.#route = route;
    this.#server.on("connect", (request, inner, head) => this.#serve(request, inner, () => this.#tunnel(request, inner, head)));
    this.#server.on("upgrade", (request, inner, head) => this.#serve(request, inner, () => this.#upgrade(request, inner, head)));
    this.#server.on("request", (request, response) => this.#serve(request, request.socket, () => this.#forward(request, response)));
  }

  accept(connection: Duplex): void {
    const timer = setTimeout(() => connection.destroy(), HEADERS_MS).unref();
    connection.once("close", () => clearTimeout(timer));
    this.#waiting.set(connection, timer);
    this.#server.emit("connection", connection);
  }

  /**
   * Serves a program that believes to be connected to its destination. Its protocol matters only for the form of a rejection, and for the
   * operator's proxy, which usually permits no tunnel for plain HTTP. Closes the connection before it rejects.
   */
  async intercept(inner: Duplex, destination: Endpoint): Promise<void> {
    try {
      if (this.#mayUseProxy(destination) && (await protocolOf(inner)) === "http") {
        this.#destinations.set(inner, destination);
        return this.accept(inner);
      }
      splice(inner, await connectBy(await this.#route(destination, "https"), closeSignal(inner)));
    } catch (error) {
      const protocol = error instanceof HostRejectedError ? await protocolOf(inner) : "other";
      if (protocol === "other") inner.destroy();
      else inner.end(protocol === "tls" ? ACCESS_DENIED : Buffer.from(failureResponse(proxyFailure(error, destination)))).resume();
      throw error;
    }
  }

  /** @param handle resolves when the response has begun, so that a failure can no longer be sent */
  #serve(request: IncomingMessage, inner: Duplex, handle: () => Promise<void>): void {
    clearTimeout(this.#waiting.get(inner));
    // Pipelined requests would each open a connection, beyond the session's limit.
    if (!this.#waiting.delete(inner)) return void inner.destroy();
    const fail = (failure: ProxyFailure) => {
      request.resume();
      inner.end(Buffer.from(failureResponse(failure))).resume();
    };
    const destination = this.#destinations.get(inner);
    if (destination !== undefined) request.url = `http://${formatEndpoint(destination)}${request.url}`;
    const endpoint = request.method === "CONNECT" ? parseEndpoint(request.url ?? "") : requestTarget(request)?.endpoint;
    if (!endpoint) fail(NOT_A_PROXY_REQUEST);
    else handle().catch((error: unknown) => fail(proxyFailure(error, endpoint)));
  }

  async #tunnel(request: IncomingMessage, inner: Duplex, head: Buffer): Promise<void> {
    const endpoint = parseEndpoint(request.url ?? "") as Endpoint;
    // Node's `fetch` also uses tunnels for plain HTTP.
    const route = await this.#route(endpoint, endpoint.port === 80 ? "http" : "https");
    const outer = await connectBy(route, closeSignal(inner));
    inner.write(Buffer.from("HTTP/1.1 200 Connection established\r\n\r\n"));
    outer.write(head);
    splice(inner, outer);
  }

  async #forward(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { outgoing, route } = await this.#open(request, endToEndHeaders(request));
    // Not `pipeline`: a server may respond before it has read the body, and that response must still arrive.
    request.pipe(outgoing);
    outgoing.on("upgrade", (_answer, outer) => {
      for (const connection of [outer, request.socket]) connection.destroy();
    });
    const [answer] = (await once(outgoing, "response")) as [IncomingMessage];
    checkProxyResponse(route, answer);
    // Node.js chooses the framing that the client understands.
    const { "transfer-encoding": _framing, ...headers } = endToEndHeaders(answer);
    response.writeHead(answer.statusCode ?? 502, answer.statusMessage, { ...headers, connection: "close" }).flushHeaders();
    pipeline(answer, response).catch(() => request.socket.destroy());
  }

  async #upgrade(request: IncomingMessage, inner: Duplex, head: Buffer): Promise<void> {
    // Bytes after the headers pass only once the server has agreed to the new protocol.
    const { "content-length": _length, "transfer-encoding": _framing, ...headers } = endToEndHeaders(request);
    const { outgoing, route } = await this.#open(request, { ...headers, connection: "upgrade", upgrade: request.headers.upgrade ?? "" });
    const answered = Promise.race([once(outgoing, "upgrade"), once(outgoing.end(), "response")]);
    const [answer, outer, outerHead] = (await answered) as [IncomingMessage, Socket?, Buffer?];
    checkProxyResponse(route, answer);
    const { "transfer-encoding": _encoding, ...responseHeaders } = endToEndHeaders(answer);
    if (outer === undefined) {
      inner.write(responseHead(answer, { ...responseHeaders, connection: ["close"] }));
      return void pipeline(answer, inner.resume()).catch(() => undefined);
    }
    inner.write(responseHead(answer, { ...responseHeaders, connection: ["upgrade"], upgrade: [answer.headers.upgrade ?? ""] }));
    inner.write(outerHead);
    outer.allowHalfOpen = true;
    outer.write(head);
    splice(inner, outer);
  }

  async #open(request: IncomingMessage, given: Record<string, string | string[]>): Promise<{ outgoing: ClientRequest; route: Route }> {
    const { url, path, endpoint } = requestTarget(request) as Target;
    const route = await this.#route(endpoint, schemeOf(url));
    // This server has answered `Expect` already.
    const { expect: _expect, host: _host, ...headers } = given;
    const signal = closeSignal(request.socket);
    signal.throwIfAborted();
    const outgoing = requestBy(route, url, { method: request.method, path, headers, signal, timeout: CONNECTION_IDLE_MS });
    outgoing.on("timeout", () => outgoing.destroy()).on("error", () => undefined);
    return { outgoing, route };
  }
}

/** Recognizes a protocol by the first bytes of its client, which stay unread. */
async function protocolOf(inner: Duplex): Promise<"http" | "tls" | "other"> {
  const { promise, resolve } = Promise.withResolvers<void>();
  inner.once("readable", resolve);
  await waitAtMost(promise, FIRST_BYTES_MS);
  const first: Buffer | null = inner.off("readable", resolve).read();
  if (first === null) return "other";
  inner.unshift(first);
  if (first[0] === 22 && first[1] === 3) return "tls";
  return /^[A-Z-]+ \//.test(first.toString("latin1", 0, 32)) ? "http" : "other";
}

interface Target {
  /** The origin alone. */
  readonly url: URL;
  /** Path and query as the client has spelled them. */
  readonly path: string;
  readonly endpoint: Endpoint;
}

function requestTarget({ url: text = "" }: IncomingMessage): Target | null {
  const [matched, rest = ""] = TARGET.exec(text) ?? [];
  const url = matched === undefined ? null : URL.parse(text.replace(/^ws/i, "http"));
  const endpoint = url && endpointOf(url);
  return url && endpoint && { url: new URL(url.origin), path: rest.startsWith("/") ? rest : `/${rest}`, endpoint };
}

/** @throws OperatorProxyError if the operator's proxy asks for credentials, which programs in the sandbox cannot supply */
function checkProxyResponse({ proxy }: Route, answer: IncomingMessage): void {
  if (proxy === null || answer.statusCode !== 407) return;
  answer.destroy();
  throw new OperatorProxyError("The operator's proxy rejects the gateway's credentials (HTTP 407).");
}

/** A response of the proxy itself. */
interface ProxyFailure {
  readonly status: number;
  /** Reason phrase. Most tools show only this part of the response to `CONNECT`. */
  readonly phrase?: string;
  readonly message: string;
}

/** Returns the headers of a message that the proxy passes on. */
function endToEndHeaders({ headersDistinct, headers }: IncomingMessage): Record<string, string[]> {
  const listed = (headers.connection ?? "").split(",").map((name) => name.trim().toLowerCase());
  const isKept = (name: string) => FRAMING_HEADERS.includes(name) || !(HOP_BY_HOP_HEADERS.includes(name) || listed.includes(name));
  return Object.fromEntries(Object.entries(headersDistinct).flatMap(([name, values = []]) => (isKept(name) ? [[name, values]] : [])));
}

/** Describes why a destination was not reached, without the addresses that the messages of system errors contain. */
function proxyFailure(error: unknown, endpoint: Endpoint): ProxyFailure {
  if (error instanceof HostRejectedError) return { status: 403, phrase: "Host not permitted by SANDBOX_HOSTS", message: error.message };
  if (error instanceof OperatorProxyError) return { status: 502, message: error.message };
  const { code = "unknown error" } = error as NodeJS.ErrnoException;
  const isLate = code === "ABORT_ERR" || code === "ETIMEDOUT";
  return { status: isLate ? 504 : 502, message: `${formatEndpoint(endpoint)} cannot be reached (${isLate ? "ETIMEDOUT" : code}).` };
}

/** Returns a complete response, after which the connection closes. */
function failureResponse({ status, phrase = STATUS_CODES[status], message }: ProxyFailure): string {
  const body = `${message}\n`;
  const headers = `Content-Type: text/plain; charset=utf-8\r\nContent-Length: ${Buffer.byteLength(body)}\r\nConnection: close`;
  return `HTTP/1.1 ${status} ${phrase}\r\n${headers}\r\n\r\n${body}`;
}

/** Returns the status line and the headers of a response. */
function responseHead({ statusCode, statusMessage }: IncomingMessage, headers: Readonly<Record<string, readonly string[]>>): Buffer {
  const lines = Object.entries(headers).flatMap(([name, values]) => values.map((value) => `${name}: ${value}\r\n`));
  return Buffer.from(`HTTP/1.1 ${statusCode} ${statusMessage}\r\n${lines.join("")}\r\n`, "latin1");
}
