import type { Operations } from "../../generated/gateway/operations.ts";
import { SOCKETS } from "../../generated/gateway/sockets.ts";
import { isSocketIoPath } from "../../rooms/src/socket-io/path.ts";
import { AcpHttpBinding } from "../acp/transport/http-binding.ts";
import { AcpOnDemand } from "../acp/transport/on-demand.ts";
import { AcpWebSocketBinding } from "../acp/transport/websocket-binding.ts";
import { createHttpServer } from "../api/http-server.ts";
import { Idempotency } from "../api/idempotency.ts";
import { OperationPipeline } from "../api/operation-pipeline.ts";
import { RequestLimits } from "../api/request-limits.ts";
import { TenantLimits } from "../api/tenant-limits.ts";
import { CorsPolicy } from "../http/cors.ts";
import type { HttpListener } from "../http/http-listener.ts";
import { ReverseProxies } from "../http/reverse-proxies.ts";
import { signInWith } from "../people/auth/sign-in.ts";
import { Lifecycle } from "../pipeline/lifecycle.ts";
import { MessagePipeline } from "../pipeline/message-pipeline.ts";
import type { SessionCall } from "../sessions/session-call.ts";
import { SKILL_FORM } from "../skills/uploaded-skill.ts";
import { SocketIoEndpoint } from "../socket-io/socket-io-endpoint.ts";
import { receiveForm } from "../uploads/form-receiver.ts";
import { Admission } from "../websocket/admission.ts";
import { Heartbeat } from "../websocket/heartbeat.ts";
import { UpgradeGuard } from "../websocket/upgrade-guard.ts";
import { pathOf, refuseUnknownPath } from "../websocket/upgrade-path.ts";
import { GatewayWebSocketServer } from "../websocket/websocket-server.ts";
import type { Core } from "./core.ts";
import { createMessageHandlers } from "./handlers.ts";
import type { Services } from "./services.ts";
import type { SessionParts } from "./session-parts.ts";

/** Connections of clients on every surface. */
export interface Transports {
  /** Serves requests from now on. */
  open(): Promise<void>;
  /** Rejects new work, and tells every client that the gateway shuts down. */
  announceShutdown(reason: string): void;
  /** Closes every connection but those that only wait for their HTTP response. */
  closeConnections(): Promise<void>;
  /** Closes the HTTP server. */
  close(): Promise<void>;
}

export function createTransports(
  core: Core,
  parts: SessionParts,
  services: Services,
  operations: Operations<SessionCall>,
  listener: HttpListener,
): Transports {
  const { config, version, tracing, metrics, log, now, storage, observer } = core;
  const { broadcaster, directory } = parts;
  const { access, authenticator, configuration, history, sessions, streams, denials } = services;
  const { devMode, allowedOrigins } = config;
  const server = { name: "diminuendo", version };
  const lifecycle = new Lifecycle();
  const heartbeat = new Heartbeat(now);
  const admission = new Admission({ broadcaster, access, now });
  const proxies = new ReverseProxies(config);
  const guard = new UpgradeGuard({ authenticator, lifecycle, devMode, allowedOrigins, proxies });
  const acp = new AcpOnDemand(async () => {
    const { AcpGateway } = await import("../acp/acp-gateway.ts");
    return new AcpGateway({
      sessions,
      directory,
      catalogue: core.catalogue,
      broadcaster,
      events: storage.sessionEvents,
      history,
      authenticator,
      access,
      config: { config: configuration },
      leaveConfiguration: (subscriber) => configuration.leave(subscriber),
      lifecycle,
      server,
      devMode,
      log,
      now,
      onOutcome: observer.message,
      denials,
    });
  });
  const acpRequests = new AcpHttpBinding({ gateway: () => acp.get(), guard, access });
  const acpSockets = new AcpWebSocketBinding({ gateway: () => acp.get(), guard, heartbeat, log });
  const handlers = createMessageHandlers(core, parts, services, admission);
  const sockets = new GatewayWebSocketServer({
    pipeline: new MessagePipeline({ handlers, sessions: directory, lifecycle, tracing, log, onOutcome: observer.message, denials }),
    guard,
    admission,
    heartbeat,
    server,
    log,
    now,
    onConnections: (count) => metrics.connections.set(count),
  });
  const socketIo = new SocketIoEndpoint({ guard, rooms: services.rooms, access, gate: core.gate, lifecycle, denials, devMode, log });
  const idempotency = new Idempotency(storage, core.gateways, now, observer.warn);
  const http = createHttpServer({
    server: listener.server,
    pipeline: new OperationPipeline({
      operations,
      authenticator,
      devMode,
      sessions: directory,
      lifecycle,
      gate: core.gate,
      idempotency,
      denials,
      receiveFiles: (form, contentType, operation) =>
        receiveForm(storage.layout, form, contentType, operation.startsWith("Skills.") ? SKILL_FORM : undefined),
    }),
    acp: acpRequests,
    access,
    limits: new RequestLimits(config, new TenantLimits(services.configStore, now), now),
    cors: new CorsPolicy(devMode ? "any" : allowedOrigins),
    proxies,
    signIn: signInWith(config, now),
    identity: core.identity ?? null,
    hooks: { integrations: services.integrations.service, automationWebhooks: services.automations.receiver, gate: core.gate },
    answers: services.notifications.answers,
    tracing,
    log,
    onUpgrade: (request, socket, head) => {
      request.url = proxies.localUrl(request.url ?? "/");
      const path = pathOf(request);
      if (path === SOCKETS.acp) void acpSockets.upgrade(request, socket, head);
      else if (path === SOCKETS.ws) void sockets.upgrade(request, socket, head);
      else if (isSocketIoPath(request.url)) void socketIo.upgrade(request, socket, head);
      else refuseUnknownPath(request, socket);
    },
    onSocketIo: (request, response) => void socketIo.request(request, response),
    onOutcome: observer.request,
  });
  return {
    async open() {
      await http.ready();
      listener.markReady();
      heartbeat.start();
    },
    announceShutdown(reason) {
      lifecycle.end();
      heartbeat.stop();
      sockets.announceShutdown(reason);
      streams.announceShutdown(reason);
      listener.stopAccepting();
    },
    async closeConnections() {
      await Promise.all([sockets.closeAll(), streams.closeAll(), acp.closeAll(), acpRequests.closeAll(), socketIo.closeAll()]);
    },
    async close() {
      listener.destroyConnections();
      await http.close();
    },
  };
}
