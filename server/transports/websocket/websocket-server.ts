import { randomUUID } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import {
  serializeAuthenticated,
  serializeConnected,
  serializeError,
  serializeServerShutdown,
  serializeWelcome,
} from "../../../generated/gateway/serializers.ts";
import { SOCKETS } from "../../../generated/gateway/sockets.ts";
import type { ServerInfo } from "../../../generated/gateway/types.ts";
import { SUPPORTED_VERSIONS } from "../../../generated/gateway/versions.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { bearerOf } from "../../core/util/http-headers.ts";
import type { Authenticated } from "../../identity/people/access/open-access.ts";
import { lifetimeOf } from "../../identity/people/visitors/room-tokens.ts";
import type { MessagePipeline } from "../pipeline/message-pipeline.ts";
import type { Admission } from "./admission.ts";
import { ClientConnection } from "./client-connection.ts";
import { type GatewaySocket, isLost, limitPayload, SOCKET_OPTIONS, type SocketOwner } from "./gateway-socket.ts";
import type { Heartbeat } from "./heartbeat.ts";
import { MessageQueue } from "./message-queue.ts";
import { mustNameSubprotocol, type Negotiated, negotiate, offeredSubprotocols } from "./negotiation.ts";
import type { UpgradeGuard } from "./upgrade-guard.ts";
import type { AcceptedUpgrade, WebSocketEndpoint } from "./websocket-routes.ts";

export interface WebSocketServerOptions extends Pick<ModuleContext, "metrics" | "now"> {
  pipeline: MessagePipeline<ClientConnection>;
  guard: UpgradeGuard;
  admission: Admission;
  heartbeat: Heartbeat;
  server: ServerInfo;
}

/** Serves the gateway's protocol on `/ws`: accepts upgrades, reads messages and closes connections. */
export class GatewayWebSocketServer implements SocketOwner, WebSocketEndpoint {
  readonly path = SOCKETS.ws;
  readonly socketOptions = SOCKET_OPTIONS;
  readonly #options: WebSocketServerOptions;
  readonly #connections = new Set<ClientConnection>();
  readonly #queues = new WeakMap<ClientConnection, MessageQueue>();
  readonly #whenEmpty: (() => void)[] = [];

  constructor(options: WebSocketServerOptions) {
    this.#options = options;
  }

  async accept(request: IncomingMessage): Promise<AcceptedUpgrade> {
    const negotiated = this.#check(request);
    const address = this.#options.guard.callerOf(request);
    const authenticated = await this.#options.guard.roomClient(bearerOf(request.headers) ?? negotiated.token, address);
    return {
      serve: (webSocket, socket) => {
        const connection = new ClientConnection(randomUUID(), address, webSocket, socket);
        connection.pairedDeviceId = this.#options.guard.deviceOf(request);
        this.#opened(webSocket as GatewaySocket, connection, negotiated, authenticated);
      },
    };
  }

  /** Sends `server_shutdown` to every connection. */
  announceShutdown(reason: string): void {
    const frame = textFrame(serializeServerShutdown({ reason, reconnectAfterMs: LIMITS.reconnectAfterShutdown }));
    for (const connection of this.#connections) connection.sendFrame(frame);
  }

  /** Closes the connections that have joined a session which has moved. */
  closeSession(sessionId: string): void {
    for (const connection of this.#connections) {
      if (!connection.hasJoined(sessionId)) continue;
      connection.flush();
      connection.close(CLOSE_CODES.SHUTDOWN, "A session moves to another gateway. Reconnect.");
    }
  }

  /** Closes every connection. Resolves when all sockets have closed. */
  async closeAll(): Promise<void> {
    for (const connection of this.#connections) connection.close(CLOSE_CODES.SHUTDOWN, "The gateway shuts down.");
    if (this.#connections.size > 0) await new Promise<void>((resolve) => this.#whenEmpty.push(resolve));
  }

  /** Rejects upgrades whose headers are invalid. */
  #check(request: IncomingMessage): Negotiated {
    this.#options.guard.check(request);
    const negotiated = negotiate(offeredSubprotocols(request.headers["sec-websocket-protocol"]));
    if (negotiated.version === null) {
      throw new GatewayError("PROTOCOL_VERSION_MISMATCH", "The gateway supports none of the offered protocol versions.");
    }
    mustNameSubprotocol(request.headers, negotiated);
    return negotiated;
  }

  #opened(webSocket: GatewaySocket, connection: ClientConnection, { version }: Negotiated, authenticated: Authenticated | null): void {
    const { admission, heartbeat, server, now } = this.#options;
    webSocket.attach(connection, this);
    this.#connections.add(connection);
    this.#options.metrics.connections.set(this.#connections.size);
    heartbeat.add(connection);
    const greeting = [
      serializeWelcome({
        protocolVersion: version ?? 1,
        supportedVersions: [...SUPPORTED_VERSIONS],
        requiresAuth: authenticated === null,
        idempotencyKeys: true,
        server,
      }),
      serializeConnected({ clientId: connection.clientId, heartbeatIntervalMs: LIMITS.heartbeatInterval, ts: now() }),
    ];
    if (authenticated === null) {
      limitPayload(webSocket, () => messageLimit(connection));
      admission.expect(connection);
    } else {
      admission.admit(connection, authenticated);
      greeting.push(serializeAuthenticated({ identity: authenticated.membership.identity, ...lifetimeOf(authenticated, now()) }));
    }
    connection.sendFrame(Buffer.concat(greeting.map(textFrame)));
  }

  received(socket: GatewaySocket, connection: ClientConnection, frame: Buffer, isBinary: boolean): void {
    if (!connection.isOpen) return;
    const arrivedAt = performance.now();
    connection.lastReceivedAt = arrivedAt;
    let queue = this.#queues.get(connection);
    if (queue === undefined) {
      queue = new MessageQueue(socket);
      this.#queues.set(connection, queue);
    }
    queue.add(frame.length, () => this.#options.pipeline.receive(connection, frame, isBinary, arrivedAt));
  }

  receivedTooMuch(connection: ClientConnection): void {
    connection.send(
      serializeError({ code: "MESSAGE_TOO_LARGE", message: `Message exceeds the maximum size of ${messageLimit(connection)} bytes.` }),
    );
  }

  closed(connection: ClientConnection, code: number): void {
    this.#connections.delete(connection);
    this.#options.metrics.connections.set(this.#connections.size);
    this.#options.heartbeat.remove(connection);
    this.#options.admission.dismiss(connection);
    // Events that the client has sent before it closed the connection still reach their rooms.
    this.#queues.get(connection)?.add(0, async () => {
      connection.rooms?.close({ isLost: isLost(code) });
      connection.relays?.close({ isLost: isLost(code) });
    });
    if (this.#connections.size === 0) for (const resolve of this.#whenEmpty.splice(0)) resolve();
  }
}

/** Returns the maximum message size of a connection, in bytes. It is lower before authentication, to limit the memory that strangers can use. */
function messageLimit({ membership }: ClientConnection): number {
  return membership === null ? LIMITS.unauthenticatedFrameBytes : LIMITS.frameBytes;
}
