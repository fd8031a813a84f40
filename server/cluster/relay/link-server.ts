import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { setImmediate } from "node:timers/promises";
import { type WebSocket, WebSocketServer } from "ws";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { serializeServerShutdown } from "../../../generated/gateway/serializers.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import { OwnedElsewhereError } from "../../core/util/gateways.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { MessagePipeline, type MessagePipelineOptions } from "../../transports/pipeline/message-pipeline.ts";
import type { RateLimitResult } from "../../transports/pipeline/message-rate.ts";
import type { Admission } from "../../transports/websocket/admission.ts";
import { ClientConnection } from "../../transports/websocket/client-connection.ts";
import { type GatewaySocket, isLost, SOCKET_OPTIONS } from "../../transports/websocket/gateway-socket.ts";
import type { Heartbeat } from "../../transports/websocket/heartbeat.ts";
import type { LinkQuery, RelayedClientState, SignalFromOwner, SignalToOwner } from "./link-protocol.ts";
import type { PeerAccess } from "./owner-search.ts";
import { type Members, restoreCaller } from "./relayed-caller.ts";

/** First byte of an unfragmented binary frame. */
const FIN_BINARY = 0x82;
/** Replies from this size on wait until the client has read what came before, in bytes. */
const LARGE_REPLY_BYTES = 16 * 1024;
const ADMITTED: RateLimitResult = { kind: "admitted" };

export interface LinkServerOptions {
  readonly peers: PeerAccess;
  /** With the lifecycle of the peer port. */
  readonly messages: MessagePipelineOptions<ClientConnection>;
  readonly admission: Admission;
  readonly heartbeat: Heartbeat;
  readonly members: Members;
}

/** Outcome of a message that this gateway has not handled. */
const DECLINED = "declined";

/** Accepts links from other gateways, and handles the messages of their clients. */
export class LinkServer {
  readonly #options: LinkServerOptions;
  readonly #pipeline: MessagePipeline<ClientConnection>;
  readonly #connections = new Set<RelayedConnection>();
  readonly #upgrades = new WebSocketServer({ ...SOCKET_OPTIONS, noServer: true });
  readonly #whenEmpty: (() => void)[] = [];

  constructor(options: LinkServerOptions) {
    this.#options = options;
    this.#pipeline = new MessagePipeline({
      ...options.messages,
      metrics: null,
      router: { route: (_connection, _frame, _decoded, handle) => this.#handleIfOwner(handle) },
    });
  }

  /** Handles an upgrade that the peer port has authenticated. */
  upgrade(request: IncomingMessage, socket: Socket, head: Buffer): void {
    socket.on("error", () => socket.destroy());
    if (this.#options.messages.lifecycle.isEnding) {
      socket.destroy();
      return;
    }
    const query = Object.fromEntries(new URLSearchParams(request.url?.split("?")[1])) as LinkQuery;
    this.#upgrades.handleUpgrade(request, socket, head, (webSocket) => this.#opened(webSocket as GatewaySocket, socket, query));
  }

  /** Sends `server_shutdown` to the clients that will have to reconnect. */
  announceShutdown(reason: string): void {
    const json = serializeServerShutdown({ reason, reconnectAfterMs: LIMITS.reconnectAfterShutdown });
    for (const connection of this.#connections) {
      const { sessions, hasRooms } = connection.holdings;
      if (sessions > 0 || hasRooms) connection.send(json);
    }
  }

  /** Closes the links of the clients that have joined a session. */
  closeSession(sessionId: string): void {
    for (const connection of this.#connections) if (connection.hasJoined(sessionId)) close(connection);
  }

  /** Closes every link. Resolves when all sockets have closed. */
  async closeAll(): Promise<void> {
    for (const connection of this.#connections) close(connection);
    if (this.#connections.size > 0) await new Promise<void>((resolve) => this.#whenEmpty.push(resolve));
  }

  #opened(webSocket: GatewaySocket, socket: Socket, query: LinkQuery): void {
    const { peers, admission, heartbeat, messages } = this.#options;
    const connection = new RelayedConnection(query, webSocket, socket);
    // A link carries one message at a time, so reading never has to pause, and pings are always answered.
    const queue = new SerialQueue();
    const fail = (error: unknown) => {
      messages.logger.warn({ error, clientId: query.clientId }, "relayed connection failed");
      close(connection);
    };
    const enqueue = (task: () => Promise<void>) => void queue.run("", task).catch(fail);
    const cancel = peers.search.whenGone(query.from, () => socket.destroy());
    this.#connections.add(connection);
    heartbeat.add(connection);
    webSocket.attach(connection, {
      received: (_socket, _connection, frame, isBinary) => {
        connection.lastReceivedAt = performance.now();
        if (!isBinary) return enqueue(() => this.#handle(connection, frame));
        try {
          const signal = JSON.parse(frame.toString()) as SignalToOwner;
          if (signal.type === "drained") connection.probeAnswered();
          else if (signal.type === "caller") enqueue(() => this.#admit(connection, signal));
        } catch (error) {
          fail(error);
        }
      },
      // The gateway of the client has enforced the same limit.
      receivedTooMuch: () => undefined,
      closed: (_connection, code) => {
        cancel();
        this.#connections.delete(connection);
        heartbeat.remove(connection);
        admission.dismiss(connection);
        enqueue(async () => connection.rooms?.close({ isLost: isLost(code) }));
        if (this.#connections.size === 0) for (const resolve of this.#whenEmpty.splice(0)) resolve();
      },
    });
  }

  async #admit(connection: RelayedConnection, { caller, joinedElsewhere }: SignalToOwner & { type: "caller" }): Promise<void> {
    const { admission, members } = this.#options;
    connection.joinedElsewhere = joinedElsewhere;
    admission.admit(connection, { membership: await restoreCaller(caller, members), expiresAt: null });
  }

  async #handle(connection: RelayedConnection, frame: Buffer): Promise<void> {
    const outcome = await this.#pipeline.receive(connection, frame, false, performance.now());
    // Messages that follow the reply at once, such as `session_synced`, precede the reply to the client's next message.
    await setImmediate();
    connection.signal(outcome === DECLINED ? { type: DECLINED } : { type: "handled", outcome, holdings: connection.holdings });
  }

  async #handleIfOwner(handle: () => Promise<string>): Promise<string> {
    const { peers, messages } = this.#options;
    await peers.gateways.sync();
    if (messages.lifecycle.isEnding) return DECLINED;
    return handle().catch((error: unknown) => {
      if (error instanceof OwnedElsewhereError) return DECLINED;
      throw error;
    });
  }
}

function close(connection: RelayedConnection): void {
  connection.flush();
  connection.close(CLOSE_CODES.SHUTDOWN, "The link is closed.");
}

/** A client of another gateway, at the owner's end of a link. */
class RelayedConnection extends ClientConnection {
  /** Number of sessions that the client has joined on other gateways. */
  joinedElsewhere = 0;
  /** Resolves each probe that waits for its response, the oldest first. */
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

  override noteDroppable(roomId: string, event: string, isDroppable: boolean): boolean {
    const isChange = super.noteDroppable(roomId, event, isDroppable);
    if (isChange) this.signal({ type: "droppable", roomId, event, isDroppable });
    return isChange;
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
