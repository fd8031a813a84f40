import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import WebSocket from "ws";
import type { StreamMethod, StreamNotifications } from "../generated/calls.ts";
import { PROTOCOL_VERSION, SUBPROTOCOL_PREFIX } from "../generated/versions.ts";
import { type ConcordanceError, ConnectionError } from "./errors.ts";
import { parseErrorBody, readFrame } from "./frame-reader.ts";
import { FrameWriter } from "./frame-writer.ts";
import { LivenessMonitor } from "./liveness.ts";
import { connectionProblem, type Trust } from "./tls.ts";

/** Receives the outcome of a call. Exactly one of its methods is called, once. */
export interface Waiter {
  /** Time at which the call expires, by `performance.now()`. */
  readonly deadline: number;
  answered(result: object): void;
  rejected(error: ConcordanceError): void;
  /** The connection was lost. Whether the call took effect is unknown. */
  lost(reason: ConnectionError): void;
  /** The call has expired. Whether it took effect is unknown. */
  expired(): void;
}

/** Receives the notifications of a subscription. */
export interface Listener {
  changed(change: StreamNotifications["watch/change"], bytes: number): void;
  progressed(revision: number): void;
  /** The connection was lost, and the subscription with it. */
  lost(): void;
}

/** Receives the events of a connection. */
export interface ConnectionOwner {
  opened(connection: Connection): void;
  /**
   * The connection was closed or could not be opened. Called before its waiters and listeners are notified.
   *
   * @param reason a ConcordanceError if the node rejected the connection
   */
  closed(connection: Connection, reason: ConnectionError | ConcordanceError): void;
}

export interface ConnectionOptions {
  readonly apiKey: string;
  /** Null for plain text. */
  readonly trust: Trust | null;
  readonly parseJson: (text: string) => unknown;
}

/** Time limit for opening a connection, in ms. */
const OPEN_MS = 1000;
/** Maximum size of a received frame, in bytes. Well above the largest page of entries. */
const MAX_BYTES = 32 * 1024 * 1024;
/** Maximum length read from the response that rejects an upgrade, in UTF-16 code units. */
const REJECTION_LENGTH = 4096;

const SUBPROTOCOL = `${SUBPROTOCOL_PREFIX}${PROTOCOL_VERSION}`;

/** A WebSocket connection to a node. */
export class Connection {
  readonly address: string;
  /** Subscriptions by namespace. */
  readonly listeners = new Map<string, Listener>();
  readonly #owner: ConnectionOwner;
  readonly #parseJson: ConnectionOptions["parseJson"];
  readonly #webSocket: WebSocket;
  readonly #waiters = new Map<number, Waiter>();
  readonly #liveness = new LivenessMonitor();
  readonly #opening: NodeJS.Timeout;
  #wire: FrameWriter | null = null;
  #socket: Socket | null = null;
  /** Number of bytes received and waiting to be sent at the last check. */
  #received = 0;
  #buffered = 0;
  #lastId = 0;
  #isOver = false;
  #problem: string | null = null;

