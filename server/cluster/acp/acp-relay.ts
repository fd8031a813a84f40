import type { Socket } from "node:net";
import type { AcpConnection } from "../../transports/acp/acp-connection.ts";
import type { AcpRouting } from "../../transports/acp/acp-routing.ts";
import { AcpHttpBinding, type HttpBindingOptions } from "../../transports/acp/transport/http-binding.ts";
import type { Cluster } from "../cluster.ts";
import { ACP_LINK_PATH } from "./acp-link-protocol.ts";
import { AcpLinkServer, type AcpLinkServerOptions } from "./acp-link-server.ts";
import { ACP_REQUEST_PATH, connectionPrefix } from "./acp-request-protocol.ts";
import { AcpRequestRelay } from "./acp-request-relay.ts";
import { serveAcpRequest } from "./acp-request-server.ts";
import { ClientRouting } from "./client-routing.ts";

export interface AcpRelayOptions extends AcpLinkServerOptions {
  readonly cluster: Cluster;
  /** Settings of the HTTP binding for this gateway's own clients. */
  readonly http: HttpBindingOptions;
}

/** Both ends of the relay for `/acp` on one gateway: it passes on what its clients send, and serves the clients of other gateways. */
export class AcpRelay {
  readonly requests: AcpRequestRelay;
  readonly links: AcpLinkServer;
  readonly #options: AcpRelayOptions;
  readonly #binding: AcpHttpBinding;

  constructor(options: AcpRelayOptions) {
    const { cluster, http, peers, log } = options;
    this.#options = options;
    this.#binding = new AcpHttpBinding({ ...http, idPrefix: connectionPrefix(cluster.id) });
    this.requests = new AcpRequestRelay(this.#binding, peers, log);
    this.links = new AcpLinkServer(options);
  }

  /** Creates the routing for a client of this gateway. */
  readonly routingFor = (connection: AcpConnection): AcpRouting => new ClientRouting(connection, this.#options.peers, this.#options.log);

  /** Serves other gateways from now on. */
  open(): void {
    const { cluster, members, log } = this.#options;
    const served = { binding: this.#binding, gateways: cluster, members, log };
    cluster.peerServer.relay(ACP_REQUEST_PATH, { request: (request, response) => void serveAcpRequest(request, response, served) });
    cluster.peerServer.relay(ACP_LINK_PATH, {
      upgrade: (request, socket, head) => void this.links.upgrade(request, socket as Socket, head),
    });
  }
}
