import { once } from "node:events";
import http, { type ClientRequest, type IncomingMessage, type OutgoingHttpHeaders } from "node:http";
import https from "node:https";
import { connect, isIP, type LookupFunction, type Socket } from "node:net";
import { unescape as percentDecoded } from "node:querystring";
import type { Duplex } from "node:stream";
import { type Endpoint, endpointOf, formatEndpoint } from "./endpoint.ts";
import { OperatorProxyError, operatorProxyFor } from "./operator-proxy.ts";
import { trustSystemCertificates } from "./system-certificates.ts";
import type { Variables } from "./variables.ts";

/** Maximum time in ms until a connection or a tunnel is established. */
const CONNECT_MS = 30_000;
/** Interval in ms between the calls of `Route.isStillPermitted`. */
const RECHECK_MS = 2000;

// Each of our processes and threads that sends requests loads this module.
trustSystemCertificates();

/** The way to a destination. */
export interface Route {
  readonly endpoint: Endpoint;
  /** The operator's proxy; null for a direct connection. */
  readonly proxy: URL | null;
  /** The only addresses that a direct connection may use. By default, the host is looked up. */
  readonly addresses?: readonly string[];
  /** Set if the permission can end. Open connections are closed once it returns false. Must not reject. */
  readonly isStillPermitted?: () => Promise<boolean>;
}

export type RequestOptions = Pick<https.RequestOptions, "method" | "path" | "signal" | "timeout"> & {
  readonly headers?: OutgoingHttpHeaders;
};

/** Opens requests to destinations that the operator has named, through the operator's proxy if there is one. Reuses connections. */
export class Outgoing {
  readonly #variables: readonly Variables[];
  readonly #idleMs: number | undefined;
  readonly #agents = new Map<string, http.Agent>();

  /**
   * @param variables see `proxyVariable`
   * @param idleMs time after which an unused connection is closed
   */
  constructor(variables: readonly Variables[], idleMs?: number) {
    this.#variables = variables;
    this.#idleMs = idleMs;
  }

