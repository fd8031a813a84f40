import type { Socket } from "node:net";
import type { WebSocket } from "ws";
import { CLOSE_CODES } from "../../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { textFrame } from "../../../../packages/event-log/text-frame.ts";
import type { WatchedConnection } from "../../websocket/heartbeat.ts";
import type { AcpChannel } from "../acp-channel.ts";

/** `drained` resolves once the send buffer holds no more than this, in bytes. */
const WATERMARK_BYTES = 1024 * 1024;
/** Maximum duration of the closing handshake, in ms. */
const CLOSE_TIMEOUT_MS = 2000;

/** WebSocket connection of an ACP client. Combines all messages of an event-loop tick into one write. */
export class AcpSocket implements AcpChannel, WatchedConnection {
  readonly address: string;
  readonly takesHeartbeats = false;
  #lastReceivedAt = performance.now();
  readonly #webSocket: WebSocket;
  readonly #socket: Socket;
  #isClosed = false;
  #isCorked = false;
  #isPaused = false;
  #queued = 0;
  #queue = Promise.resolve();
  #drained: (() => void)[] = [];

  /** @param address IP address of the client */
  constructor(webSocket: WebSocket, socket: Socket, address: string) {
    this.address = address;
    this.#webSocket = webSocket;
    this.#socket = socket;
    socket.on("drain", () => this.#release());
    socket.once("close", () => this.#release());
  }

  /** While reading is paused, the connection cannot time out. */
  get lastReceivedAt(): number {
    return this.#isPaused ? performance.now() : this.#lastReceivedAt;
  }

  forgive(ms: number): void {
    this.#lastReceivedAt = Math.min(this.#lastReceivedAt + ms, performance.now());
  }

  /** Records that data was received from the client. */
  markAlive(): void {
    this.#lastReceivedAt = performance.now();
  }

  get isOpen(): boolean {
    return !this.#isClosed && this.#socket.writable;
  }

  send(json: string): void {
    this.sendFrame(textFrame(json));
  }

  sendFrame(frame: Buffer): void {
    if (!this.isOpen) return;
    // A single message may exceed the limit. Close the connection if more is added while it is unread.
    if (this.#socket.writableLength > 0 && this.#socket.writableLength + frame.length > LIMITS.sendBufferBytes) {
      this.close(CLOSE_CODES.SLOW_CONSUMER, "The client reads too slowly. Reconnect and resume the session.");
      return;
    }
    this.#cork();
    this.#socket.write(frame);
  }

  drained(): Promise<void> {
    if (!this.isOpen || this.#socket.writableLength <= WATERMARK_BYTES) return Promise.resolve();
    return new Promise((resolve) => this.#drained.push(resolve));
  }

  pause(): void {
    this.#isPaused = true;
    this.#webSocket.pause();
  }

  resume(): void {
    this.#isPaused = false;
    this.markAlive();
    if (!this.hasQueue) this.#webSocket.resume();
  }

  get hasQueue(): boolean {
    return this.#queued > 0;
  }

  /** Parses a message after those before it. Reading pauses meanwhile. `parse` must never reject. */
  enqueue(parse: () => Promise<void>): void {
    this.#queued++;
    this.#webSocket.pause();
    this.#queue = this.#queue.then(parse).then(() => {
      this.#queued--;
      if (!this.#isPaused) this.resume();
    });
  }

  close(code: number, reason: string): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    // Resume reading, because the client's close frame must be received.
    this.#webSocket.resume();
    this.#webSocket.close(code, reason);
    this.#release();
    const timer = setTimeout(() => this.#socket.destroy(), CLOSE_TIMEOUT_MS);
    this.#socket.once("close", () => clearTimeout(timer));
  }

  #cork(): void {
    if (this.#isCorked) return;
    this.#isCorked = true;
    this.#socket.cork();
    process.nextTick(() => {
      this.#isCorked = false;
      this.#socket.uncork();
    });
  }

  #release(): void {
    for (const resolve of this.#drained.splice(0)) resolve();
  }
}
