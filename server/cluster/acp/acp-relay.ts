import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { buffer } from "node:stream/consumers";
import type { ModuleContext } from "../../core/modules/module.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import type { AcpConnection } from "../../transports/acp/acp-connection.ts";
import type { AcpRouting } from "../../transports/acp/acp-routing.ts";
import { AcpHttpBinding, type HttpBindingOptions } from "../../transports/acp/transport/http-binding.ts";
import type { Cluster } from "../cluster.ts";
import { type Members, restoreCaller } from "../relay/relayed-caller.ts";
import { type Answer, serveRequest } from "../relay/request-server.ts";
import { ACP_LINK_PATH } from "./acp-link-protocol.ts";
import { AcpLinkServer, type AcpLinkServerOptions } from "./acp-link-server.ts";
import { ACP_REQUEST_PATH, type AcpRequestHead, connectionPrefix } from "./acp-request-protocol.ts";
import { AcpRequestRelay } from "./acp-request-relay.ts";
import { ClientRouting } from "./client-routing.ts";

const OK_HEAD = { type: "reply", status: 200, headers: {} } as const;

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
    const { cluster, http, peers, logger } = options;
    this.#options = options;
    this.#binding = new AcpHttpBinding({ ...http, idPrefix: connectionPrefix(cluster.id) });
    this.requests = new AcpRequestRelay(this.#binding, peers, logger);
    this.links = new AcpLinkServer(options);
  }

  /** Creates the routing for a client of this gateway. */
  readonly routingFor = (connection: AcpConnection): AcpRouting => new ClientRouting(connection, this.#options.peers, this.#options.logger);

  /** Serves other gateways from now on. */
  open(): void {
    const { cluster, members, logger } = this.#options;
    const served = { binding: this.#binding, gateways: cluster, members, logger };
    cluster.peerServer.relay(ACP_REQUEST_PATH, { request: (request, response) => void serveAcpRequest(request, response, served) });
    cluster.peerServer.relay(ACP_LINK_PATH, {
      upgrade: (request, socket, head) => void this.links.upgrade(request, socket as Socket, head),
    });
  }
}

interface AcpRequestServerOptions extends Pick<ModuleContext, "gateways" | "logger"> {
  readonly binding: AcpHttpBinding;
  readonly members: Members;
}

/** Handles a request that another gateway passes on to a connection of this one. Never rejects. */
function serveAcpRequest(request: IncomingMessage, response: ServerResponse, options: AcpRequestServerOptions): Promise<void> {
  const { binding, gateways, members, logger } = options;
  return serveRequest<AcpRequestHead>(request, response, logger, async ({ action, headers, caller: relayed }, rest, open) => {
    await gateways.sync();
    const body = await buffer(rest);
    try {
      const caller = relayed === null ? null : { ...relayed, membership: await restoreCaller(relayed.membership, members) };
      switch (action) {
        case "bodyLimit":
          return replyWith(binding.bodyLimit(headers, caller));
        case "post":
          // Only `initialize` needs the address, and it names no connection.
          return replyWith(await binding.post({ headers, body, address: "" }, caller));
        case "delete":
          binding.delete(headers, caller);
          return replyWith(null);
        case "get":
          return { head: OK_HEAD, stream: binding.get(headers, caller, { over: open.closed, destroy: () => response.destroy() }) };
      }
    } catch (error) {
      const { code, message, data } = toGatewayError(error, () => logger);
      return { head: { type: "error", code, message, data } };
    }
  });
}

function replyWith(result: unknown): Answer {
  return { head: { ...OK_HEAD, body: JSON.stringify(result) } };
}
