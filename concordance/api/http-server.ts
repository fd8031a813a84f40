import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { Operations } from "../../generated/concordance/operations.ts";
import type { RouteRow } from "../../generated/concordance/routes.ts";
import type { ByteStream, OperationResult } from "../../generated/runtime/operation-types.ts";
import { type ConcordanceError, notJoined } from "../errors.ts";
import type { Logger } from "../observability/logger.ts";
import { jsonHeaders, sendError, toKnownError } from "./http-errors.ts";
import { type HttpCall, localTarget, RequestCall, splitTarget } from "./http-request.ts";
import { checkAccess, checkDevKeyHost, type Keys, unauthorized } from "./keys.ts";
import { hasJsonBody, parseBody, readInput, receiveBody } from "./request-input.ts";
import { findRoute, type Match } from "./router.ts";

export interface HttpServerOptions {
  readonly keys: Keys;
  /** Host names for which the development keys are valid, besides IP addresses. All by default. */
  readonly devKeyHosts?: readonly string[];
  readonly operations: Operations<HttpCall>;
  /** Returns the reason why the node rejects an operation, or null. Health, readiness and metrics are always served. */
  readonly unavailableError: (operation: string) => ConcordanceError | null;
  readonly logger: Logger;
  readonly onAnswered: (operation: string, status: number, ms: number) => void;
}

/** Serves the REST API of a node: the endpoints of the spec. */
export function createRequestListener(options: HttpServerOptions): RequestListener {
  const { operations, logger, onAnswered } = options;
  return async (request, response) => {
    const began = performance.now();
    const [path, query] = splitTarget(localTarget(request.url));
    let match: Match | undefined;
    try {
      match = findRoute(request.method ?? "GET", path);
      const { row, parameters } = match;
      // Check the key first, so that only clients with a key can send a body.
      authorize(row, request, options);
      const needsBody = row.validators.body !== undefined;
      const body = hasJsonBody(request, needsBody) ? parseBody(await receiveBody(request), needsBody) : undefined;
      const input = readInput(row, { path: parameters, query, headers: request.headers, body });
      await send(row, await row.handle(operations, input, new RequestCall(request, response)), response);
    } catch (error) {
      // Nobody receives the response.
      if (request.socket.destroyed) return;
      await sendError(toKnownError(error, logger, path), request, response);
    }
    if (match !== undefined) onAnswered(match.row.operation, response.statusCode, performance.now() - began);
  };
}

/** Serves a node that waits for the node of `--join`: it is alive, but not ready. */
export const answerBeforeJoining: RequestListener = (request, response) => {
  try {
    const [path] = splitTarget(localTarget(request.url));
    const { row } = findRoute(request.method ?? "GET", path);
    const ok = row.operation === "Operations.health";
    if (!ok && row.operation !== "Operations.ready") throw notJoined();
    void send(row, { status: ok ? 200 : 503, body: { ok } }, response);
  } catch (error) {
    void sendError(error as ConcordanceError, request, response);
  }
};

/** @throws ConcordanceError UNAUTHORIZED, READ_ONLY, or the reason why the node rejects requests */
function authorize({ access, operation }: RouteRow, { headers }: IncomingMessage, options: HttpServerOptions): void {
  if (access === "none") return;
  const { keys, devKeyHosts, unavailableError } = options;
  const grant = keys.grantOf(headers.authorization);
  if (grant === null) throw unauthorized();
  if (devKeyHosts !== undefined) checkDevKeyHost(headers, devKeyHosts);
  checkAccess(grant, access);
  const problem = operation === "Operations.metrics" ? null : unavailableError(operation);
  if (problem !== null) throw problem;
}

async function send(row: RouteRow, result: OperationResult, response: ServerResponse): Promise<void> {
  const { status, headers, contentType, body } = result;
  if (contentType !== undefined) {
    response.writeHead(status, { ...headers, "content-type": contentType });
    // The bytes of a HEAD request are read, too, so that the source is closed.
    await pipeline(Readable.from(body as ByteStream, { objectMode: false }), response);
  } else if (body === undefined) {
    response.writeHead(status, headers).end();
  } else {
    const text = row.serializers[status]?.(body as never) ?? JSON.stringify(body);
    response.writeHead(status, { ...headers, ...jsonHeaders(text) }).end(text);
  }
}
