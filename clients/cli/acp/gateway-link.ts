import type { ClientRequest, IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { WebSocket } from "ws";
import { ResponseWatch, SilenceLimits } from "#sdk/shared/response-watch";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { outgoingSocketOptions } from "../../../packages/network/agents.ts";
import { afterClose, afterError, afterFailure, afterStatus, type LinkLoss } from "./link-loss.ts";

/** Time limit for opening a connection, in ms. */
const HANDSHAKE_MS = 10_000;
/** Time limit of the response to a ping while no call is waiting, in ms. */
const PONG_MS = 15_000;
/** Time that a call waits without receiving anything before a ping is sent, and time limit of the response to that ping, in ms. */
const PROBE_AFTER_MS = 5_000;
const PROBE_MS = 5_000;
/** Size of unsent data above which no more is accepted, in bytes. */
const HIGH_WATER = 1024 * 1024;
const NORMAL_CLOSURE = 1000;

/** Receives the events of a link. */
export interface LinkOwner {
  opened(): void;
  receiveFromGateway(text: string): void;
  closed(loss: LinkLoss): void;
  /** Whether a call is waiting for the gateway's response. */
  isBusy(): boolean;
  /** More data can be sent after `isFull`. */
  drained(): void;
}

/** A WebSocket connection to the gateway, which can be opened again. */
export class GatewayLink {
  readonly #url: string;
  readonly #owner: LinkOwner;
  #socket: WebSocket | null = null;
  #heartbeat: NodeJS.Timeout | undefined;
  readonly #silenceLimits: SilenceLimits;
  #watch: ResponseWatch | null = null;
  #lastReceivedAt = 0;
  #isPaused = false;
  #isFull = false;

  constructor(url: string, owner: LinkOwner, silenceLimits = new SilenceLimits(PROBE_AFTER_MS, PROBE_MS)) {
    this.#url = url;
    this.#owner = owner;
    this.#silenceLimits = silenceLimits;
  }

  /** Whether too much data is unsent. Send no more until `drained` is called. */
  get isFull(): boolean {
    return this.#isFull;
  }

  connect(token: string | null): void {
    const headers = token === null ? {} : { authorization: `Bearer ${token}` };
    const socket = new WebSocket(this.#url, {
      ...outgoingSocketOptions(new URL(this.#url)),
      headers,
      perMessageDeflate: false,
      handshakeTimeout: HANDSHAKE_MS,
      followRedirects: false,
    });
    this.#socket = socket;
    const isCurrent = () => this.#socket === socket;
    const onReceived = () => {
      this.#lastReceivedAt = performance.now();
      if (isCurrent()) this.#watch?.onReceived();
    };
    let cause: Error | null = null;
    let stream: Socket | null = null;
    socket.on("upgrade", (response) => {
      stream = response.socket;
    });
    socket.on("open", () => {
      if (isCurrent()) this.#opened(socket, () => stream?.bytesRead ?? 0);
    });
    socket.on("message", (data) => {
      onReceived();
      if (isCurrent()) this.#owner.receiveFromGateway(String(data));
    });
    socket.on("ping", onReceived);
    socket.on("pong", onReceived);
    socket.on("unexpected-response", (request: ClientRequest, { statusCode }: IncomingMessage) => {
      request.destroy();
      this.#lose(socket, afterStatus(statusCode ?? 0));
    });
    // A close event follows every error.
    socket.on("error", (error) => {
      cause = error;
    });
    socket.on("close", (code, reason) => this.#lose(socket, cause === null ? afterClose(code, String(reason)) : afterFailure(cause)));
  }

  /** Closes the connection or cancels the attempt to open it. Resolves when all data was sent and the connection is closed. */
  async disconnect(): Promise<void> {
    const socket = this.#socket;
    if (socket === null) return;
    this.#forget();
    socket.resume();
    if (socket.readyState === WebSocket.CONNECTING) {
      socket.terminate();
      return;
    }
    await new Promise<void>((resolve) => {
      socket.once("close", () => resolve());
      socket.close(NORMAL_CLOSURE);
    });
  }

  send(text: string): void {
    const socket = this.#socket;
    if (socket === null) return;
    socket.send(text, () => {
      if (socket !== this.#socket || !this.#isFull || socket.bufferedAmount > HIGH_WATER) return;
      this.#isFull = false;
      this.#owner.drained();
    });
    if (socket.bufferedAmount > HIGH_WATER) this.#isFull = true;
    this.#watch?.sent(text.length);
  }

  /** Stops reading until `resume` is called. */
  pause(): void {
    this.#isPaused = true;
    this.#socket?.pause();
  }

  resume(): void {
    this.#isPaused = false;
    this.#lastReceivedAt = performance.now();
    this.#socket?.resume();
    this.#watch?.sent(0);
  }

  #opened(socket: WebSocket, received: () => number): void {
    this.#lastReceivedAt = performance.now();
    this.#watch = new ResponseWatch(this.#silenceLimits, {
      // Nothing is received while reading is paused.
      isAwaited: () => this.#owner.isBusy() && !this.#isPaused,
      received,
      buffered: () => socket.bufferedAmount,
      ask: () => socket.ping(),
      died: ({ message }) => this.#lose(socket, afterError(message.replace(/\.$/, ""))),
    });
    this.#heartbeat = setInterval(() => this.#checkHeartbeat(socket), LIMITS.heartbeatInterval);
    if (this.#isPaused) socket.pause();
    this.#owner.opened();
  }

  /** Pings the gateway, or closes the connection after too long a silence. */
  #checkHeartbeat(socket: WebSocket): void {
    // Nothing is received while reading is paused.
    if (this.#isPaused) return;
    if (performance.now() - this.#lastReceivedAt < LIMITS.heartbeatInterval + PONG_MS) socket.ping();
    else this.#lose(socket, afterError("no data received"));
  }

  #lose(socket: WebSocket, loss: LinkLoss): void {
    if (this.#socket !== socket) return;
    this.#forget();
    socket.terminate();
    this.#owner.closed(loss);
  }

  #forget(): void {
    clearInterval(this.#heartbeat);
    this.#watch?.stop();
    this.#watch = null;
    this.#socket = null;
    if (!this.#isFull) return;
    this.#isFull = false;
    this.#owner.drained();
  }
}
