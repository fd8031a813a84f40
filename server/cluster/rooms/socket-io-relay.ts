import { randomBytes } from "node:crypto";
import { once } from "node:events";
import {
  Agent,
  type ClientRequest,
  type IncomingMessage,
  type OutgoingHttpHeaders,
  request as plainRequest,
  type ServerResponse,
} from "node:http";
import { Agent as SecureAgent, request as secureRequest } from "node:https";
import type { Socket as TcpSocket } from "node:net";
import type { Socket } from "socket.io";
import { WebSocket } from "ws";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { relayPings } from "../../../packages/async/ping.ts";
import { pipeStream } from "../../../packages/network/pipe-stream.ts";
import { ConnectionTaken } from "../../../packages/rooms/src/socket-io/host.ts";
import { type EngineSocket, PacketWriter } from "../../../packages/rooms/src/socket-io/packet-writer.ts";
import { type Peer, Unreachable } from "../../core/util/gateways.ts";
import type { RelayedClients, SocketIoPeers } from "../../transports/socket-io/socket-io-peers.ts";
import type { Cluster } from "../cluster.ts";
import { OwnerSearch } from "../relay/owner-search.ts";

/** Path on the peer port. */
const PATH = "/relay/socket.io";
/** Header with the IP address of the client. */
const ADDRESS_HEADER = "diminuendo-client-address";
/** Headers that concern one connection, and are not passed on. */
const OF_CONNECTION = new Set(["host", "connection", "keep-alive", "transfer-encoding", "expect"]);
/** Finds the ID of the gateway in the `sid` of a URL. */
const HOLDER = /[?&]sid=([0-9a-f-]{36})\./;

/** Types of the packets of Engine.IO, and of the packet of Socket.IO that connects. */
const PING = "2";
const PONG = "3";
const MESSAGE = "4";
const CONNECT = "0";

/** Time without a packet after which the owner counts as lost, in ms. Clients wait as long for a ping. */
const OWNER_SILENCE_MS = 45_000;
/** Time that a client has to read the last packets of the owner, in ms. */
const CLIENT_CLOSE_MS = 2000;

/**
 * Lets clients of Socket.IO use any gateway, in two steps. A connection stays at the gateway that has accepted it, which its `sid` names:
 * other gateways pass its polls and its upgrade there. That gateway authenticates the client, and passes its packets to the owner of the
 * tenant's rooms.
 */
