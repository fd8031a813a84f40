import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { networkInterfaces } from "node:os";
import type { Duplex } from "node:stream";
import { admitOwnUser } from "../../../packages/network/peer-user.ts";
import { type ClusterConfig, DEV_KEY } from "../../core/config/cluster.ts";
import { isSameSecret } from "../../core/security/tokens.ts";
import { isKnownHost } from "../../transports/http/known-host.ts";

/** Header with `PEER_KEY`. */
export const KEY_HEADER = "diminuendo-peer-key";
/** Prefix of the paths of calls. */
export const CALLS = "/peer/calls/";

/** Receives the requests of other gateways, after their key was checked. */
export interface PeerHandlers {
  request(request: IncomingMessage, response: ServerResponse): void;
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void;
}

/** Longer than other gateways keep a connection unused, so that it is never closed under a new request. */
const KEEP_ALIVE_MS = 65_000;

/** The port for other gateways. Answers 401 without the key, and 503 until it has handlers. */
export class PeerServer {
  /** URL at which other gateways reach it. */
  readonly address: string;
  /** Headers that authenticate this gateway to others. */
  readonly headers: Readonly<Record<string, string>>;
  readonly #server: Server;
  readonly #key: string;
  readonly #sockets = new Set<Socket>();
  /** Handlers by the prefix of their paths. */
  readonly #relays = new Map<string, Partial<PeerHandlers>>();

  private constructor(server: Server, { peerKey, peerUrl }: ClusterConfig) {
    this.#server = server;
    this.#key = peerKey;
    this.headers = { [KEY_HEADER]: peerKey };
    this.address = peerUrl ?? listeningUrl(server.address() as AddressInfo);
    // Everybody knows the default key.
    if (peerKey === DEV_KEY) admitOwnUser(server, (socket) => socket.once("data", () => endWith(socket, "401 Unauthorized")));
    server.on("connection", (socket) => {
      this.#sockets.add(socket);
      socket.once("close", () => this.#sockets.delete(socket));
    });
    server.on("request", (request, response) => this.#request(request, response));
    server.on("upgrade", (request, socket, head) => this.#upgrade(request, socket, head));
  }

  static async open(config: ClusterConfig): Promise<PeerServer> {
    // The gateway that the client is connected to limits the time of a request.
    const server = createServer({ keepAliveTimeout: KEEP_ALIVE_MS, requestTimeout: 0, maxHeaderSize: 64 * 1024 });
    await once(server.listen(config.peerPort, config.peerHost), "listening");
    return new PeerServer(server, config);
  }

  /** Passes the requests whose path begins with a prefix to handlers. */
  relay(prefix: string, handlers: Partial<PeerHandlers>): void {
    this.#relays.set(prefix, handlers);
  }

  /** Closes the port and all connections. */
  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #request(request: IncomingMessage, response: ServerResponse): void {
    const handle = this.#handlerOf(request, "request");
    if (!this.#hasKey(request)) response.writeHead(401, { connection: "close" }).end();
    else if (handle !== null) handle(request, response);
    else response.writeHead(503, { connection: "close" }).end();
  }

  #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const hasKey = this.#hasKey(request);
    const handle = this.#handlerOf(request, "upgrade");
    if (hasKey && handle !== null) {
      handle(request, socket, head);
      return;
    }
    socket.on("error", () => socket.destroy());
    endWith(socket, hasKey ? "503 Service Unavailable" : "401 Unauthorized");
  }

  #handlerOf<Kind extends keyof PeerHandlers>({ url = "" }: IncomingMessage, kind: Kind): PeerHandlers[Kind] | null {
    const [, handlers] = this.#relays.entries().find(([prefix, found]) => url.startsWith(prefix) && kind in found) ?? [];
    return handlers?.[kind] ?? null;
  }

  /** Checks the key, and removes it from the request. */
  #hasKey({ headers }: IncomingMessage): boolean {
    const key = String(headers[KEY_HEADER] ?? "");
    delete headers[KEY_HEADER];
    // The default key is public: a web page could send it after pointing the name of its site at this machine.
    if (key === DEV_KEY && !isKnownHost(headers.host ?? "", [new URL(this.address).hostname])) return false;
    return isSameSecret(key, this.#key);
  }
}

function endWith(socket: Duplex, status: string): void {
  socket.end(`HTTP/1.1 ${status}\r\nconnection: close\r\n\r\n`, () => socket.destroy());
}

function listeningUrl({ address, port }: AddressInfo): string {
  const host = address === "0.0.0.0" || address === "::" ? ownAddress() : address;
  return `http://${host.includes(":") ? `[${host}]` : host}:${port}`;
}

/** Returns the first IPv4 address of this machine that others can reach. */
function ownAddress(): string {
  const all = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
  return all.find(({ family, internal }) => family === "IPv4" && !internal)?.address ?? "127.0.0.1";
}
