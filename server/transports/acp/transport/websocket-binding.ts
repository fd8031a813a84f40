import { randomUUID } from "node:crypto";
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import type { WebSocket } from "ws";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { SOCKETS } from "../../../../generated/gateway/sockets.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { SMALL_JSON } from "../../../core/util/sliced-json.ts";
import { limitPayload } from "../../websocket/gateway-socket.ts";
import type { Heartbeat } from "../../websocket/heartbeat.ts";
import { mustNameSubprotocol, negotiate, offeredSubprotocols } from "../../websocket/negotiation.ts";
import type { UpgradeGuard } from "../../websocket/upgrade-guard.ts";
import type { AcceptedUpgrade, WebSocketEndpoint } from "../../websocket/websocket-routes.ts";
import type { AcpConnection } from "../acp-connection.ts";
import type { AcpGateway } from "../acp-gateway.ts";
import { type RpcMessage, readRpcMessage, readRpcMessageInSlices } from "../json-rpc.ts";
import { AcpSocket } from "./acp-socket.ts";

/** Response header with the ID of the connection. */
const CONNECTION_HEADER = "Acp-Connection-Id";

/** Result for binary frames. */
const BINARY: RpcMessage = {
  kind: "refused",
  id: null,
  rejection: new GatewayError("INVALID_REQUEST", "Binary frames are not supported. Send messages as text frames."),
};

export interface WebSocketBindingOptions {
  /** Loads the ACP gateway on first use. */
  readonly gateway: () => Promise<AcpGateway>;
  readonly guard: UpgradeGuard;
  readonly heartbeat: Heartbeat;
}

/** Serves the Agent Client Protocol over WebSockets, with one message per text frame. */
export class AcpWebSocketBinding implements WebSocketEndpoint {
  readonly path = SOCKETS.acp;
  readonly socketOptions = { maxPayload: LIMITS.acpFrameBytes };
  readonly #options: WebSocketBindingOptions;

  constructor(options: WebSocketBindingOptions) {
    this.#options = options;
  }

  async accept(request: IncomingMessage): Promise<AcceptedUpgrade> {
    const { guard } = this.#options;
    guard.check(request);
    const negotiated = negotiate(offeredSubprotocols(request.headers["sec-websocket-protocol"]));
    mustNameSubprotocol(request.headers, negotiated);
    const address = guard.callerOf(request);
    const [authenticated, gateway] = await Promise.all([guard.authenticate(request, negotiated.token, address), this.#options.gateway()]);
    // The gateway may have started to shut down in the meantime.
    guard.checkLifecycle();
    const clientId = randomUUID();
    return {
      headers: { [CONNECTION_HEADER]: clientId },
      serve: (webSocket, socket) => {
        const channel = new AcpSocket(webSocket, socket, address);
        this.#serve(webSocket, socket, channel, gateway.connect(clientId, channel, authenticated), gateway);
      },
    };
  }

  #serve(webSocket: WebSocket, socket: Socket, channel: AcpSocket, connection: AcpConnection, gateway: AcpGateway): void {
    const { heartbeat } = this.#options;
    socket.setNoDelay(true);
    if (connection.membership === null) {
      limitPayload(webSocket, () => (connection.membership === null ? LIMITS.unauthenticatedFrameBytes : LIMITS.acpFrameBytes));
    }
    heartbeat.add(channel);
    const receive = (message: RpcMessage) => {
      if (channel.isOpen) void gateway.receive(connection, message);
    };
    webSocket.on("message", (frame: Buffer, isBinary) => {
      channel.markAlive();
      if (!channel.isOpen) return;
      if (frame.length <= SMALL_JSON && !channel.hasQueue) receive(isBinary ? BINARY : readRpcMessage(frame));
      else channel.enqueue(async () => receive(isBinary ? BINARY : await readRpcMessageInSlices(frame)));
    });
    webSocket.on("pong", () => channel.markAlive());
    // The `close` event that follows does all cleanup.
    webSocket.on("error", () => undefined);
    webSocket.on("close", () => {
      heartbeat.remove(channel);
      gateway.disconnected(connection);
    });
  }
}
