import { EventEmitter } from "node:events";
import type { IncomingMessage, Server } from "node:http";
import type { Socket } from "node:net";
import fastifyWebsocket, { type WebsocketPluginOptions } from "@fastify/websocket";
import type { FastifyError, FastifyInstance, FastifyRequest } from "fastify";
import type { ServerOptions, WebSocket } from "ws";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import { rejectSocket } from "../http/unroutable.ts";
import { COMMON_SOCKET_OPTIONS } from "./gateway-socket.ts";
import { negotiate } from "./negotiation.ts";
import { rejectHandshake, rejectUpgrade } from "./upgrade-guard.ts";

/** A protocol that is served over WebSockets. */
export interface WebSocketEndpoint {
  readonly path: string;
  readonly socketOptions: Pick<ServerOptions, "maxPayload" | "WebSocket">;
  /** Authenticates an upgrade by its headers. @throws GatewayError to reject it */
  accept(request: IncomingMessage): Promise<AcceptedUpgrade>;
}

export interface AcceptedUpgrade {
  /** Additional headers of the response. */
  readonly headers?: Readonly<Record<string, string>>;
  /** Takes over the open WebSocket, including its errors. @param socket the connection below it, for prebuilt frames */
  serve(webSocket: WebSocket, socket: Socket): void;
}

/** Listener for the `upgrade` event of the HTTP server. */
export type UpgradeListener = (request: IncomingMessage, socket: Socket, head: Buffer) => void;

/** Route constraint that lets a WebSocket route share its path with a route for plain requests, as `/acp` does. */
export const UPGRADE_CONSTRAINT = {
  name: "upgrade",
  storage: () => new Map(),
  deriveConstraint: (request: IncomingMessage & { upgrade?: boolean }) => (request.upgrade ? "websocket" : "none"),
};

/**
 * Adds a route for each endpoint, so that upgrades pass the hooks of `app` as requests do. Requires `UPGRADE_CONSTRAINT`.
 *
 * Compared with plain `ws`, the plugin may cost 15 % of the time to connect, and 1 KiB for each idle connection.
 */
export function addWebSocketRoutes(app: FastifyInstance, endpoints: readonly WebSocketEndpoint[], logger: Logger): UpgradeListener {
  // Left to listen to the server, the plugin would accept an upgrade at every route, and only then close it.
  const sources = new Map(endpoints.map((endpoint) => [endpoint.path, addRoute(app, endpoint, logger)]));
  const paths = [...sources.keys()].join(" or ");
  return (request, socket: Socket & { _httpMessage?: unknown }, head) => {
    const source = sources.get(request.url?.split("?")[0] ?? "");
    // The response to an earlier request still uses the connection.
    if (socket._httpMessage) socket.destroy();
    else if (source === undefined) {
      rejectSocket(request, socket, new GatewayError("NOT_FOUND", `There is no WebSocket endpoint at this path. Connect to ${paths}.`));
    } else if (request.method !== "GET") rejectHandshake(request, socket, "Invalid HTTP method");
    else source.emit("upgrade", request, socket, head);
  };
}

/** Returns the emitter from which the route takes its upgrades. */
function addRoute(app: FastifyInstance, endpoint: WebSocketEndpoint, logger: Logger): EventEmitter {
  const source = new EventEmitter();
  const accepted = new WeakMap<IncomingMessage, AcceptedUpgrade & { readonly request: FastifyRequest; release(): void }>();
  const options: ServerOptions = {
    ...COMMON_SOCKET_OPTIONS,
    ...endpoint.socketOptions,
    server: source as Server,
    handleProtocols: (offered) => negotiate(offered).subprotocol ?? false,
  };
  app.register(async (scope) => {
    await scope.register(fastifyWebsocket, { options } as WebsocketPluginOptions);
    scope.websocketServer.on("wsClientError", ({ message }, socket, request) => rejectHandshake(request, socket as Socket, message));
    scope.websocketServer.on("headers", (lines, raw) => {
      const upgrade = accepted.get(raw);
      const headers = Object.entries({ "X-Request-Id": upgrade?.request.id, ...upgrade?.headers });
      lines.push(...headers.map(([name, value]) => `${name}: ${value}`));
    });
    scope.setErrorHandler((error: FastifyError, { raw, id }, reply) => {
      // After a reply, the plugin destroys the socket at once, and a client that has sent more would lose the response.
      reply.hijack();
      const shown = toGatewayError(error, () => logger.child({ requestId: id }));
      rejectUpgrade(raw, raw.socket, shown, id);
    });
    scope.addHook("preHandler", async (request, reply) => {
      const { raw } = request;
      accepted.set(raw, { ...(await endpoint.accept(raw)), request, release: () => reply.raw.detachSocket(raw.socket) });
    });
    scope.get(endpoint.path, { websocket: true, exposeHeadRoute: false, constraints: { upgrade: "websocket" } }, (webSocket, { raw }) => {
      const upgrade = accepted.get(raw);
      // The plugin's listener and the unused response would keep the request in memory for as long as the connection.
      webSocket.removeAllListeners("error");
      upgrade?.release();
      upgrade?.serve(webSocket, raw.socket);
    });
  });
  return source;
}
