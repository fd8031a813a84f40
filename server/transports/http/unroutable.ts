import { randomUUID } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { ProblemDetails } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { originOfUnread } from "./connection-origins.ts";
import type { CorsPolicy } from "./cors.ts";
import { requestIdOf } from "./headers.ts";
import { maxHeaderSize } from "./node-http.ts";
import { endWithProblem, problemHeaders, toProblem } from "./problem.ts";
import { unknownPathError } from "./send-problem.ts";

/** Responds to a request that could not be parsed, unless a response is already being sent. */
export function rejectUnreadable(error: { code?: string; rawPacket?: unknown }, socket: Socket, cors: CorsPolicy): void {
  // A response was sent already.
  if (socket.writableEnded) return;
  if (error.code === "ECONNRESET" || !socket.writable || isBeingAnswered(socket)) socket.destroy();
  else endWithProblem(socket, unreadableProblem(error.code), cors.headersFor(originOfUnread(socket, error.rawPacket)));
}

/** Rejects a request before it is routed. */
export function rejectRequest(request: IncomingMessage, response: ServerResponse, error: GatewayError): void {
  const problem = toProblem(error, requestIdOf(request));
  response.writeHead(problem.status, { ...problemHeaders(problem), vary: "Origin" }).end(JSON.stringify(problem));
}

/** Rejects a request whose connection the HTTP server has handed over, such as an upgrade. */
export function rejectSocket(request: IncomingMessage, socket: Duplex, error: GatewayError): void {
  // The server no longer handles errors of the connection.
  socket.on("error", () => socket.destroy());
  endWithProblem(socket, toProblem(error, requestIdOf(request)));
}

/** Rejects `CONNECT` requests: the gateway is not a proxy. */
export function rejectTunnel(request: IncomingMessage, socket: Duplex): void {
  rejectSocket(request, socket, unknownPathError());
}

/** Rejects an unsupported `Expect` header (RFC 9110 section 10.1.1). */
export function rejectExpectation(request: IncomingMessage, response: ServerResponse): void {
  const rejection = new GatewayError("INVALID_MESSAGE", "The expectation in the Expect header is not supported.");
  const problem = toProblem(rejection, requestIdOf(request), 417);
  const body = JSON.stringify(problem);
  // The client may or may not send the body, so the connection cannot be reused.
  response
    .writeHead(problem.status, { ...problemHeaders(problem), "content-length": Buffer.byteLength(body), connection: "close" })
    .end(body);
}

/** Whether a response is being sent on the socket. Node.js stores it in this internal field. */
function isBeingAnswered(socket: Socket & { _httpMessage?: ServerResponse | null }): boolean {
  return socket._httpMessage?.headersSent ?? false;
}

function unreadableProblem(code: string | undefined): ProblemDetails {
  switch (code) {
    case "HPE_HEADER_OVERFLOW":
      return problem(new GatewayError("MESSAGE_TOO_LARGE", `Headers exceed the maximum size of ${maxHeaderSize} bytes.`), 431);
    case "HPE_CHUNK_EXTENSIONS_OVERFLOW":
      return problem(new GatewayError("MESSAGE_TOO_LARGE", "Chunk extensions are too large."), 413);
    case "ERR_HTTP_REQUEST_TIMEOUT":
      return problem(new GatewayError("INVALID_MESSAGE", "The request was not received in time."), 408);
    default:
      return problem(new GatewayError("INVALID_MESSAGE", "The request is not valid HTTP."), 400);
  }
}

/** Returns problem details with a new request id, as the request's own is unknown. */
function problem(rejection: GatewayError, status: number): ProblemDetails {
  return toProblem(rejection, randomUUID(), status);
}
