import type { IncomingHttpHeaders, IncomingMessage, Server, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { Readable } from "node:stream";
import fastifyHelmet from "@fastify/helmet";
import Fastify, { type FastifyError, type FastifyInstance, type FastifyReply, type FastifyRequest } from "fastify";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { ROUTES, type RouteRow } from "../../../generated/gateway/routes.ts";
import type { SignInMethods } from "../../../generated/gateway/types.ts";
import { isSocketIoPath } from "../../../packages/rooms/src/socket-io/path.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Logger } from "../../core/observability/logger.ts";
import type { Span, Tracing } from "../../core/observability/tracing.ts";
import { canonicalId } from "../../core/request/authorize.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { pauseIfLarge } from "../../core/util/time-slice.ts";
import type { RequestAnswers } from "../../features/notifications/requests/answers.ts";
import { applyTus } from "../../files/uploads/tus-protocol.ts";
import type { IdentityAddress } from "../../identity/builtin/builtin-identity.ts";
import type { Authenticated, OpenAccess } from "../../identity/people/access/open-access.ts";
import { ROOM_TOKEN } from "../../identity/people/auth/authenticator.ts";
import type { Scim } from "../../identity/people/directory/directory-parts.ts";
import { SSE_TYPE } from "../../sessions/api/event-streams.ts";
import { type AcpRequests, addAcp } from "../acp/transport/http-routes.ts";
import { CorsPolicy } from "../http/cors.ts";
import type { DeviceGate } from "../http/device-gate.ts";
import { requestIdOf } from "../http/headers.ts";
import type { OriginPolicy } from "../http/origin-policy.ts";
import type { OwnerGate } from "../http/owner-gate.ts";
import type { ReverseProxies } from "../http/reverse-proxies.ts";
import { sendProblem } from "../http/send-problem.ts";
import { rejectExpectation, rejectRequest, rejectSocket, rejectTunnel, rejectUnreadable } from "../http/unroutable.ts";
import { WITHOUT_SCHEMAS } from "../http/without-schemas.ts";
import { parseJsonInSlices } from "../pipeline/decode.ts";
import type { Previews } from "../previews/preview-server.ts";
import type { SocketIoEndpoint } from "../socket-io/socket-io-endpoint.ts";
import { addWebSocketRoutes, UPGRADE_CONSTRAINT, type WebSocketEndpoint } from "../websocket/websocket-routes.ts";
import { addAnswerRoutes } from "./answer-routes.ts";
import { addHookRoutes, type HookReceivers } from "./hook-routes.ts";
import type { McpIssuers } from "./mcp-discovery.ts";
import { addMcpDiscovery, addMcpRules } from "./mcp-routes.ts";
import { OpenResponse } from "./open-response.ts";
import type { OperationPipeline } from "./operation-pipeline.ts";
import { addConsole } from "./pages/console.ts";
import { addDocs } from "./pages/docs.ts";
import { addFavicon } from "./pages/welcome.ts";
import type { RequestLimits } from "./request-limits.ts";
import { routingError } from "./routing-error.ts";

export interface HttpServerOptions extends Pick<ModuleContext, "gateways" | "metrics" | "tracing" | "logger"> {
  /** Accepts the connections. */
  server: Server;
  pipeline: Pick<OperationPipeline, "authenticate" | "handle">;
  /** False for a worker, which answers only probes. */
  servesClients: boolean;
  acp: AcpRequests;
  access: OpenAccess;
  limits: RequestLimits;
  origins: OriginPolicy;
  /** Null if every user of the machine may connect. */
  owner: OwnerGate | null;
  /** Whether probes need not pass `owner`. */
  hasPublicProbes: boolean;
  devices: DeviceGate;
  proxies: ReverseProxies;
  /** Returns how people get a token; null if the gateway requires none. */
  signIn: () => Promise<SignInMethods | null>;
  /** The gateway's own identity provider; null if people sign in elsewhere. */
  identity: { address(): IdentityAddress } | null;
  /** Null if the gateway requires no token. */
  issuers: McpIssuers | null;
  /** Directories of companies. They are served only with `identity`. */
  scim: Scim;
  /** Services that send requests to the gateway. */
  hooks: HookReceivers;
  /** Answers to agents by links. */
  answers: RequestAnswers;
  webSockets: readonly WebSocketEndpoint[];
  /** Serves Socket.IO, whose engine answers polling requests and upgrades by itself. */
  socketIo: Pick<SocketIoEndpoint, "request" | "upgrade">;
  /** Takes all requests for the hosts of previews. */
  previews: Previews;
}

/** Per-request state. */
interface RequestState {
  readonly takesBody: boolean;
  caller: Authenticated | null;
  readonly response: OpenResponse;
  span: Span | null;
  /** Creates the logger of the request. */
  logger: () => Logger;
}

/** State of each request that is being handled. */
type RequestStates = WeakMap<FastifyRequest, RequestState>;

const PROBE = /^\/(?:health|ready|metrics)(?:\?|$)/;

function notForClients(): GatewayError {
  return new GatewayError("NOT_FOUND", "This gateway is a worker, and serves no clients. Use the URL of a front.");
}

/** Creates the HTTP server with a route for every endpoint of the spec. */
export function createHttpServer(options: HttpServerOptions): FastifyInstance {
  const { origins, proxies } = options;
  const cors = new CorsPolicy(origins);
  const states: RequestStates = new WeakMap();
  const reject = (error: FastifyError | GatewayError, request: FastifyRequest, reply: FastifyReply) => {
    const unrouted = () => options.logger.child({ requestId: request.id, method: request.method });
    sendProblem(error, request, reply, states.get(request)?.logger ?? unrouted);
  };
  const app = Fastify({
    serverFactory: (handler) => {
      const { server, socketIo, previews, owner, devices, servesClients } = options;
      // The gate of paired devices has its own, stricter check.
      const siteError = (request: IncomingMessage) => (devices.deviceOf(request) === undefined ? origins.devModeError(request) : null);
      const isProbe = (request: IncomingMessage) => PROBE.test(proxies.localUrl(request.url ?? "/"));
      // A preflight carries no key, and reaches no route.
      const isPublic = (request: IncomingMessage) => request.method === "OPTIONS" || (options.hasPublicProbes && isProbe(request));
      // Previews have their own cookies.
      const arrive = (handle: typeof handler) => (request: IncomingMessage, response: ServerResponse) => {
        if (!servesClients && !isProbe(request)) return rejectRequest(request, response, notForClients());
        if (previews.request(request, response)) return;
        if (owner === null || isPublic(request)) return serve(handle, request, response);
        // Lets a page on another port read the error.
        response.setHeaders(new Map(Object.entries(cors.headersFor(request.headers.origin))));
        void owner.admitRequest(request, response).then((isAdmitted) => isAdmitted && serve(handle, request, response));
      };
      const serve = (handle: typeof handler, request: IncomingMessage, response: ServerResponse) => {
        const error = siteError(request);
        if (error !== null) return rejectRequest(request, response, error);
        request.url = proxies.localUrl(request.url ?? "/");
        applyTus(request, response);
        const isSocketIo = isSocketIoPath(request.url);
        // Clients of Socket.IO often set `withCredentials`. No cookie authenticates them.
        if (isSocketIo) response.setHeader("access-control-allow-credentials", "true");
        if (cors.apply(request, response)) return;
        if (isSocketIo && handle === handler) void socketIo.request(request, response);
        else handle(request, response);
      };
      const upgrade = (request: IncomingMessage, socket: Socket, head: Buffer) => {
        if (!servesClients) return rejectSocket(request, socket, notForClients());
        if (previews.upgrade(request, socket, head)) return;
        if (owner === null) serveUpgrade(request, socket, head);
        else void owner.admitUpgrade(request, socket).then((isAdmitted) => isAdmitted && serveUpgrade(request, socket, head));
      };
      const serveUpgrade = (request: IncomingMessage, socket: Socket, head: Buffer) => {
        const error = siteError(request);
        if (error !== null) return rejectSocket(request, socket, error);
        request.url = proxies.localUrl(request.url ?? "/");
        if (isSocketIoPath(request.url)) void socketIo.upgrade(request, socket, head);
        else routeUpgrade(request, socket, head);
      };
      devices.guard((request, response) => serve(handler, request, response), serveUpgrade);
      return server
        .on("request", arrive(handler))
        .on("upgrade", upgrade)
        .on("connect", rejectTunnel)
        .on("checkExpectation", arrive(rejectExpectation));
    },
    logger: false,
    // A limit would start a timer for each route.
    pluginTimeout: 0,
    // Routes raise this limit once the caller is authenticated.
    bodyLimit: LIMITS.unauthenticatedFrameBytes,
    routerOptions: { maxParamLength: 5000, constraints: { upgrade: UPGRADE_CONSTRAINT } },
    genReqId: (request) => requestIdOf(request),
    exposeHeadRoutes: true,
    schemaController: WITHOUT_SCHEMAS,
    frameworkErrors: reject,
    clientErrorHandler: (error, socket) => rejectUnreadable(error, socket, cors),
  });
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("application/json", { parseAs: "buffer" }, (request, body, done) => {
    // An empty body in chunks is recognized only here.
    if (body.length === 0 && states.get(request)?.takesBody === false) return done(null, undefined);
    parseJsonInSlices(body as Buffer).then((value) => (value instanceof GatewayError ? done(value) : done(null, value)), done);
  });
  app.setErrorHandler((error, request, reply) => reject(error as FastifyError, request, reply));
  // A handler for unknown routes would run only after Fastify has checked the body.
  app.addHook("onRequest", (request, reply, done) => done(routingError(app, request, reply)));
  for (const row of ROUTES.filter(({ authenticated }) => !authenticated)) addRoute(app, row, states, options);
  const routeUpgrade = addWebSocketRoutes(app, options.webSockets, options.logger);
  addConsole(app, options);
  addFavicon(app);
  addDocs(app, { logger: options.logger, proxies });
  app.register(async (withoutToken) => {
    // Another gateway may just have created or suspended the tenant, or changed a member's rights.
    withoutToken.addHook("preHandler", () => options.gateways.sync());
    withoutToken.register(async (hooks) => addHookRoutes(hooks, options.hooks));
    withoutToken.register(async (links) => addAnswerRoutes(links, options.answers, proxies));
  });
  const { identity } = options;
  if (identity !== null) {
    app.register(async (auth) => {
      const { addIdentityRoutes } = await import("./identity-routes.ts");
      addIdentityRoutes(auth, { proxies, identity });
    });
    app.register(async (directories) => {
      const { addScimRoutes } = await import("./scim-routes.ts");
      addScimRoutes(directories, options);
    });
  }
  app.register(async (api) => {
    await api.register(fastifyHelmet, {
      contentSecurityPolicy: { directives: { defaultSrc: ["'none'"], frameAncestors: ["'none'"] } },
      // Under a path prefix the host is shared, and its subdomains may still need plain HTTP.
      strictTransportSecurity: { includeSubDomains: false },
    });
    addMcpRules(api, origins);
    if (options.issuers !== null) addMcpDiscovery(api, options.issuers, proxies);
    for (const row of ROUTES.filter((one) => one.authenticated && !isUpload(one))) addRoute(api, row, states, options);
    await api.register(async (uploads) => {
      // The pipeline reads the body, after it has authorized the caller.
      uploads.removeAllContentTypeParsers();
      uploads.addContentTypeParser("*", (_request, _payload, done) => done(null));
      for (const row of ROUTES.filter(isUpload)) addRoute(uploads, row, states, options);
    });
    addAcp(api, { binding: options.acp, reject, metrics: options.metrics });
  });
  return app;
}

function addRoute(app: FastifyInstance, row: RouteRow, states: RequestStates, options: HttpServerOptions): void {
  const { pipeline, access, limits, proxies, devices, metrics } = options;
  app.route({
    // Fastify would add a second route for HEAD, which slows the start.
    method: row.method === "GET" ? ["GET", "HEAD"] : (row.method as "POST"),
    url: row.path,
    ...(row.authenticated ? { bodyLimit: LIMITS.frameBytes } : {}),
    onRequest: async (request, reply) => {
      const state = begin(row, request, new OpenResponse(reply.raw), options);
      states.set(request, state);
      // Many clients send a content type with every request. Without a body, it has no meaning.
      if (!state.takesBody && isWithoutBody(request.headers)) delete request.headers["content-type"];
      const caller = await pipeline.authenticate(row, credentialsOf(row, request), proxies.callerOf(request.raw));
      state.caller = devices.withDevice(request.raw, caller);
      if (state.caller === null || reply.raw.closed) return;
      // The limits are those of a tenant.
      const counting = row.forOperators ? null : limits.count(row.requestClass, state.caller.membership);
      const counted = counting instanceof Promise ? await counting : counting;
      if (reply.raw.closed) return;
      if (counted !== null) reply.headers(counted.headers);
      if (counted !== null && counted.rejection !== null) throw counted.rejection;
      // A request may take longer than its token is valid, as large uploads do.
      access.hold(state.response, { ...state.caller, expiresAt: null }, row.permission);
      reply.raw.once("close", () => access.release(state.response));
    },
    onResponse: async (request, reply) => {
      states.get(request)?.span?.end(reply.statusCode >= 500 ? String(reply.statusCode) : undefined);
      metrics.recordRequest({ operation: row.operation, status: reply.statusCode, durationMs: reply.elapsedTime });
    },
    handler: async (request, reply) => {
      const { caller, response, logger } = states.get(request) as RequestState;
      response.checkAccess();
      const { method, url, params, query, headers, body } = request;
      const baseUrl = proxies.publicUrl ?? proxies.prefixOf(request.raw);
      const address = proxies.callerOf(request.raw);
      const { closed } = response;
      const end = () => response.end();
      const gatewayUrl = devices.deviceOf(request.raw)?.origin ?? proxies.urlFor(request.raw) ?? baseUrl;
      const target = { method, url, params, query, headers, body, form: request.raw, baseUrl, gatewayUrl };
      const input = { ...target, closed, end, hasClientLeft: async () => response.hasClientLeft, address, requestId: request.id };
      const { reply: answer, replied } = await pipeline.handle(row, input, caller?.membership ?? null, logger);
      try {
        // A stream of events would never end. A download ends by itself.
        const isEndless = answer.headers["content-type"]?.startsWith(SSE_TYPE) ?? false;
        if (isEndless && caller !== null && !reply.raw.closed) access.hold(response, caller, row.permission);
        reply.code(answer.status).headers({ ...answer.headers, "x-request-id": request.id });
        const { location } = answer.headers;
        if (location !== undefined) reply.header("location", `${proxies.prefixOf(request.raw)}${location}`);
        if (answer.status === 304) return reply.send();
        if (answer.stream === undefined) {
          const paused = pauseIfLarge(answer.body);
          return reply.send(paused === undefined ? answer.body : await paused.then(() => Buffer.from(answer.body)));
        }
        // Do not read a stream only to discard it.
        return reply.send(method === "HEAD" ? Readable.from([]) : Readable.from(answer.stream, { objectMode: false }));
      } finally {
        // Run the after-reply callbacks now; do not wait for the client to read the response.
        replied();
      }
    },
  });
}

/** Returns the headers that authenticate a request. @throws GatewayError AUTH_FAILED for another kind of token in the URL, where logs keep it */
function credentialsOf({ parameters }: RouteRow, { headers, query }: FastifyRequest): IncomingHttpHeaders {
  const { roomToken } = query as { roomToken?: unknown };
  if (typeof roomToken !== "string" || !parameters.some(({ name }) => name === "roomToken")) return headers;
  if (!roomToken.startsWith(ROOM_TOKEN) || /\s/.test(roomToken))
    throw new GatewayError("AUTH_FAILED", "roomToken takes only a room token.");
  return { authorization: `Bearer ${roomToken}` };
}

function isUpload({ takesFiles, takesBytes }: RouteRow): boolean {
  return takesFiles || takesBytes;
}

function isWithoutBody(headers: IncomingHttpHeaders): boolean {
  return headers["transfer-encoding"] === undefined && Number(headers["content-length"] ?? 0) === 0;
}

/** Starts the trace and the log of a request. */
function begin(
  row: RouteRow,
  request: FastifyRequest,
  response: OpenResponse,
  { logger, tracing, proxies }: HttpServerOptions,
): RequestState {
  const state: RequestState = {
    takesBody: row.validators.body !== undefined || isUpload(row),
    caller: null,
    response,
    span: row.authenticated ? startSpan(row, request, tracing) : null,
    logger: () => {
      const membership = state.caller?.membership;
      const { sessionId } = request.params as { sessionId?: string };
      return logger.child({
        requestId: request.id,
        operation: row.operation,
        address: proxies.callerOf(request.raw),
        ...(membership === undefined ? {} : { tenantId: membership.tenantId, userId: membership.userId }),
        ...(sessionId === undefined ? {} : { sessionId: canonicalId(sessionId) }),
      });
    },
  };
  return state;
}

function startSpan({ method, path }: RouteRow, request: FastifyRequest, tracing: Tracing): Span {
  const attributes = { "http.request.method": method, "http.route": path, "diminuendo.request_id": request.id };
  return tracing.start(`${method} ${path}`, attributes, request.headers);
}