  /**
   * Opens an HTTP or HTTPS request, whose body is still to be written.
   *
   * @throws OperatorProxyError if a proxy variable is invalid
   */
  request(url: URL, options: RequestOptions): ClientRequest {
    const endpoint = endpointOf(url);
    if (endpoint === null) throw new Error("The URL has no valid host.");
    const route = { endpoint, proxy: operatorProxyFor(this.#variables, schemeOf(url), endpoint) };
    const key = `${url.origin} ${route.proxy}`;
    const agent = this.#agents.get(key) ?? agentFor(url, route, { keepAlive: true, timeout: this.#idleMs });
    this.#agents.set(key, agent);
    return requestBy(route, url, options, agent);
  }

  /** Closes all connections. Later requests open new ones. */
  close(): void {
    for (const agent of this.#agents.values()) agent.destroy();
    this.#agents.clear();
  }
}

export function schemeOf(url: URL): "http" | "https" {
  return url.protocol === "https:" || url.protocol === "wss:" ? "https" : "http";
}

/** Opens a request, whose body is still to be written. By default, it has its own connection. */
export function requestBy(
  route: Route,
  url: URL,
  options: RequestOptions,
  agent = agentFor(url, route, {}, options.signal),
): ClientRequest {
  const { proxy, addresses } = route;
  if (proxy === null || schemeOf(url) === "https")
    return whilePermitted(route, clientOf(url).request(url, { ...options, ...pinned(addresses), agent }));
  const path = `${url.origin}${options.path ?? url.pathname + url.search}`;
  return whilePermitted(route, requestToProxy(proxy, { ...options, path, headers: { ...options.headers, host: url.host } }, agent));
}

/**
 * Opens a TCP connection whose directions end independently.
 *
 * @param signal aborting it ends the attempt
 * @throws OperatorProxyError, NodeJS.ErrnoException
 */
export async function connectBy(route: Route, signal?: AbortSignal): Promise<Socket> {
  const { endpoint, proxy, addresses } = route;
  const limit = connectLimit(signal);
  if (proxy !== null) return closeOnRevocation(route, await tunnel(proxy, endpoint, limit));
  const socket = connect({ ...endpoint, ...pinned(addresses), allowHalfOpen: true, noDelay: true });
  try {
    await once(socket, "connect", { signal: limit });
    return closeOnRevocation(route, socket);
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

function connectLimit(signal: AbortSignal | undefined): AbortSignal {
  return AbortSignal.any([AbortSignal.timeout(CONNECT_MS), ...(signal === undefined ? [] : [signal])]);
}

function whilePermitted(route: Route, request: ClientRequest): ClientRequest {
  return request.once("socket", (socket) => closeOnRevocation(route, socket));
}

function closeOnRevocation({ isStillPermitted }: Route, socket: Socket): Socket {
  if (isStillPermitted === undefined) return socket;
  const timer = setInterval(async () => {
    if (socket.destroyed) clearInterval(timer);
    else if (!(await isStillPermitted())) socket.destroy();
  }, RECHECK_MS).unref();
  return socket;
}

async function tunnel(proxy: URL, endpoint: Endpoint, signal: AbortSignal): Promise<Socket> {
  const target = formatEndpoint(endpoint);
  const request = requestToProxy(proxy, { method: "CONNECT", path: target, headers: { host: target } }, false).end();
  request.on("error", () => undefined);
  const answered = once(request, "connect", { signal }) as Promise<[IncomingMessage, Socket, Buffer]>;
  const [{ statusCode = 0 }, socket, head] = await answered.catch((error: NodeJS.ErrnoException) => {
    request.destroy();
    throw new OperatorProxyError(`The operator's proxy cannot be reached (${signal.aborted ? "ETIMEDOUT" : error.code}).`);
  });
  if (statusCode < 200 || statusCode > 299) {
    socket.destroy();
    throw new OperatorProxyError(`The operator's proxy rejects the connection to ${target} (HTTP ${statusCode}).`);
  }
  socket.allowHalfOpen = true;
  if (head.length > 0) socket.unshift(head);
  return socket.setNoDelay();
}

function requestToProxy(proxy: URL, options: RequestOptions, agent: http.Agent | false): ClientRequest {
  const headers = { ...options.headers, ...proxyHeaders(proxy) };
  return clientOf(proxy).request(proxy.origin, { ...options, headers, agent, servername: serverNameOf(proxy) });
}

/** Returns the header with the credentials in a proxy's URL, if it has any. */
export function proxyHeaders({ username, password }: URL): Record<string, string> {
  const credentials = Buffer.from(percentDecoded(`${username}:${password}`)).toString("base64");
  return username + password === "" ? {} : { "proxy-authorization": `Basic ${credentials}` };
}

/** Node.js would check the proxy's certificate against the header `Host`, which names the destination. */
export function serverNameOf({ hostname }: URL): string {
  return isIP(hostname) === 0 && !hostname.startsWith("[") ? hostname : "";
}

/** @param signal of the agent's only request. Node.js does not end a connection attempt of `TunnelAgent` with its request. */
function agentFor(url: URL, route: Route, options: http.AgentOptions, signal?: AbortSignal): http.Agent {
  if (route.proxy !== null && schemeOf(url) === "https") return new TunnelAgent(() => connectBy(route, signal), options, signal);
  return new (clientOf(route.proxy ?? url).Agent)(options);
}

/** An agent that speaks TLS inside of tunnels. */
export class TunnelAgent extends https.Agent {
  readonly #openTunnel: (options: https.RequestOptions) => Promise<Socket> | null;
  readonly #signal: AbortSignal | undefined;

  /**
   * @param openTunnel returns null for a direct connection
   * @param signal aborting it ends a handshake
   */
  constructor(
    openTunnel: (options: https.RequestOptions) => Promise<Socket> | null,
    options: https.AgentOptions = {},
    signal?: AbortSignal,
  ) {
    super(options);
    this.#signal = signal;
    this.#openTunnel = openTunnel;
  }

  override createConnection(options: https.RequestOptions, created: (error: Error | null, stream: Duplex) => void): Duplex | undefined {
    const opening = this.#openTunnel(options);
    if (opening === null) return super.createConnection(options) as Duplex;
    opening.then((socket) => this.#secure(socket, options)).then((secure) => created(null, secure), created as (error: Error) => void);
    return undefined;
  }

  /** Completes the handshake, because Node.js fails a request whose connected socket has unread bytes. */
  async #secure(socket: Socket, options: https.RequestOptions): Promise<Duplex> {
    socket.allowHalfOpen = false;
    const secure = super.createConnection({ ...options, socket } as https.RequestOptions) as Duplex;
    try {
      await once(secure, "secureConnect", { signal: connectLimit(this.#signal) });
      return secure;
    } catch (error) {
      secure.destroy();
      throw error;
    }
  }
}

function clientOf(url: URL): typeof http | typeof https {
  return schemeOf(url) === "https" ? https : http;
}

/** Returns the options that replace the look-up, because a second one could return addresses that were not checked. */
export function pinned(addresses: readonly string[] | undefined): { autoSelectFamily: true; lookup?: LookupFunction } {
  if (addresses === undefined) return { autoSelectFamily: true };
  const found = addresses.map((address) => ({ address, family: isIP(address) }));
  return { autoSelectFamily: true, lookup: (_host, _options, callback) => process.nextTick(callback, null, found) };
}
