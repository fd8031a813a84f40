import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { WebSocketServer } from "ws";
import type { AcpGateway } from "../../transports/acp/acp-gateway.ts";
import { AcpSocket } from "../../transports/acp/transport/acp-socket.ts";
import { AcpOnDemand } from "../../transports/acp/transport/on-demand.ts";
import type { Lifecycle } from "../../transports/pipeline/lifecycle.ts";
import type { Heartbeat } from "../../transports/websocket/heartbeat.ts";
import type { PeerAccess } from "../relay/peer-access.ts";
import type { AcpLinkQuery } from "./acp-link-protocol.ts";
import { RelayedAcpClient, type RelayedAcpClientOptions } from "./relayed-acp-client.ts";

export interface AcpLinkServerOptions extends Omit<RelayedAcpClientOptions, "gateway" | "gateways"> {
  /** Creates an ACP gateway. It serves only relayed clients, which stay while this gateway drains. */
  readonly loadGateway: (lifecycle: Lifecycle) => Promise<AcpGateway>;
  readonly peers: PeerAccess;
  readonly heartbeat: Heartbeat;
}

/** Accepts the links of ACP clients of other gateways. */
export class AcpLinkServer {
  readonly #options: AcpLinkServerOptions;
  readonly #gateway: AcpOnDemand;
  readonly #clients = new Set<RelayedAcpClient>();
  // The gateway of the client has limited the size of messages.
  readonly #upgrades = new WebSocketServer({ noServer: true, clientTracking: false, perMessageDeflate: false, maxPayload: 0 });

  constructor(options: AcpLinkServerOptions) {
    this.#options = options;
    this.#gateway = new AcpOnDemand(() => options.loadGateway(options.lifecycle));
  }

  /** Closes the links of the clients that have a session open. They resume it at its next owner. */
  closeSession(sessionId: string): void {
    for (const client of this.#clients) void client.closeIfOpen(sessionId);
  }

  /** Closes every link once its open calls are answered. Resolves when all have closed. */
  closeAll(): Promise<void> {
    return this.#gateway.closeAll();
  }

  /** Handles an upgrade that the peer port has authenticated. Never rejects. */
  async upgrade(request: IncomingMessage, socket: Socket, head: Buffer): Promise<void> {
    const { peers, heartbeat, lifecycle, log } = this.#options;
    socket.on("error", () => socket.destroy());
    const gateway = await this.#gateway.get().catch((error: unknown) => void log.error({ error }, "loading the ACP gateway failed"));
    if (gateway === undefined || lifecycle.isEnding) {
      socket.destroy();
      return;
    }
    const query = Object.fromEntries(new URLSearchParams(request.url?.split("?")[1])) as AcpLinkQuery;
    this.#upgrades.handleUpgrade(request, socket, head, (webSocket) => {
      const link = new AcpSocket(webSocket, socket, query.address);
      const client = new RelayedAcpClient(query, link, { ...this.#options, gateway, gateways: peers.gateways });
      const cancel = peers.search.whenGone(query.from, () => socket.destroy());
      this.#clients.add(client);
      heartbeat.add(link);
      socket.on("data", () => link.heard());
      webSocket.on("message", (frame) => client.receive(frame as Buffer));
      // The `close` event that follows does all cleanup.
      webSocket.on("error", () => undefined);
      webSocket.on("close", () => {
        cancel();
        this.#clients.delete(client);
        heartbeat.remove(link);
        client.closed();
      });
    });
  }
}
