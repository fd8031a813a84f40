import type { RequestListener, ServerResponse } from "node:http";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { RouteRow } from "../../generated/concordance/routes.ts";
import type { ByteStream, OperationResult } from "../../generated/runtime/operation-types.ts";
import { type ConcordanceError, notJoined } from "../errors.ts";
import { jsonHeaders, sendError, toKnownError } from "./http-errors.ts";
import { RequestCall } from "./http-request.ts";
import { receiveBody } from "./request-input.ts";
import { execute, findEndpoint, type HttpServerOptions, needsBody, type RequestedEndpoint, serializeResult } from "./request-steps.ts";

/** Serves the REST API of a node: the endpoints of the spec. */
export function createRequestListener(options: HttpServerOptions): RequestListener {
  const { logger, onAnswered } = options;
  return async (request, response) => {
    const began = performance.now();
    let endpoint: RequestedEndpoint | undefined;
    try {
      endpoint = findEndpoint(request);
      const body = needsBody(endpoint, request, options) ? await receiveBody(request) : null;
      await send(endpoint.row, await execute(endpoint, request, body, new RequestCall(request, response), options), response);
    } catch (error) {
      // Nobody receives the response.
      if (request.socket.destroyed) return;
      await sendError(toKnownError(error, logger, endpoint?.path ?? ""), request, response);
    }
    if (endpoint !== undefined) onAnswered(endpoint.row.operation, response.statusCode, performance.now() - began);
  };
}

/** Serves a node that waits for the node of `--join`: it is alive, but not ready. */
export const answerBeforeJoining: RequestListener = (request, response) => {
  try {
    const { row } = findEndpoint(request);
    const ok = row.operation === "Operations.health";
    if (!ok && row.operation !== "Operations.ready") throw notJoined();
    void send(row, { status: ok ? 200 : 503, body: { ok } }, response);
  } catch (error) {
    void sendError(error as ConcordanceError, request, response);
  }
};

async function send(row: RouteRow, result: OperationResult, response: ServerResponse): Promise<void> {
  const { status, headers, contentType, body } = result;
  if (contentType !== undefined) {
    response.writeHead(status, { ...headers, "content-type": contentType });
    // The bytes of a HEAD request are read, too, so that the source is closed.
    await pipeline(Readable.from(body as ByteStream, { objectMode: false }), response);
    return;
  }
  const text = serializeResult(row, result);
  if (text === undefined) response.writeHead(status, headers).end();
  else response.writeHead(status, { ...headers, ...jsonHeaders(text) }).end(text);
}
