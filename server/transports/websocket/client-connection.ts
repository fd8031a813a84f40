import type { Socket } from "node:net";
import type { WebSocket } from "ws";
import { CLOSE_CODES, type CloseCode } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { serializeError, serializeSessionSynced } from "../../../generated/gateway/serializers.ts";
import { confirmByPing } from "../../../packages/async/ping.ts";
import { startTimeout } from "../../../packages/async/timeout.ts";
import type { Committed } from "../../../packages/event-log/event-log.ts";
import { type EventSource, Replay } from "../../../packages/event-log/replay.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import type { Call } from "../../core/request/call.ts";
import type { Membership } from "../../core/request/membership.ts";
import type { RoomConnection, RoomSeat } from "../../features/rooms/rooms-service.ts";
import type { AccessEnd, AccessHolder } from "../../identity/people/access/open-access.ts";
import type { Subscriber } from "../../sessions/log/broadcaster.ts";
import type { SessionLog } from "../../sessions/log/session-log.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { MessageRate, type RateLimitResult } from "../pipeline/message-rate.ts";
import type { WatchedConnection } from "./heartbeat.ts";
import { TriggerRate } from "./trigger-rate.ts";

/** Deferred replies and replays continue once the send buffer holds no more than this, in bytes. */
const WATERMARK_BYTES = 1024 * 1024;
/** Maximum time that a deferred reply waits for the client to read the data before it, in ms. */
const REPLY_TIMEOUT_MS = 10_000;
/** Maximum duration of the closing handshake, in ms. */
const CLOSE_TIMEOUT_MS = 2000;

/** The connections that relay a client to other gateways. */
export interface Relays {
  /** Number of sessions that the client has joined through them. */
  readonly joinedCount: number;
  /** Passes on the caller's current access. Call it after the client has authenticated again. */
  renew(): void;
  /** Call it once the client's connection has closed, and its messages are handled. */
  close(end: { isLost: boolean }): void;
}

/**
 * WebSocket connection of a client. Writes frames directly to the socket, one buffer per event-loop tick; the WebSocket library
 * reads and handles the protocol.
 */
export class ClientConnection implements Subscriber, WatchedConnection, AccessHolder, RoomConnection {
  readonly clientId: string;
  readonly address: string;
  readonly #socket: Socket;
  readonly #webSocket: WebSocket;
  /** The member that it belongs to; null before it is authenticated. */
  membership: Membership | null = null;
  /** Set if a paired device has opened it. It applies to every token that the client sends. */
  pairedDeviceId: string | undefined;
  /** Time of the last data from the client, on the clock of `performance.now()`. */
  lastReceivedAt: number;
  rooms: RoomSeat | null = null;
  /** Null until one of its messages is passed on to another gateway. */
  relays: Relays | null = null;
  #rate: MessageRate | null = null;
  #triggerRate: TriggerRate | null = null;
  #inputRate: MessageRate | null = null;
  #joined: Map<string, Replay> | null = null;
  #outbox: Buffer[] = [];
  /** Whether the gateway has closed it. */
  #closed = false;
  /** Whether the socket has closed. */
  #gone = false;
  #drained: (() => void)[] | null = null;
  /** Current limit of the send buffer, in bytes. */
  #capacity: number = LIMITS.sendBufferBytes;

  constructor(clientId: string, address: string, webSocket: WebSocket, socket: Socket) {
    this.clientId = clientId;
    this.address = address;
    this.#webSocket = webSocket;
    this.#socket = socket;
    this.lastReceivedAt = performance.now();
  }

  forgive(ms: number): void {
    this.lastReceivedAt = Math.min(this.lastReceivedAt + ms, performance.now());
  }

  get isOpen(): boolean {
    return !this.#closed && !this.#gone && !this.#socket.destroyed;
  }

  /** Whether the gateway has closed it, rather than its client. */
  get wasClosed(): boolean {
    return this.#closed;
  }

  /** Whether the client is connected to another gateway, which sends it the messages to its tenant and ends its access. */
  get isRelayed(): boolean {
    return false;
  }

  /** Only authenticated connections receive heartbeats. */
  get takesHeartbeats(): boolean {
    return this.membership !== null && !this.isRelayed;
  }

  /** Ids of the sessions that it has joined. */
  get joinedSessions(): Iterable<string> {
    return this.#joined?.keys() ?? [];
  }

