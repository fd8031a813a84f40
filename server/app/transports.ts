import type { AcpRelay } from "../cluster/acp/acp-relay.ts";
import type { GatewayConnections } from "../cluster/cluster-drain.ts";
import type { Relay } from "../cluster/relay/relay.ts";
import { Layout } from "../core/storage/data-folder/layout.ts";
import { signInWith } from "../identity/people/auth/sign-in.ts";
import { NOT_RELAYED } from "../sessions/api/event-streams.ts";
import type { AcpGateway, AcpGatewayOptions } from "../transports/acp/acp-gateway.ts";
import { AcpHttpBinding } from "../transports/acp/transport/http-binding.ts";
import { AcpOnDemand } from "../transports/acp/transport/on-demand.ts";
import { AcpWebSocketBinding } from "../transports/acp/transport/websocket-binding.ts";
import { DeviceGate } from "../transports/http/device-gate.ts";
import type { HttpListener } from "../transports/http/http-listener.ts";
import { OriginPolicy } from "../transports/http/origin-policy.ts";
import { OwnerGate, ownerKey } from "../transports/http/owner-gate.ts";
import { ReverseProxies } from "../transports/http/reverse-proxies.ts";
import { Lifecycle } from "../transports/pipeline/lifecycle.ts";
import { MessagePipeline } from "../transports/pipeline/message-pipeline.ts";
import { PreviewServer } from "../transports/previews/preview-server.ts";
import { createHttpServer } from "../transports/rest/http-server.ts";
import { Idempotency } from "../transports/rest/idempotency.ts";
import { McpOperations } from "../transports/rest/mcp-operations.ts";
import { issuersOf } from "../transports/rest/mcp-routes.ts";
import { handleOnce } from "../transports/rest/message-keys.ts";
import { OperationPipeline } from "../transports/rest/operation-pipeline.ts";
import { DEFAULT_LIMITS, RequestLimits, TenantLimits } from "../transports/rest/request-limits.ts";
import { SlowRequests } from "../transports/rest/slow-requests.ts";
import { SocketIoEndpoint } from "../transports/socket-io/socket-io-endpoint.ts";
import { Admission } from "../transports/websocket/admission.ts";
import { ConnectionService } from "../transports/websocket/connection-service.ts";
import { Heartbeat } from "../transports/websocket/heartbeat.ts";
import { UpgradeGuard } from "../transports/websocket/upgrade-guard.ts";
import { GatewayWebSocketServer } from "../transports/websocket/websocket-server.ts";
import type { Core } from "./core.ts";
import type { Modules } from "./modules.ts";

/** Connections of clients on every surface. */
export interface Transports extends GatewayConnections {
  /** Loads the routes. */
  load(): Promise<void>;
  /** Serves other gateways, and the connections that the listener passes on. */
  open(): Promise<void>;
  /** Rejects new work, and notifies every client that the gateway shuts down. */
  announceShutdown(reason: string): void;
  /** Closes every connection but those that only wait for their HTTP response. */
  closeConnections(): Promise<void>;
  /** Closes the HTTP server. */
  close(): Promise<void>;
}

