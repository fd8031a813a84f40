import type { Socket as TcpSocket } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import type { Socket } from "socket.io";
import { confirmByPing, type PingSocket } from "../../../async/ping.ts";
import { payloads } from "../../../event-log/text-frame.ts";

/** A connection of Engine.IO, on which Socket.IO sends its packets. */
export type EngineSocket = Socket["conn"];

/** The parts of a WebSocket of `ws` that are used here. Bun has its own `ws` without a sender, which does not write to the TCP socket. */
interface LibraryWebSocket extends PingSocket {
  readonly readyState: number;
  readonly bufferedAmount: number;
  readonly _sender?: object | null;
  readonly _socket?: TcpSocket;
  terminate(): void;
}

const OPEN = 1;
/** Replays continue once the unsent data is no more than this share of the limit. */
const WATERMARK = 1 / 8;
/** Interval at which a replay checks whether a slow client has read, in ms. The transports have no common event for that. */
const DRAIN_CHECK_MS = 20;

const outlets = new WeakMap<EngineSocket, PacketWriter>();

/**
 * Sends text frames with Socket.IO packets to a client, and cuts it off if it reads too slowly. Frames go to the TCP socket as they are,
 * unless the client polls or Engine.IO still holds earlier packets, which they must not overtake.
 */
export class PacketWriter {
  readonly #engine: EngineSocket;
  readonly #limit: number;
  /** Size of the packets that Engine.IO holds. */
  #queued = 0;
  #flushes = 0;

  /** Returns the outlet of a connection. @param limit maximum size of unsent data, in bytes */
  static of(engine: EngineSocket, limit: number): PacketWriter {
    return outlets.get(engine) ?? new PacketWriter(engine, limit);
  }

  private constructor(engine: EngineSocket, limit: number) {
    this.#engine = engine;
    this.#limit = limit;
    outlets.set(engine, this);
    engine.on("packetCreate", onPacket).on("flush", onFlush);
  }

  send(frames: Buffer): void {
    if (this.#engine.readyState !== "open") return;
    const webSocket = this.#webSocket;
    const socket = this.#queued === 0 && webSocket?._sender ? webSocket._socket : undefined;
    if (socket === undefined) {
      // Engine.IO adds the type of its packet again.
      for (const text of payloads(frames)) this.#engine.write(text.slice(1));
    } else if (socket.writableLength > this.#limit) {
      this.cut();
    } else if (webSocket?.readyState === OPEN) {
      socket.write(frames);
    }
  }

  /** Whether the client still has to read much of what was sent. */
  get isBehind(): boolean {
    return this.#engine.readyState === "open" && this.#unsent > this.#limit * WATERMARK;
  }

  /** Resolves when the client has read most of what was sent, or has disconnected. */
  async drained(): Promise<void> {
    while (this.isBehind) await delay(DRAIN_CHECK_MS);
  }

  /** Resolves when the client has read all that was sent: it answers a ping, or polls again. */
  async confirmRead(): Promise<void> {
    if (this.#queued > 0) await this.#untilWritable();
    const webSocket = this.#webSocket;
    if (webSocket === undefined) await this.#untilWritable();
    else if (webSocket.readyState === OPEN) await confirmByPing(webSocket);
  }

  /** Ends the connection at once, and discards what is unsent. */
  cut(): void {
    this.#webSocket?.terminate();
    this.#engine.close(true);
  }

  /** Called when Engine.IO takes a packet. */
  queued(size: number): void {
    if (this.#unsent > this.#limit) this.cut();
    else this.#queued += size;
  }

  /** Called when Engine.IO passes its packets to the transport. */
  flushed(): void {
    this.#queued = 0;
    this.#flushes++;
  }

  /** Resolves when the transport accepts packets, or has accepted some meanwhile. */
  async #untilWritable(): Promise<void> {
    const engine = this.#engine;
    const flushes = this.#flushes;
    while (engine.readyState === "open" && !engine.transport.writable && this.#flushes === flushes) await delay(DRAIN_CHECK_MS);
  }

  get #webSocket(): LibraryWebSocket | undefined {
    return (this.#engine.transport as { socket?: LibraryWebSocket }).socket;
  }

  get #unsent(): number {
    return this.#queued + (this.#webSocket?.bufferedAmount ?? 0);
  }
}

// All connections share these listeners, to save memory.
function onPacket(this: EngineSocket, { data }: { data?: { length?: number } }): void {
  outlets.get(this)?.queued(data?.length ?? 1);
}

function onFlush(this: EngineSocket): void {
  outlets.get(this)?.flushed();
}
