import { CLOSE_CODES } from "../../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { startTimeout } from "../../../../packages/async/timeout.ts";
import { wellFormedJson } from "../../../../packages/event-log/well-formed-json.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { AcpChannel, MessageRoute } from "../acp-channel.ts";
import { OutboundStream, sseComment, sseMessage } from "./outbound-stream.ts";

/** `drained` resolves once no more than this is waiting to be read, in bytes. */
const WATERMARK_BYTES = 1024 * 1024;
/** Maximum time for a client to read the end of a closed stream, in ms. */
const CLOSE_TIMEOUT_MS = 2000;

export interface HttpChannelOptions {
  readonly address: string;
  /** Called once when the channel was closed by either side. */
  readonly onClosed: () => void;
}

/** HTTP response that a stream is written to. */
export interface StreamResponse {
  /** Aborted when the response has ended for any reason. */
  readonly over: AbortSignal;
  /** Ends the response immediately. */
  readonly destroy: () => void;
}

/**
 * Connection to a client over HTTP. The client reads messages from streams of server-sent events: one for the connection and
 * one for each session. Messages about a session are sent on its stream while that is open, else on the connection's stream.
 * Messages for the connection's stream are buffered until it is open.
 */
export class HttpChannel implements AcpChannel {
  readonly address: string;
  readonly #onClosed: () => void;
  readonly #main = new OutboundStream(() => this.#progressed());
  /** Open streams of sessions, by session ID. */
  readonly #sessions = new Map<string, OutboundStream>();
  readonly #responses = new Set<StreamResponse>();
  readonly #heartbeat: NodeJS.Timeout;
  #isOpen = true;
  #isPaused = false;
  /** Number of requests being handled. */
  #requests = 0;
  /** Functions that stop the timers for inactive clients and for unread messages. */
  #silence: (() => void) | undefined;
  #unread: (() => void) | undefined;
  #drained: (() => void)[] = [];
  #resumed: (() => void)[] = [];
  #first: ((json: string | null) => void) | null = null;

