import type { Socket } from "node:net";
import type { EventStreams } from "../../sessions/api/event-streams.ts";
import { Lifecycle } from "../../transports/pipeline/lifecycle.ts";
import type { MessagePipelineOptions } from "../../transports/pipeline/message-pipeline.ts";
import type { OperationPipeline } from "../../transports/rest/operation-pipeline.ts";
import type { Admission } from "../../transports/websocket/admission.ts";
import type { ClientConnection } from "../../transports/websocket/client-connection.ts";
import type { Heartbeat } from "../../transports/websocket/heartbeat.ts";
import type { Cluster } from "../cluster.ts";
import type { ClusterSessions } from "./cluster-sessions.ts";
import { LINK_PATH } from "./link-protocol.ts";
import { LinkServer } from "./link-server.ts";
import { MessageRelay } from "./message-relay.ts";
import type { PeerAccess } from "./owner-search.ts";
import { OwnerSearch } from "./owner-search.ts";
import { PreviewRelay, type PreviewRelayOptions } from "./preview-relay.ts";
import type { Members } from "./relayed-caller.ts";
import { REQUEST_PATH } from "./request-protocol.ts";
import { RequestRelay } from "./request-relay.ts";
import { RequestServer } from "./request-server.ts";

/** The parts of the gateway that handle what clients send. */
export interface RelayOptions {
  readonly cluster: Cluster;
  readonly messages: Omit<MessagePipelineOptions<ClientConnection>, "lifecycle">;
  readonly operations: OperationPipeline;
  readonly admission: Admission;
  readonly heartbeat: Heartbeat;
  readonly members: Members;
  readonly streams: EventStreams;
  readonly sessions: ClusterSessions;
  readonly previews: Pick<PreviewRelayOptions, "hosts" | "local">;
}

/** Both ends of the relay on one gateway: it passes on what its clients send, and serves the clients of other gateways. */
export class Relay {
  readonly messages: MessageRelay;
  readonly requests: RequestRelay;
  readonly previews: PreviewRelay;
  readonly peers: PeerAccess;
  /** The lifecycle of the peer port. */
  readonly lifecycle = new Lifecycle();
  readonly #options: RelayOptions;
  readonly #links: LinkServer;

  constructor(options: RelayOptions) {
    const { cluster, messages, operations, admission, heartbeat, members, streams } = options;
    const peers = { gateways: cluster, search: new OwnerSearch(cluster, cluster.config.takeoverMs), headers: cluster.peerServer.headers };
    this.#options = options;
    this.peers = peers;
    this.messages = new MessageRelay(peers);
    this.requests = new RequestRelay({ peers, pipeline: operations, streams });
    this.previews = new PreviewRelay({ ...options.previews, peers, peerServer: cluster.peerServer, logger: messages.logger });
    this.#links = new LinkServer({ peers, messages: { ...messages, lifecycle: this.lifecycle }, admission, heartbeat, members });
  }

  /** Serves other gateways from now on. */
  open(): Promise<void> {
    const { cluster, operations, members, messages } = this.#options;
    const requests = new RequestServer({
      gateways: cluster,
      pipeline: operations,
      lifecycle: this.lifecycle,
      members,
      logger: messages.logger,
    });
    cluster.peerServer.relay(REQUEST_PATH, { request: (request, response) => void requests.serve(request, response) });
    cluster.peerServer.relay(LINK_PATH, { upgrade: (request, socket, head) => this.#links.upgrade(request, socket as Socket, head) });
    return this.#options.sessions.start();
  }

  /** Closes the relayed connections that have joined a session. Their clients resume at its next owner. */
  evict(sessionId: string): void {
    this.#links.closeSession(sessionId);
  }

  /** Declines new work, which waits for the next owner, and sends `server_shutdown` to the clients of other gateways. */
  announceShutdown(reason: string): void {
    this.lifecycle.end();
    this.#options.sessions.stop();
    this.#links.announceShutdown(reason);
  }

  /** Closes every relayed connection. */
  closeConnections(): Promise<void> {
    return this.#links.closeAll();
  }
}