export class SocketIoRelay implements SocketIoPeers {
  readonly #cluster: Cluster;
  readonly #search: OwnerSearch;
  readonly #agent = new Agent({ keepAlive: true, timeout: 30_000 });
  readonly #secureAgent = new SecureAgent({ keepAlive: true, timeout: 5000 });

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#search = new OwnerSearch(cluster, cluster.config.takeoverMs);
  }

  serve(clients: RelayedClients): void {
    const addressOf = ({ headers }: IncomingMessage) => String(headers[ADDRESS_HEADER] ?? "");
    this.#cluster.peerServer.relay(PATH, {
      request: (request, response) => clients.request(request, response, addressOf(request)),
      upgrade: (request, socket, head) => clients.upgrade(request, socket as TcpSocket, head, addressOf(request)),
    });
  }

  newConnectionId(): string {
    return `${this.#cluster.id}.${randomBytes(15).toString("base64url")}`;
  }

  sync(): Promise<void> {
    return this.#cluster.sync();
  }

  async forwardRequest(request: IncomingMessage, response: ServerResponse, address: string): Promise<boolean> {
    const holder = await this.#holderOf(request);
    if (holder === undefined) return false;
    if (response.closed) return true;
    const outgoing = this.#send(holder, request, address, {});
    response.once("close", () => response.writableFinished || outgoing.destroy());
    outgoing.on("error", () => (response.headersSent ? response.destroy() : response.writeHead(502, { connection: "close" }).end()));
    outgoing.once("response", (answer) => {
      response.writeHead(answer.statusCode ?? 502, passedHeaders(answer));
      // A failure destroys the response, and the client reconnects.
      pipeStream(answer, response);
    });
    request.pipe(outgoing);
    return true;
  }

  async forwardUpgrade(request: IncomingMessage, socket: TcpSocket, head: Buffer, address: string): Promise<boolean> {
    const holder = await this.#holderOf(request);
    if (holder === undefined) return false;
    if (socket.destroyed) return true;
    const outgoing = this.#send(holder, request, address, { connection: "upgrade" });
    socket.once("close", () => outgoing.destroy());
    // The client continues to poll if its upgrade fails.
    outgoing.on("error", () => socket.destroy());
    outgoing.once("response", (answer) => socket.end(`${statusLine(answer)}connection: close\r\n\r\n`, () => socket.destroy()));
    outgoing.once("upgrade", (answer, upstream: TcpSocket, early) => {
      const headers = Object.entries(answer.headers).map(([name, value]) => `${name}: ${value}\r\n`);
      const cancel = this.#search.whenGone(holder.id, () => upstream.destroy());
      socket.write(Buffer.concat([Buffer.from(`${statusLine(answer)}${headers.join("")}\r\n`), early]));
      upstream.setTimeout(0).write(head);
      pipeStream(socket, upstream);
      pipeStream(upstream, socket, () => {
        cancel();
        socket.destroy();
        upstream.destroy();
      });
    });
    outgoing.end();
    return true;
  }

  atOwner<Result>({ conn, handshake }: Socket, address: string, here: () => Promise<Result>): Promise<Result> {
    const { authorization } = handshake.headers;
    const headers = {
      ...this.#cluster.peerServer.headers,
      [ADDRESS_HEADER]: address,
      ...(authorization !== undefined && { authorization }),
    };
    return this.#search.follow(here, async (owner, timeoutMs) => {
      const url = urlAt(owner, handshake.url);
      url.searchParams.set("transport", "websocket");
      url.searchParams.delete("b64");
      const bridge = await this.#search
        .whileAlive(owner, timeoutMs, (signal) => SocketIoBridge.open(conn, url, headers, signal))
        .catch((cause: unknown) => Promise.reject(new Unreachable(`The gateway ${owner.id} accepts no client of Socket.IO.`, { cause })));
      throw new ConnectionTaken((auth) => bridge.serve(auth).finally(this.#search.whenGone(owner.id, () => bridge.cut())));
    });
  }

  /** Returns the other gateway that has the connection of a request; undefined if there is none. */
  async #holderOf({ url = "" }: IncomingMessage): Promise<Peer | undefined> {
    const id = HOLDER.exec(url)?.[1];
    if (id === undefined || id === this.#cluster.id) return undefined;
    const find = () => this.#cluster.others.find((peer) => peer.id === id);
    // It may have joined only now.
    return find() ?? (await this.#cluster.sync().then(find));
  }

  #send(holder: Peer, request: IncomingMessage, address: string, more: OutgoingHttpHeaders): ClientRequest {
    const url = urlAt(holder, request.url ?? "");
    const headers = { ...passedHeaders(request), ...more, ...this.#cluster.peerServer.headers, [ADDRESS_HEADER]: address };
    const options = { method: request.method ?? "GET", headers };
    const outgoing =
      url.protocol === "https:"
        ? secureRequest(url, { ...options, agent: this.#secureAgent })
        : plainRequest(url, { ...options, agent: this.#agent });
    return outgoing.once(
      "close",
      this.#search.whenGone(holder.id, () => outgoing.destroy(new Unreachable(`The gateway ${holder.id} is gone.`))),
    );
  }
}

/** Returns the URL at another gateway for that of a client. Only its query is kept, so that no other path of the peer port can be reached. */
function urlAt({ address }: Peer, clientUrl: string): URL {
  const url = new URL(PATH, address);
  url.search = /\?.*/.exec(clientUrl)?.[0] ?? "";
  return url;
}

function passedHeaders({ headers }: IncomingMessage): OutgoingHttpHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !OF_CONNECTION.has(name)));
}

function statusLine({ statusCode, statusMessage }: IncomingMessage): string {
  return `HTTP/1.1 ${statusCode} ${statusMessage}\r\n`;
}

/** Passes the packets of a Socket.IO client to the owner of its rooms, and back. The owner serves it like its own client. */
class SocketIoBridge {
  readonly #client: EngineSocket;
  readonly #owner: WebSocket;

  private constructor(client: EngineSocket, owner: WebSocket) {
    this.#client = client;
    this.#owner = owner;
  }

  /** Connects to the owner. @throws Error if it does not accept the connection before the signal is aborted */
  static async open(client: EngineSocket, url: URL, headers: Record<string, string>, signal: AbortSignal): Promise<SocketIoBridge> {
    const owner = new WebSocket(url, { headers, perMessageDeflate: false, skipUTF8Validation: true, maxPayload: 0, autoPong: false });
    const closed = new AbortController();
    // `close` follows each error.
    owner.on("error", () => undefined).once("close", () => closed.abort());
    try {
      // The first packet is the handshake of Engine.IO.
      await once(owner, "message", { signal: AbortSignal.any([signal, closed.signal]) });
    } catch (error) {
      owner.terminate();
      throw error;
    }
    return new SocketIoBridge(client, owner);
  }

  /** Passes packets until one side closes, and then closes the other. @param auth payload of the client's request to connect */
  async serve(auth: object): Promise<void> {
    const client = this.#client;
    const owner = this.#owner;
    const outlet = PacketWriter.of(client, LIMITS.sendBufferBytes);
    relayPings(owner, () => outlet.confirmRead());
    const silence = setTimeout(() => this.cut(), OWNER_SILENCE_MS).unref();
    const ended = Promise.withResolvers();
    client.on("data", (data: string | Buffer) => this.#toOwner(data)).once("close", ended.resolve);
    owner.once("close", ended.resolve).on("message", (data: Buffer, isBinary) => {
      silence.refresh();
      this.#toClient(data, isBinary);
      if (!outlet.isBehind || owner.isPaused) return;
      // The owner then paces replays, and disconnects a client that reads too slowly.
      owner.pause();
      void outlet.drained().then(() => owner.resume());
    });
    try {
      this.#toOwner(`${CONNECT}${JSON.stringify(auth)}`);
      if (client.readyState === "open" && owner.readyState === WebSocket.OPEN) await ended.promise;
    } finally {
      clearTimeout(silence);
      // Both after what is still unsent.
      owner.close();
      client.close();
      setTimeout(() => outlet.cut(), CLIENT_CLOSE_MS).unref();
    }
  }

  /** Ends the connection to the owner at once. The client reconnects. */
  cut(): void {
    this.#owner.terminate();
  }

  #toOwner(data: string | Buffer): void {
    if (this.#owner.bufferedAmount > LIMITS.sendBufferBytes) this.cut();
    else this.#owner.send(typeof data === "string" ? `${MESSAGE}${data}` : data);
  }

  #toClient(data: Buffer, isBinary: boolean): void {
    const type = data.toString("latin1", 0, 1);
    if (isBinary) this.#client.write(data);
    else if (type === MESSAGE) this.#client.write(data.toString("utf8", 1));
    else if (type === PING) this.#owner.send(PONG);
  }
}
