import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { setImmediate } from "node:timers/promises";
import { WebSocketServer } from "ws";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { serializeServerShutdown } from "../../../generated/gateway/serializers.ts";
import { OwnedElsewhereError } from "../../core/util/gateways.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { MessagePipeline, type MessagePipelineOptions } from "../../transports/pipeline/message-pipeline.ts";
import type { Admission } from "../../transports/websocket/admission.ts";
import type { ClientConnection } from "../../transports/websocket/client-connection.ts";
import { type GatewaySocket, isLost, SOCKET_OPTIONS } from "../../transports/websocket/gateway-socket.ts";
import type { Heartbeat } from "../../transports/websocket/heartbeat.ts";
import type { LinkQuery, SignalToOwner } from "./link-protocol.ts";
import type { PeerAccess } from "./peer-access.ts";
import { type Members, restoreCaller } from "./relayed-caller.ts";
import { RelayedConnection } from "./relayed-connection.ts";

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
      messages.log.warn({ error, clientId: query.clientId }, "relayed connection failed");
      close(connection);
    };
    const enqueue = (task: () => Promise<void>) => void queue.run("", task).catch(fail);
    const cancel = peers.search.whenGone(query.from, () => socket.destroy());
    this.#connections.add(connection);
    heartbeat.add(connection);
    webSocket.attach(connection, {
      received: (_socket, _connection, frame, isBinary) => {
        connection.lastHeard = performance.now();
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