export async function createTransports(core: Core, modules: Modules, listener: HttpListener): Promise<Transports> {
  const { config, version, tracing, metrics, logger, now, storage, cluster } = core;
  const { broadcaster, directory, owners, history, sessions, streams } = modules.sessions;
  const { access, authenticator, members } = modules.people;
  const { configuration, configStore } = modules.settings;
  const { rooms } = modules.rooms;
  const { denials } = modules.audit;
  const { note: noteDeviceWork } = modules.deviceWork;
  const { devMode, ownerOnly, allowedOrigins } = config;
  const server = { name: "diminuendo", version };
  const lifecycle = new Lifecycle();
  const heartbeat = new Heartbeat(now);
  const admission = new Admission({ broadcaster, access, now });
  const proxies = new ReverseProxies(config);
  const origins = new OriginPolicy({ devMode, ownerOnly, allowedOrigins, proxies, logger });
  const devices = new DeviceGate({ ...modules.pairing, logger });
  const guard = new UpgradeGuard({ authenticator, gateways: core.gateways, lifecycle, devMode, origins, proxies, devices });
  const loadAcp = async (served: Pick<AcpGatewayOptions, "lifecycle" | "routingFor">): Promise<AcpGateway> => {
    const { AcpGateway } = await import("../transports/acp/acp-gateway.ts");
    return new AcpGateway({
      sessions,
      directory,
      catalogues: modules.sessions.catalogues,
      projects: modules.editorProjects,
      conversations: modules.sessions.conversations,
      mcpNetworks: config.webhookNetworks,
      broadcaster,
      events: storage.sessionEvents,
      history,
      authenticator,
      access,
      configuration,
      ...served,
      server,
      devMode,
      logger,
      now,
      metrics,
      denials,
    });
  };
  const acp: AcpOnDemand = new AcpOnDemand(() => loadAcp({ lifecycle, routingFor: acpRelay?.routingFor }));
  const acpHttp = { gateway: () => acp.get(), guard, access };
  const acpSockets = new AcpWebSocketBinding({ gateway: () => acp.get(), guard, heartbeat });
  const connection = new ConnectionService({ authenticator, admission, broadcaster, events: storage.sessionEvents, devMode, now });
  const handlers = { ...modules.messages, connection };
  const idempotency = new Idempotency(storage, core.gateways, now, logger);
  const once = handleOnce.bind(null, idempotency);
  const { forker } = modules.sessions;
  const messages = { handlers, sessions: directory, forker, tracing, logger, metrics, denials, noteDeviceWork, handleOnce: once };
  const defaults = devMode ? null : DEFAULT_LIMITS;
  const limits = new RequestLimits(config, new TenantLimits(configStore, now), now, core.gateways, defaults);
  const mcp = new McpOperations({ version: core.version, pipeline: () => relay?.requests ?? pipeline, limits, metrics });
  const slowRequests = new SlowRequests();
  const pipeline: OperationPipeline = new OperationPipeline({
    operations: { ...modules.operations, mcp },
    authenticator,
    members: modules.people.members,
    devMode,
    sessions: directory,
    forker,
    lifecycle,
    gate: core.gate,
    idempotency,
    slowRequests,
    denials,
    noteDeviceWork,
    layout: storage.layout,
  });
  const previews = new PreviewServer({ ...modules.previews, logger });
  let relay: Relay | undefined;
  let acpRelay: AcpRelay | undefined;
  if (cluster !== null && modules.clusterSessions !== null) {
    const [{ Relay }, { AcpRelay }] = await Promise.all([import("../cluster/relay/relay.ts"), import("../cluster/acp/acp-relay.ts")]);
    const served = { admission, heartbeat, members, streams, sessions: modules.clusterSessions };
    const loadGateway = (ofPeerPort: Lifecycle) => loadAcp({ lifecycle: ofPeerPort });
    relay = new Relay({ cluster, messages, operations: pipeline, previews: { local: previews, hosts: modules.previews.hosts }, ...served });
    acpRelay = new AcpRelay({
      cluster,
      peers: relay.peers,
      lifecycle: relay.lifecycle,
      heartbeat,
      members,
      logger,
      http: acpHttp,
      loadGateway,
    });
  }
  const acpRequests = acpRelay?.requests ?? new AcpHttpBinding(acpHttp);
  const sockets = new GatewayWebSocketServer({
    pipeline: new MessagePipeline({ ...messages, lifecycle, router: relay?.messages }),
    guard,
    admission,
    heartbeat,
    server,
    now,
    metrics,
  });
  const peers = cluster && new (await import("../cluster/rooms/socket-io-relay.ts")).SocketIoRelay(cluster);
  const socketIo = new SocketIoEndpoint({ guard, rooms, access, gate: core.gate, lifecycle, denials, devMode, peers, logger, now });
  const ownFiles = new Layout(config.dataDir);
  // Other gateways create their key when an unknown user needs it.
  if (ownerOnly) await ownerKey(ownFiles);
  const http = createHttpServer({
    server: listener.server,
    servesClients: config.role !== "worker",
    pipeline: relay?.requests ?? pipeline,
    acp: acpRequests,
    access,
    limits,
    origins,
    owner: config.checksUser ? new OwnerGate(ownFiles) : null,
    hasPublicProbes: !ownerOnly,
    devices,
    proxies,
    signIn: signInWith(config, now),
    identity: core.identity ?? null,
    issuers: issuersOf(config),
    scim: modules.people.scim,
    hooks: { integrations: modules.integrations.service, automationWebhooks: modules.automations.automations.receiver, gate: core.gate },
    answers: modules.notifications.answers,
    gateways: core.gateways,
    tracing,
    logger,
    webSockets: [sockets, acpSockets],
    socketIo,
    previews: relay?.previews ?? previews,
    metrics,
  });
  const closePublic = () => [sockets.closeAll(), acp.closeAll(), acpRequests.closeAll(), socketIo.closeAll()];
  return {
    load: async () => void (await http.ready()),
    async open() {
      acpRelay?.open();
      await relay?.open();
      heartbeat.start();
      await modules.pairing.port.reopen();
    },
    announceShutdown(reason) {
      lifecycle.end();
      heartbeat.stop();
      sockets.announceShutdown(reason);
      streams.announceShutdown(reason);
      relay?.announceShutdown(reason);
      listener.stopAccepting();
    },
    async closeClientConnections(reason) {
      lifecycle.end();
      sockets.announceShutdown(reason);
      streams.announceShutdown(reason, NOT_RELAYED);
      await Promise.all([...closePublic(), streams.closeAll(NOT_RELAYED), rooms.handOver()]);
    },
    evict(sessionId) {
      sockets.closeSession(sessionId);
      void acp.closeSession(sessionId);
      relay?.evict(sessionId);
      acpRelay?.links.closeSession(sessionId);
      streams.closeSession(sessionId);
      owners.evict(sessionId);
    },
    async closeConnections() {
      await Promise.all([...closePublic(), streams.closeAll(), relay?.closeConnections(), acpRelay?.links.closeAll()]);
    },
    async close() {
      slowRequests.close();
      listener.destroyConnections();
      modules.pairing.port.close();
      await http.close();
    },
  };
}
