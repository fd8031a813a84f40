import { once } from "node:events";
import http, { type ClientRequest, type IncomingMessage, type OutgoingHttpHeaders } from "node:http";
import https from "node:https";
import { connect, isIP, type LookupFunction, type Socket } from "node:net";
import { unescape as percentDecoded } from "node:querystring";
import type { Duplex } from "node:stream";
import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { type Endpoint, endpointOf, formatEndpoint } from "../../../core/config/endpoint.ts";
import { OperatorProxyError, operatorProxyFor, type Variables } from "./operator-proxy.ts";

/** Maximum time in ms until a connection or a tunnel is established. */
const CONNECT_MS = 30_000;

/** The way to a destination. */
export interface Route {
  readonly endpoint: Endpoint;
  /** The operator's proxy; null for a direct connection. */
  readonly proxy: URL | null;
  /** The only addresses that a direct connection may use. By default, the host is looked up. */
  readonly addresses?: readonly string[];
}

export type RequestOptions = Pick<https.RequestOptions, "method" | "path" | "signal" | "timeout"> & {
  readonly headers?: OutgoingHttpHeaders;
};

/** Opens requests to destinations that the operator has named, through the operator's proxy if there is one. Reuses connections. */
export class Outgoing {
  readonly #variables: readonly Variables[];
  readonly #agents = new Map<string, http.Agent>();

  /** @param entry the proxy variables in its `env` take precedence over the gateway's */
  constructor(entry?: AgentConfig, gateway: Variables = process.env) {
    this.#variables = proxySources(entry, gateway);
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
    const agent = this.#agents.get(url.origin) ?? agentFor(url, route, { keepAlive: true });
    this.#agents.set(url.origin, agent);
    return requestBy(route, url, options, agent);
  }

  /** Closes all connections. Later requests open new ones. */
  close(): void {
    for (const agent of this.#agents.values()) agent.destroy();
    this.#agents.clear();
  }
}

/** Returns the variables that name the operator's proxy for an agent, in the order of their precedence. */
export function proxySources(entry: AgentConfig | undefined, gateway: Variables): Variables[] {
  return [(entry?.runtime === "acp" && entry.env) || {}, gateway];
}

export function schemeOf(url: URL): "http" | "https" {
  return url.protocol === "https:" ? "https" : "http";
}

/** Opens a request, whose body is still to be written. By default, it has its own connection. */
export function requestBy(route: Route, url: URL, options: RequestOptions, agent = agentFor(url, route, options)): ClientRequest {
  const { proxy, addresses } = route;
  if (proxy === null || schemeOf(url) === "https") return clientOf(url).request(url, { ...options, ...pinned(addresses), agent });
  const path = `${url.origin}${options.path ?? url.pathname + url.search}`;
  return requestToProxy(proxy, { ...options, path, headers: { ...options.headers, host: url.host } }, agent);
}

/**
 * Opens a TCP connection whose directions end independently.
 *
 * @param signal aborting it ends the attempt
 * @throws OperatorProxyError, NodeJS.ErrnoException
 */
export async function connectBy({ endpoint, proxy, addresses }: Route, signal?: AbortSignal): Promise<Socket> {
  const limit = AbortSignal.any([AbortSignal.timeout(CONNECT_MS), ...(signal === undefined ? [] : [signal])]);
  if (proxy !== null) return tunnel(proxy, endpoint, limit);
  const socket = connect({ ...endpoint, ...pinned(addresses), allowHalfOpen: true, noDelay: true });
  try {
    await once(socket, "connect", { signal: limit });
    return socket;
  } catch (error) {
    socket.destroy();
    throw error;
  }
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
  const { username, password, origin, hostname } = proxy;
  const credentials = Buffer.from(percentDecoded(`${username}:${password}`)).toString("base64");
  const headers = { ...options.headers, ...(username + password !== "" && { "proxy-authorization": `Basic ${credentials}` }) };
  // Node.js would check the proxy's certificate against the header `Host`, which names the destination.
  const servername = isIP(hostname) === 0 && !hostname.startsWith("[") ? hostname : "";
  return clientOf(proxy).request(origin, { ...options, headers, agent, servername });
}

/** @param signal of the agent's only request. Node.js does not end a connection attempt of `TunnelAgent` with its request. */
function agentFor(url: URL, route: Route, { keepAlive = false, signal }: RequestOptions & { keepAlive?: boolean }): http.Agent {
  if (route.proxy !== null && schemeOf(url) === "https") return new TunnelAgent(() => connectBy(route, signal), keepAlive);
  return new (clientOf(route.proxy ?? url).Agent)({ keepAlive });
}

/** An agent that speaks TLS inside of tunnels. */
class TunnelAgent extends https.Agent {
  readonly #connect: () => Promise<Socket>;

  constructor(openTunnel: () => Promise<Socket>, keepAlive: boolean) {
    super({ keepAlive });
    this.#connect = openTunnel;
  }

  override createConnection(options: https.RequestOptions, created: (error: Error | null, stream: Duplex) => void): undefined {
    this.#connect()
      .then((socket) => {
        socket.allowHalfOpen = false;
        return super.createConnection({ ...options, socket } as https.RequestOptions) as Duplex;
      })
      .then((secure) => created(null, secure), created as (error: Error) => void);
  }
}

function clientOf(url: URL): typeof http | typeof https {
  return schemeOf(url) === "https" ? https : http;
}

/** Returns the options that replace the look-up, because a second one could return addresses that were not checked. */
function pinned(addresses: readonly string[] | undefined): { autoSelectFamily: true; lookup?: LookupFunction } {
  if (addresses === undefined) return { autoSelectFamily: true };
  const found = addresses.map((address) => ({ address, family: isIP(address) }));
  return { autoSelectFamily: true, lookup: (_host, _options, callback) => process.nextTick(callback, null, found) };
}
