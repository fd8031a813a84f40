import type { Socket } from "node:net";
import type { WebSocket } from "ws";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import type { RateLimitResult } from "../../transports/pipeline/message-rate.ts";
import { ClientConnection } from "../../transports/websocket/client-connection.ts";
import type { LinkQuery, RelayedClientState, SignalFromOwner } from "./link-protocol.ts";

/** First byte of an unfragmented binary frame. */
const FIN_BINARY = 0x82;
/** Replies from this size on wait until the client has read what came before, in bytes. */
const LARGE_REPLY_BYTES = 16 * 1024;
const ADMITTED: RateLimitResult = { kind: "admitted" };

/** A client of another gateway, at the owner's end of a link. */
export class RelayedConnection extends ClientConnection {
  /** Number of sessions that the client has joined on other gateways. */
  joinedElsewhere = 0;
  /** Resolves each probe that waits for its answer, the oldest first. */
  readonly #probes: (() => void)[] = [];

  constructor({ clientId, address }: LinkQuery, webSocket: WebSocket, socket: Socket) {
    super(clientId, address, webSocket, socket);
  }

  override get isRelayed(): boolean {
    return true;
  }

  override get joinedCount(): number {
    return super.joinedCount + this.joinedElsewhere;
  }

  get holdings(): RelayedClientState {
    return { sessions: super.joinedCount, hasRooms: this.rooms !== null };
  }

  /** Admits every message: the gateway of the client has counted it. */
  override admit(): RateLimitResult {
    return ADMITTED;
  }

  /** Sends a signal after all frames that were delivered before. */
  signal(signal: SignalFromOwner): void {
    const frame = textFrame(JSON.stringify(signal));
    frame[0] = FIN_BINARY;
    this.deliverMessage(frame);
    this.flush();
  }

  override reply(json: string): Promise<void> | undefined {
    return json.length < LARGE_REPLY_BYTES ? super.reply(json) : this.replyLater(textFrame(json));
  }

  override writeReply(frame: Buffer): void {
    if (frame.length >= LARGE_REPLY_BYTES) this.signal({ type: "reply" });
    super.writeReply(frame);
  }

  override leave(sessionId: string): void {
    if (!this.hasJoined(sessionId)) return;
    super.leave(sessionId);
    this.signal({ type: "holdings", holdings: this.holdings });
  }

  /** Resolves when the client itself has read most of what was sent, or when the link has closed. */
  override drained(): Promise<void> {
    if (!this.isOpen) return Promise.resolve();
    this.signal({ type: "probe" });
    return new Promise((resolve) => this.#probes.push(resolve));
  }

  /** Call it for each `drained` signal. */
  probeAnswered(): void {
    this.#probes.shift()?.();
  }

  override dispose(): void {
    super.dispose();
    for (const resolve of this.#probes.splice(0)) resolve();
  }
}