  constructor(address: string, { apiKey, trust, parseJson }: ConnectionOptions, owner: ConnectionOwner) {
    this.address = address;
    this.#owner = owner;
    this.#parseJson = parseJson;
    const webSocket = new WebSocket(`${trust === null ? "ws" : "wss"}://${address}/stream`, [SUBPROTOCOL], {
      ...(trust !== null && { ca: trust(), rejectUnauthorized: true }),
      headers: { authorization: `Bearer ${apiKey}` },
      perMessageDeflate: false,
      maxPayload: MAX_BYTES,
    });
    this.#webSocket = webSocket;
    this.#opening = setTimeout(() => this.#disconnect(this.#unreachable(`no response within ${OPEN_MS} ms`)), OPEN_MS);
    let socket: Socket | null = null;
    webSocket.on("upgrade", (response) => {
      socket = response.socket;
    });
    webSocket.on("open", () => {
      if (socket !== null) this.#opened(socket);
    });
    webSocket.on("unexpected-response", (_request, response) => this.#rejected(response));
    webSocket.on("message", (data) => this.#receive(data as Buffer));
    webSocket.on("ping", () => this.#liveness.onReceived());
    webSocket.on("pong", () => this.#liveness.onReceived());
    // A close event follows every error and handles it.
    webSocket.on("error", (error: NodeJS.ErrnoException) => {
      this.#problem ??= connectionProblem(error);
    });
    webSocket.on("close", (code, reason) => this.#closed(code, String(reason)));
  }

  /** Whether calls can be sent. */
  get isOpen(): boolean {
    return this.#wire !== null && this.#webSocket.readyState === WebSocket.OPEN;
  }

  /** Whether the connection was open at any time. */
  get wasOpen(): boolean {
    return this.#wire !== null;
  }

  /** Whether the node was pinged after a silence and has not answered yet. */
  get isUnresponsive(): boolean {
    return this.#liveness.isUnresponsive;
  }

  /** Sends a call. @param params as JSON text */
  send(method: StreamMethod, params: string, waiter: Waiter): void {
    this.#lastId += 1;
    const id = this.#lastId;
    this.#waiters.set(id, waiter);
    this.#wire?.send(`{"jsonrpc":"2.0","id":${id},"method":"${method}","params":${params}}`);
  }

  /**
   * Expires calls, and checks whether the node is alive. Must be called periodically.
   *
   * @param elapsed time since the last call, in ms
   */
  check(now: number, elapsed: number): void {
    for (const [id, waiter] of this.#waiters) {
      if (waiter.deadline > now) continue;
      this.#waiters.delete(id);
      waiter.expired();
    }
    if (this.#wire === null) return;
    if (this.#hasMoved()) this.#liveness.onReceived();
    const next = this.#liveness.tick(elapsed, this.#waiters.size > 0);
    if (next === "ping" && this.isOpen) this.#webSocket.ping();
    else if (next === "dead") this.#disconnect(new ConnectionError(`The connection to ${this.address} timed out.`));
  }

  /** Closes the connection immediately. */
  end(reason: ConnectionError): void {
    this.#disconnect(reason);
  }

  #opened(socket: Socket): void {
    clearTimeout(this.#opening);
    socket.setNoDelay(true);
    this.#socket = socket;
    this.#wire = new FrameWriter(socket);
    this.#owner.opened(this);
  }

  /** Whether bytes were received or sent since the last check. A large message takes long on a slow link. */
  #hasMoved(): boolean {
    const { bytesRead = 0, writableLength = 0 } = this.#socket ?? {};
    const hasMoved = bytesRead > this.#received || writableLength < this.#buffered;
    this.#received = bytesRead;
    this.#buffered = writableLength;
    return hasMoved;
  }

  #receive(data: Buffer): void {
    if (this.#isOver) return;
    this.#liveness.onReceived();
    const incoming = readFrame(data.toString(), this.#parseJson);
    if (incoming === null) {
      this.#disconnect(new ConnectionError(`${this.address} sent an invalid message.`));
    } else if (incoming.kind === "notification") {
      this.#notify(incoming.method, incoming.params, data.length);
    } else if (incoming.kind !== "nothing") {
      const waiter = this.#waiters.get(incoming.id);
      // The call may have expired.
      if (waiter === undefined) return;
      this.#waiters.delete(incoming.id);
      if (incoming.kind === "result") waiter.answered(incoming.result);
      else waiter.rejected(incoming.error);
    }
  }

  #notify(method: string, params: Readonly<Record<string, unknown>>, bytes: number): void {
    if (!Number.isSafeInteger(params["revision"])) return;
    if (method === "watch/change") {
      const change = params as unknown as StreamNotifications["watch/change"];
      this.listeners.get(change.subscription)?.changed(change, bytes);
    } else if (method === "watch/progress") {
      const { namespace, revision } = params as unknown as StreamNotifications["watch/progress"];
      this.listeners.get(namespace)?.progressed(revision);
    }
  }

  /** Handles a response that rejects the upgrade. */
  #rejected(response: IncomingMessage): void {
    let body = "";
    response.setEncoding("utf8");
    response.on("data", (text: string) => {
      if (body.length < REJECTION_LENGTH) body += text;
    });
    const done = () => this.#disconnect(parseErrorBody(body) ?? this.#unreachable(`it responded with status ${response.statusCode}`));
    response.once("end", done);
    response.once("error", done);
  }

  #closed(code: number, reason: string): void {
    if (this.#wire === null) this.#disconnect(this.#unreachable(this.#problem ?? "it closed the connection"));
    else
      this.#disconnect(new ConnectionError(`The connection to ${this.address} was lost (${code}${reason === "" ? "" : `: ${reason}`}).`));
  }

  #disconnect(reason: ConnectionError | ConcordanceError): void {
    if (this.#isOver) return;
    this.#isOver = true;
    clearTimeout(this.#opening);
    this.#webSocket.terminate();
    const waiters = [...this.#waiters.values()];
    this.#waiters.clear();
    const listeners = [...this.listeners.values()];
    this.listeners.clear();
    // Notify the owner first, so that no waiter retries on this connection.
    this.#owner.closed(this, reason);
    for (const waiter of waiters) waiter.lost(reason instanceof ConnectionError ? reason : this.#unreachable(reason.message));
    for (const listener of listeners) listener.lost();
  }

  #unreachable(problem: string): ConnectionError {
    return new ConnectionError(`${this.address} cannot be reached: ${problem}.`);
  }
}