  constructor({ address, onClosed }: HttpChannelOptions) {
    this.address = address;
    this.#onClosed = onClosed;
    this.#heartbeat = setInterval(() => {
      for (const stream of this.#read()) stream.sendHeartbeat();
    }, LIMITS.heartbeatInterval);
    this.#watchSilence();
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Returns the next message instead of sending it on a stream. Null if the channel is closed first. */
  next(): Promise<string | null> {
    if (!this.#isOpen) return Promise.resolve(null);
    return new Promise((resolve) => (this.#first = resolve));
  }

  send(given: string, { sessionId }: MessageRoute): void {
    if (!this.#isOpen) return;
    const json = wellFormedJson(given);
    if (this.#first !== null) {
      this.#first(json);
      this.#first = null;
      return;
    }
    const event = sseMessage(json);
    const waiting = this.#waitingBytes();
    // A single message may exceed the limit. Close the channel if more is added while it is unread.
    if (waiting > 0 && waiting + event.length > LIMITS.sendBufferBytes) {
      this.close(CLOSE_CODES.SLOW_CONSUMER, "The client reads too slowly. Reconnect and resume the session.");
      return;
    }
    const stream = sessionId === null ? undefined : this.#sessions.get(sessionId.toLowerCase());
    (stream ?? this.#main).push(event);
    if (this.#unread === undefined) this.#watchReading();
  }

  drained(): Promise<void> {
    if (!this.#isOpen || this.#waitingBytes() <= WATERMARK_BYTES) return Promise.resolve();
    return new Promise((resolve) => this.#drained.push(resolve));
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    for (const resolve of this.#resumed.splice(0)) resolve();
  }

  /** Resolves when the next message of the client may be handled, or the channel was closed. */
  ready(): Promise<void> {
    if (!this.#isPaused || !this.#isOpen) return Promise.resolve();
    return new Promise((resolve) => this.#resumed.push(resolve));
  }

  /**
   * Records the start of a request.
   *
   * @returns a function to call when the request has been handled
   */
  requestStarted(): () => void {
    this.#requests++;
    this.#watchSilence();
    return () => {
      this.#requests--;
      this.#watchSilence();
    };
  }

  /**
   * Opens a stream for reading.
   *
   * @param sessionId null for the stream of the connection
   * @throws GatewayError CONFLICT if the stream is already open, INVALID_STATE if too many are open
   */
  open(sessionId: string | null, response: StreamResponse): AsyncGenerator<Buffer> {
    const key = sessionId?.toLowerCase() ?? null;
    const stream = key === null ? this.#main : (this.#sessions.get(key) ?? new OutboundStream(() => this.#progressed()));
    if (stream.isRead) throw new GatewayError("CONFLICT", "The stream is already open. It can have only one reader.");
    if (key !== null && this.#sessions.size >= LIMITS.joinedSessions) {
      throw new GatewayError("INVALID_STATE", `The connection has reached the maximum of ${LIMITS.joinedSessions} session streams.`);
    }
    if (response.over.aborted) return stream.read(response.over);
    if (key !== null) this.#sessions.set(key, stream);
    this.#responses.add(response);
    this.#watchSilence();
    const pieces = stream.read(response.over);
    response.over.addEventListener("abort", () => this.#left(key, stream, response), { once: true });
    return pieces;
  }

  close(code: number, reason: string): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    clearInterval(this.#heartbeat);
    this.#silence?.();
    this.#unread?.();
    for (const stream of this.#read()) {
      // A slow client would not read the end of the stream behind the unread messages, so drop them.
      if (code === CLOSE_CODES.SLOW_CONSUMER) stream.withdraw();
      stream.push(sseComment(`${code} ${reason}`));
      stream.end();
    }
    this.#first?.(null);
    this.resume();
    for (const resolve of this.#drained.splice(0)) resolve();
    // Run the callback later, because the caller may be in the middle of an operation.
    queueMicrotask(this.#onClosed);
  }

  /** Resolves when all streams of a closed channel have ended. Ends those that the client does not read in time. */
  async over(): Promise<void> {
    if (this.#responses.size === 0) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    const timer = setTimeout(() => {
      for (const { destroy } of this.#responses) destroy();
    }, CLOSE_TIMEOUT_MS);
    for (const { over } of this.#responses) {
      over.addEventListener("abort", () => (this.#responses.size === 0 ? resolve() : undefined), { once: true });
    }
    await promise;
    clearTimeout(timer);
  }

  *#read(): Generator<OutboundStream> {
    if (this.#main.isRead) yield this.#main;
    yield* this.#sessions.values();
  }

  #left(key: string | null, stream: OutboundStream, response: StreamResponse): void {
    this.#responses.delete(response);
    if (key !== null) {
      this.#sessions.delete(key);
      for (const event of stream.withdraw()) this.#main.push(event);
    }
    this.#watchSilence();
  }

  #waitingBytes(): number {
    let bytes = this.#main.waitingBytes;
    for (const stream of this.#sessions.values()) bytes += stream.waitingBytes;
    return bytes;
  }

  /** Called when the client has read data. */
  #progressed(): void {
    if (this.#waitingBytes() <= WATERMARK_BYTES) for (const resolve of this.#drained.splice(0)) resolve();
    this.#watchReading();
  }

  /** Closes the channel if the client does not read the waiting messages in time. */
  #watchReading(): void {
    this.#unread?.();
    this.#unread = this.#waitingBytes() === 0 ? undefined : this.#endLater("The client does not read its messages.");
  }

  /** Closes the channel if the client has neither a request nor a stream open for too long. */
  #watchSilence(): void {
    this.#silence?.();
    const isSilent = this.#requests === 0 && this.#responses.size === 0;
    this.#silence = isSilent ? this.#endLater("Connection timed out: no request or stream is open.") : undefined;
  }

  #endLater(reason: string): (() => void) | undefined {
    return this.#isOpen ? startTimeout(LIMITS.acpHttpIdle, () => this.close(CLOSE_CODES.SLOW_CONSUMER, reason)) : undefined;
  }
}
