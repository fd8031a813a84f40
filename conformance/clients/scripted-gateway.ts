import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import type { Duplex } from "node:stream";
import { type WebSocket, WebSocketServer } from "ws";
import { LIMITS } from "../../generated/gateway/limits.ts";
import { SOCKETS } from "../../generated/gateway/sockets.ts";
import type { ConditionWaiter } from "./condition-waiter.ts";
import type { Json } from "./protocol.ts";
import type { ServedLog } from "./served-log.ts";

const STREAM_PATH = /^\/api\/v1\/(journal|sessions\/[^/]+\/events)(\?|$)/;

/** A message with the time of its arrival. */
export interface Received {
  readonly message: Json;
  readonly at: number;
}

/** A pending upgrade request. */
export interface Upgrade {
  readonly request: IncomingMessage;
  readonly socket: Duplex;
  readonly head: Buffer;
}

/** A gateway controlled by a scenario. Connections wait until a step accepts or rejects them. */
export class ScriptedGateway {
  /** Answers messages that concern the log; null if the scenario answers everything. */
  log: ServedLog | null = null;
  /** Requests for server-sent events. */
  readonly streams: ScriptedStreams;
  readonly #server: Server = createServer((request, response) => {
    if (!this.streams.take(request, response)) response.writeHead(404).end();
  });
  readonly #sockets = new WebSocketServer({ noServer: true, maxPayload: LIMITS.frameBytes });
  readonly #upgrades: Upgrade[] = [];
  readonly #doors = new Set<Duplex>();
  readonly #waiting: ConditionWaiter;

  constructor(waiting: ConditionWaiter) {
    this.#waiting = waiting;
    this.streams = new ScriptedStreams(waiting);
    this.#server.on("upgrade", (request, socket, head) => {
      this.#doors.add(socket);
      const upgrade = { request, socket, head };
      socket.on("error", () => socket.destroy());
      socket.on("close", () => {
        this.#doors.delete(socket);
        const index = this.#upgrades.indexOf(upgrade);
        if (index >= 0) this.#upgrades.splice(index, 1);
      });
      if (request.url !== SOCKETS.ws) {
        socket.end("HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
        return;
      }
      this.#upgrades.push(upgrade);
      this.#waiting.look();
    });
  }

  /** Starts listening and resolves with the address. */
  async listen(): Promise<string> {
    this.#server.listen(0, "127.0.0.1");
    await once(this.#server, "listening");
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Number of pending connections. */
  get pendingUpgrades(): number {
    return this.#upgrades.length;
  }

  /** Waits for the next connection. */
  async nextUpgrade(): Promise<Upgrade> {
    const upgrade = await this.#waiting.until(() => this.#upgrades.shift() ?? null);
    if (upgrade === null) throw new Error("timed out waiting for a connection");
    return upgrade;
  }

  accept({ request, socket, head }: Upgrade): Promise<ScriptedConnection> {
    return new Promise((resolve) => {
      this.#sockets.handleUpgrade(request, socket, head, (webSocket) =>
        resolve(new ScriptedConnection(webSocket, this.#waiting, () => this.log)),
      );
    });
  }

  reject({ socket }: Upgrade, status: number): void {
    socket.end(`HTTP/1.1 ${status} Refused\r\nContent-Length: 0\r\nConnection: close\r\n\r\n`);
  }

  close(): void {
    for (const socket of this.#doors) socket.destroy();
    this.#server.close();
    this.#server.closeAllConnections();
  }
}

/** A connection of a client. */
export class ScriptedConnection {
  /** Received messages that no step has read. */
  readonly unread: Received[] = [];
  readonly #socket: WebSocket;
  readonly #waiting: ConditionWaiter;
  #isClosed = false;

  constructor(socket: WebSocket, waiting: ConditionWaiter, log: () => ServedLog | null) {
    this.#socket = socket;
    this.#waiting = waiting;
    const send = (event: Json) => socket.send(JSON.stringify(event));
    socket.on("error", () => undefined);
    socket.on("close", () => {
      this.#isClosed = true;
      log()?.disconnected(send);
      waiting.look();
    });
    socket.on("message", (data) => {
      const message = JSON.parse(String(data)) as Json;
      if (log()?.answer(message, send) === true) return;
      this.unread.push({ message, at: performance.now() });
      waiting.look();
    });
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  async next(): Promise<Received> {
    const received = await this.#waiting.until(() => this.unread.shift() ?? (this.#isClosed ? "closed" : null));
    if (received === null) throw new Error("timed out waiting for a message");
    if (received === "closed") throw new Error("the client closed the connection instead of sending a message");
    return received;
  }

  write(text: string): void {
    this.#socket.send(text);
  }

  writeBinary(text: string): void {
    this.#socket.send(Buffer.from(text));
  }

  /** Waits for a pong, so that everything the client sent before has been received. */
  async roundTrip(): Promise<void> {
    if (this.#isClosed) return;
    let isBack = false;
    this.#socket.once("pong", () => {
      isBack = true;
      this.#waiting.look();
    });
    this.#socket.ping();
    if ((await this.#waiting.until(() => isBack || this.#isClosed || null)) === null) throw new Error("timed out waiting for a pong");
  }

  async closed(): Promise<void> {
    if ((await this.#waiting.until(() => this.#isClosed || null)) === null) throw new Error("the client did not close the connection");
  }

  close(code: number): void {
    this.#socket.close(code);
  }

  drop(): void {
    this.#socket.terminate();
  }
}

/** Requests for server-sent events, which wait until a step answers them. */
class ScriptedStreams {
  readonly #requests: ScriptedStream[] = [];
  readonly #waiting: ConditionWaiter;

  constructor(waiting: ConditionWaiter) {
    this.#waiting = waiting;
  }

  /** Number of requests that no step has answered. */
  get pending(): number {
    return this.#requests.length;
  }

  /** Takes a request. Returns false if it is not for such a stream. */
  take(request: IncomingMessage, response: ServerResponse): boolean {
    const isStream = request.headers.accept?.includes("text/event-stream") === true;
    if (!isStream || !STREAM_PATH.test(request.url ?? "")) return false;
    const stream = new ScriptedStream(request, response, this.#waiting);
    this.#requests.push(stream);
    response.on("close", () => {
      const index = this.#requests.indexOf(stream);
      if (index >= 0) this.#requests.splice(index, 1);
    });
    this.#waiting.look();
    return true;
  }

  async next(): Promise<ScriptedStream> {
    const stream = await this.#waiting.until(() => this.#requests.shift() ?? null);
    if (stream === null) throw new Error("timed out waiting for a request for a stream");
    return stream;
  }
}

/** A stream of server-sent events that a scenario controls. */
export class ScriptedStream {
  /** Query parameters, and `lastEventId`. */
  readonly parameters: Json;
  readonly #response: ServerResponse;
  readonly #waiting: ConditionWaiter;
  #isGone = false;

  constructor({ url = "", headers }: IncomingMessage, response: ServerResponse, waiting: ConditionWaiter) {
    const query = Object.fromEntries(new URL(url, "http://gateway").searchParams);
    const lastEventId = headers["last-event-id"];
    this.parameters = { ...query, ...(lastEventId === undefined ? {} : { lastEventId }) };
    this.#response = response;
    this.#waiting = waiting;
    response.on("close", () => {
      this.#isGone = true;
      waiting.look();
    });
  }

  begin(): void {
    this.#response.writeHead(200, { "content-type": "text/event-stream", "cache-control": "no-store" });
    this.#response.flushHeaders();
  }

  reject({ status, ...problem }: { readonly status: number; readonly code: string }): void {
    const body = { type: "about:blank", title: problem.code, detail: problem.code, instance: "request-1", status, ...problem };
    this.#response.writeHead(status, { "content-type": "application/problem+json" }).end(JSON.stringify(body));
  }

  write(text: string): void {
    this.#response.write(text);
  }

  end(): void {
    this.#response.end();
  }

  drop(): void {
    this.#response.destroy();
  }

  /** Waits until the client has closed the stream. */
  async gone(): Promise<void> {
    if ((await this.#waiting.until(() => this.#isGone || null)) === null) throw new Error("the client did not close the stream");
  }
}
