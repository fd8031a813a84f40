import type { Server } from "node:http";
import type { AddressInfo, Server as NetServer, Socket } from "node:net";
import type { Health } from "../../../generated/gateway/types.ts";
import { keepPacketOrigin } from "./connection-origins.ts";
import { IdleConnections } from "./idle-connections.ts";
import { isKnownHost } from "./known-host.ts";
import { createServer, offersWebSocket } from "./node-http.ts";
import { type Probe, readProbe } from "./probe.ts";

/** Idle time after which a connection is closed, in ms. */
const KEEP_ALIVE_MS = 72_000;
/** Maximum time for a request to arrive, in ms. Enough for 100 MiB at 256 kbit/s; larger files take resumable uploads. */
const REQUEST_MS = 60 * 60_000;
/** Maximum number of bytes that a client that sends probes may leave unread. */
const UNREAD_BYTES = 16 * 1024;

const HEALTH: Health = { status: "ok" };
const BODY = JSON.stringify(HEALTH);
const HEAD = `HTTP/1.1 200 OK\r\ncontent-type: application/json; charset=utf-8\r\ncontent-length: ${Buffer.byteLength(BODY)}\r\nvary: Origin\r\n`;
const ANSWER = Buffer.from(`${HEAD}\r\n${BODY}`);
const LAST_ANSWER = Buffer.from(`${HEAD}connection: close\r\n\r\n${BODY}`);

interface ListenerOptions {
  readonly host: string;
  readonly port: number;
  readonly devMode?: boolean;
  readonly ownerOnly?: boolean;
}

/** The listening socket and the idle connections of the previous gateway, which another process keeps open. */
export interface HeldSockets {
  readonly address: AddressInfo;
  /** Lets a server continue them. It does not listen afterwards if that process has exited. */
  take(server: NetServer): Promise<void>;
}

/**
 * The gateway's listening socket. It opens before the rest of the gateway is loaded and answers `/health` by itself, so that
 * liveness probes succeed at once and cost next to nothing. Every other request waits until the gateway is ready, then passes to
 * the HTTP server from its first byte on.
 */
export class HttpListener {
  readonly server: Server;
  readonly #toHttp: (socket: Socket) => void;
  /** In dev mode, probes for other hosts pass to the HTTP server, which checks them. With `ownerOnly`, all do. */
  readonly #acceptsHost: (host: string) => boolean;
  /** Connections that have asked for nothing but `/health` so far. */
  readonly #probing = new Set<Socket>();
  /** Connections that wait for the gateway to be ready; null once it is. */
  #waiting: Set<Socket> | null = new Set();
  readonly #idle = new IdleConnections();
  readonly #held: HeldSockets | null;
  #lastChunk = Buffer.alloc(0);
  #lastProbe: Probe | null = null;
  #answered = 0;
  #onIpv6: NetServer | undefined;

