import type { IncomingMessage, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { LIMITS } from "../../generated/concordance/limits.ts";
import { serializeErrorBody } from "../../generated/concordance/serializers.ts";
import { ConcordanceError } from "../errors.ts";
import type { Logger } from "../observability/logger.ts";
import { localTarget } from "./http-request.ts";

const JSON_TYPE = "application/json; charset=utf-8";

/** Status and message for errors of Node's HTTP parser, by code. */
const HTTP_PARSER_ERRORS: Readonly<Record<string, readonly [status: number, message: string]>> = {
  ERR_HTTP_REQUEST_TIMEOUT: [408, "The request did not arrive in time."],
  HPE_HEADER_OVERFLOW: [431, "The headers of the request are too large."],
};

/** The path exists but not with this method. */
export class MethodNotFound extends ConcordanceError {
  /** Methods that the path supports. */
  readonly methods: readonly string[];

  constructor(methods: readonly string[]) {
    super("METHOD_NOT_FOUND", `This path supports only ${methods.join(", ")}.`);
    this.methods = methods;
  }
}

/** Returns the headers that describe a JSON body. */
export function jsonHeaders(body: string): Readonly<Record<string, string>> {
  return { "content-type": JSON_TYPE, "content-length": String(Buffer.byteLength(body)) };
}

/** Response to a request that failed. */
interface ErrorResponse {
  readonly status: number;
  /** Without those that describe the body. */
  readonly headers: Readonly<Record<string, string>>;
  /** JSON text. */
  readonly body: string;
}

/** A redirect to the leader has the scheme of `socket`, and `url` as its target. */
function errorResponse(error: ConcordanceError, socket: Duplex, url?: string): ErrorResponse {
  const { code, httpStatus: status, message } = error;
  const { leader } = error.data;
  const body = serializeErrorBody({ error: { code, message, ...error.data } });
  const headers: Record<string, string> = {};
  if (status === 401) headers["www-authenticate"] = "Bearer";
  if (error instanceof MethodNotFound)
    headers["allow"] = error.methods.flatMap((name) => (name === "GET" ? [name, "HEAD"] : name)).join(", ");
  if (status === 503) headers["retry-after"] = String(LIMITS.retryAfter);
  if (status === 307 && typeof leader === "string")
    headers["location"] = `${"encrypted" in socket ? "https" : "http"}://${leader}${localTarget(url)}`;
  return { status, headers, body };
}

/** Time for which the rest of an oversized request is read before the response, in ms. */
const OVERSIZED_REQUEST_MS = 5_000;

/** Sends an error response, which may redirect to the leader. Closes the connection if a part of the response was sent already. */
export async function sendError(error: ConcordanceError, request: IncomingMessage, response: ServerResponse): Promise<void> {
  if (response.headersSent) {
    response.destroy();
    return;
  }
  const { status, headers, body } = errorResponse(error, request.socket, request.url);
  // Most clients read the response only after sending the complete request. If the connection closes before, they never see the
  // error.
  if (status === 413) await requestReceived(request);
  const connection = status === 413 && !request.complete ? { connection: "close" } : {};
  response.writeHead(status, { ...headers, ...jsonHeaders(body), ...connection });
  response.end(body);
}

/** Resolves when the request has been received completely, or after a timeout. */
function requestReceived(request: IncomingMessage): Promise<void> {
  return new Promise((resolve) => {
    if (request.complete || request.destroyed) return resolve();
    const timer = setTimeout(resolve, OVERSIZED_REQUEST_MS);
    request.once("close", () => clearTimeout(timer));
    request.once("end", resolve).once("close", resolve).resume();
  });
}

/** Time in which a client can read the last response before the connection is closed, in ms. */
const LAST_RESPONSE_MS = 1_000;

/** Answers a request outside of the HTTP server with an error, and closes the connection. @param status default: that of the error */
export function endWithError(error: ConcordanceError, socket: Duplex, status?: number): void {
  const { status: ownStatus, headers, body } = errorResponse(error, socket);
  const lines = Object.entries({ ...headers, ...jsonHeaders(body), connection: "close" }).map(([name, value]) => `${name}: ${value}\r\n`);
  socket.end(`HTTP/1.1 ${status ?? ownStatus} ${error.code}\r\n${lines.join("")}\r\n${body}`);
  // The client may leave its side open. Closing at once could reset the connection before it has read the response.
  const timer = setTimeout(() => socket.destroy(), LAST_RESPONSE_MS).unref();
  socket.once("close", () => clearTimeout(timer));
}

/** Converts any error to one of the spec. Unexpected errors are logged and become INTERNAL. */
export function toKnownError(error: unknown, logger: Logger, where: string): ConcordanceError {
  if (error instanceof ConcordanceError) return error;
  logger.error({ error, where }, "unexpected error while handling a request");
  return new ConcordanceError("INTERNAL", "Internal error. See the log of the node.");
}

export function pathNotFound(path = ""): ConcordanceError {
  const advice = " Encode each / within a namespace or key as %2F, as in /api/v1/kv/tenant:acme%2Fsettings/theme.";
  return new ConcordanceError("NOT_FOUND", `The path does not exist.${path.includes("/kv/") ? advice : ""}`);
}

/** Answers a request that is not valid HTTP or did not arrive in time, and closes its connection. */
export function rejectInvalidHttp({ code = "" }: NodeJS.ErrnoException, socket: Duplex): void {
  const [status, message] = HTTP_PARSER_ERRORS[code] ?? [400, "The request is not valid HTTP."];
  if (code === "ECONNRESET" || !socket.writable) socket.destroy();
  else endWithError(new ConcordanceError("INVALID_REQUEST", message), socket, status);
}