  /** Number of sessions that it has joined, on all gateways. */
  get joinedCount(): number {
    return (this.#joined?.size ?? 0) + (this.relays?.joinedCount ?? 0);
  }

  hasJoined(sessionId: string): boolean {
    return this.#joined?.has(sessionId) ?? false;
  }

  /** Counts a message towards its rate limit. @param arrivedAt time on the clock of `performance.now()` */
  admit(type: string, arrivedAt: number, message: Readonly<Record<string, unknown>> = {}): RateLimitResult {
    if (type === "trigger" && this.membership?.may("room:write")) {
      this.#triggerRate ??= new TriggerRate();
      return this.#triggerRate.admit(message, arrivedAt);
    }
    if ((type === "write_process" || type === "resize_process") && this.membership?.may("session:write")) {
      this.#inputRate ??= new MessageRate(LIMITS.processInputsPerWindow);
      return this.#inputRate.admit(arrivedAt);
    }
    this.#rate ??= new MessageRate();
    return this.#rate.admit(arrivedAt);
  }

  noteDroppable(roomId: string, event: string, isDroppable: boolean): boolean {
    this.#triggerRate ??= new TriggerRate();
    return this.#triggerRate.learn(roomId, event, isDroppable);
  }

  /** Resolves when the client has read all that was delivered. Stays pending if the connection closes first. */
  confirmRead(): Promise<void> {
    this.flush();
    return confirmByPing(this.#webSocket);
  }

  /** Sends a JSON message. */
  send(json: string): void {
    this.#write(textFrame(json));
  }

  /**
   * Sends the JSON reply to a message. A large reply does not make a client a slow consumer: if the send buffer is full, the reply
   * is deferred until the buffer drains.
   *
   * @returns undefined if it was sent at once; otherwise resolves when it was sent or the connection has closed
   */
  reply(json: string): Promise<void> | undefined {
    const frame = textFrame(json);
    const { writableLength } = this.#socket;
    if (writableLength > 0 && writableLength + frame.length > LIMITS.sendBufferBytes) return this.replyLater(frame);
    this.writeReply(frame);
    return undefined;
  }

  /** Sends one or more text frames. */
  sendFrame(frame: Buffer): void {
    this.#write(frame);
  }

  /**
   * Joins a session. The replay buffers new commits until `run` is called. Returns null if the connection is no longer open, as
   * nothing would remove it from the session again.
   */
  join(log: SessionLog, source: EventSource, afterSeq: number): Replay | null {
    if (!this.isOpen) return null;
    this.leave(log.id);
    const sink = {
      write: (frames: Buffer) => {
        this.#outbox.push(frames);
        this.flush();
      },
      drained: () => this.drained(),
      synced: (seq: number) => this.send(serializeSessionSynced({ sessionId: log.id, seq })),
    };
    const replay = new Replay(source, sink, log, afterSeq);
    this.#joined ??= new Map();
    this.#joined.set(log.id, replay);
    return replay;
  }

  leave(sessionId: string): void {
    this.#joined?.get(sessionId)?.cancel();
    this.#joined?.delete(sessionId);
  }

  deliverEvents(committed: Committed): void {
    this.#joined?.get(committed.logId)?.deliver(committed);
  }

  deliverMessage(frame: Buffer): void {
    this.#outbox.push(frame);
  }

  flush(): void {
    const outbox = this.#outbox;
    if (outbox.length === 0) return;
    this.#outbox = [];
    const [only] = outbox;
    if (outbox.length === 1 && only !== undefined) {
      this.#write(only);
      return;
    }
    this.#socket.cork();
    for (const frame of outbox) this.#write(frame);
    this.#socket.uncork();
  }

  /** Closes the connection with a reason for the client. */
  close(code: CloseCode, reason: string): void {
    if (this.#closed || this.#gone) return;
    this.#closed = true;
    this.#webSocket.close(code, reason);
    setTimeout(() => this.#socket.destroy(), CLOSE_TIMEOUT_MS).unref();
  }

  accessEnded({ closeCode, reason, error, code = "UNAUTHENTICATED" }: AccessEnd): void {
    if (error !== null) this.send(serializeError({ code, message: error }));
    this.close(closeCode, reason);
  }

  /** Cancels replays and deferred replies. */
  dispose(): void {
    this.#gone = true;
    for (const replay of this.#joined?.values() ?? []) replay.cancel();
    this.#joined = null;
    this.#outbox = [];
    this.#release();
  }

  get #isWritable(): boolean {
    return !this.#closed && !this.#gone && this.#socket.writable;
  }

  #write(frame: Buffer): void {
    if (!this.#isWritable) return;
    if (this.#socket.writableLength + frame.length > this.#capacity) this.#closeSlow();
    else this.#socket.write(frame);
  }

  /** Writes a reply once the client has read most of what was sent before. */
  protected async replyLater(frame: Buffer): Promise<void> {
    const stop = startTimeout(REPLY_TIMEOUT_MS, () => this.#closeSlow());
    await this.drained();
    stop();
    this.writeReply(frame);
  }

  /** Writes a reply. If it fills the send buffer, raises the limit until it is sent, so that events after it do not close the connection. */
  writeReply(frame: Buffer): void {
    if (!this.#isWritable) return;
    const needed = this.#socket.writableLength + frame.length + WATERMARK_BYTES;
    if (needed <= LIMITS.sendBufferBytes) {
      this.#socket.write(frame);
      return;
    }
    this.#capacity = needed;
    this.#socket.write(frame, () => {
      this.#capacity = LIMITS.sendBufferBytes;
    });
  }

  #closeSlow(): void {
    this.close(CLOSE_CODES.SLOW_CONSUMER, "The client reads too slowly. Reconnect and rejoin with afterSeq.");
  }

  /** Whether the client still has to read much of what was sent. */
  get isBehind(): boolean {
    return this.isOpen && this.#socket.writableLength > WATERMARK_BYTES;
  }

  /** Resolves when the client has read most of what was sent, or when the connection has closed. */
  drained(): Promise<void> {
    if (!this.isBehind) return Promise.resolve();
    return new Promise((resolve) => {
      if (this.#drained === null) {
        this.#drained = [];
        this.#socket.on("drain", () => this.#release());
      }
      this.#drained.push(resolve);
    });
  }

  #release(): void {
    for (const resolve of this.#drained?.splice(0) ?? []) resolve();
  }
}

/** Context of a message on `/ws`. */
export type ClientCall = Call<SessionRuntime, ClientConnection>;