  private constructor({ devMode, ownerOnly }: ListenerOptions, held: HeldSockets | null) {
    this.#held = held;
    this.#acceptsHost = (host) => !devMode || (!ownerOnly && isKnownHost(host));
    this.server = createServer({
      keepAliveTimeout: KEEP_ALIVE_MS,
      requestTimeout: REQUEST_MS,
      shouldUpgradeCallback: (request) => offersWebSocket(request) && this.server.listenerCount("upgrade") > 0,
    });
    const [accept] = this.server.listeners("connection");
    this.#toHttp = (socket) => accept?.call(this.server, socket);
    this.server.removeAllListeners("connection");
    this.server.on("connection", (socket: Socket) => this.#accept(socket));
    this.server.on("request", (request, response) => this.#idle.markBusy(request, response));
  }

  /**
   * Starts listening. Held sockets stay with their holder until `markReady`, so that they outlast a start that fails.
   *
   * @throws Error of the system if the address cannot be used
   */
  static async open(options: ListenerOptions, held: HeldSockets | null = null): Promise<HttpListener> {
    const listener = new HttpListener(options, held);
    if (held === null) await listen(listener.server, options.host, options.port);
    if (options.ownerOnly && listener.address.address === "127.0.0.1") await listener.#listenOnIpv6();
    return listener;
  }

  get address(): AddressInfo {
    return this.#held?.address ?? (this.server.address() as AddressInfo);
  }

  /** Whether it continues the sockets of the previous gateway. */
  get isInherited(): boolean {
    return this.#held !== null;
  }

  /** Hands over the connections that waited, and from now on each new one. */
  async markReady(): Promise<void> {
    const waiting = this.#waiting ?? [];
    this.#waiting = null;
    for (const socket of waiting) this.#handOver(socket);
    if (this.#held === null) return;
    await this.#held.take(this.server);
    if (!this.server.listening) await listen(this.server, this.address.address, this.address.port);
  }

  /**
   * Lets running requests end, and leaves the listening socket and the idle connections to another process.
   *
   * @param hold has to duplicate the sockets before it returns
   */
  async leaveTo(hold: (sockets: readonly (NetServer | Socket)[]) => Promise<void>, timeoutMs: number): Promise<void> {
    await this.#idle.park(timeoutMs, (sockets) => {
      const holding = hold([this.server, ...sockets]);
      for (const socket of sockets) socket.destroy();
      this.stopAccepting();
      return holding;
    });
  }

  /** Returns the number of probes that were answered since the last call. */
  takeAnswered(): number {
    const answered = this.#answered;
    this.#answered = 0;
    return answered;
  }

  /** Stops accepting connections. Existing ones stay open. */
  stopAccepting(): void {
    this.server.close();
    this.#onIpv6?.close();
  }

  /** Destroys the connections that are still open. */
  destroyConnections(): void {
    for (const socket of [...this.#probing, ...(this.#waiting ?? [])]) socket.destroy();
    this.server.closeAllConnections();
  }

  /** Browsers try `::1` first for `localhost`. Another user who listened there could serve pages with the gateway's origin. */
  async #listenOnIpv6(): Promise<void> {
    const server = process.getBuiltinModule("node:net").createServer({ allowHalfOpen: true, noDelay: true });
    server.on("connection", (socket) => this.server.emit("connection", socket));
    this.#onIpv6 = server;
    await listen(server, "::1", this.address.port).catch((error: NodeJS.ErrnoException) => {
      // Other errors mean that the machine has no IPv6.
      if (error.code === "EADDRINUSE") throw error;
    });
  }

  #accept(socket: Socket): void {
    const onData = (chunk: Buffer) => {
      const probe = this.#read(chunk);
      if (probe === null) handOver(chunk);
      else this.#answer(socket, probe);
    };
    const handOver = (chunk: Buffer) => {
      this.#probing.delete(socket);
      socket.off("data", onData).off("timeout", end).off("error", end).off("close", forget).off("end", end);
      socket.setTimeout(0);
      keepPacketOrigin(socket, chunk);
      // The HTTP server reads the request again from its first byte.
      socket.pause();
      socket.unshift(chunk);
      if (this.#waiting === null) this.#handOver(socket);
      else this.#hold(socket);
    };
    const end = () => socket.destroy();
    const forget = () => this.#probing.delete(socket);
    this.#probing.add(socket);
    socket.setTimeout(KEEP_ALIVE_MS);
    socket.on("data", onData).on("timeout", end).on("error", end).on("close", forget).on("end", end);
    this.#idle.add(socket);
  }

  #hold(socket: Socket): void {
    this.#waiting?.add(socket);
    socket.on("error", () => socket.destroy());
    socket.on("close", () => this.#waiting?.delete(socket));
  }

  #handOver(socket: Socket): void {
    this.#toHttp(socket);
    process.nextTick(() => socket.resume());
  }

  #answer(socket: Socket, probe: Probe): void {
    this.#answered++;
    if (socket.writableLength > UNREAD_BYTES) socket.destroy();
    else if (probe === "close") socket.end(LAST_ANSWER);
    else socket.write(ANSWER);
    this.#idle.markIdle(socket);
  }

  /** A client repeats the same bytes for each probe, so the last result is reused. */
  #read(chunk: Buffer): Probe | null {
    if (!chunk.equals(this.#lastChunk)) {
      const probe = readProbe(chunk, this.#acceptsHost);
      if (probe === null) return null;
      this.#lastChunk = Buffer.from(chunk);
      this.#lastProbe = probe;
    }
    return this.#lastProbe;
  }
}

function listen(server: NetServer, host: string, port: number): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once("error", reject).listen({ host, port }, () => {
      server.off("error", reject);
      resolve();
    });
  });
}
