import type { Duplex } from "node:stream";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ProblemDetails } from "../../../generated/gateway/types.ts";
import type { GatewayError } from "../../core/request/gateway-error.ts";
import { httpStatus } from "../../core/request/report-error.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { STATUS_CODES } from "./node-http.ts";

/** Time that a client has to read the error before its connection is destroyed, in ms. */
const LINGER_MS = 2000;

/**
 * Converts an error to problem details (RFC 9457).
 *
 * @param status HTTP status; that of the error code by default
 */
export function toProblem({ code, message, data }: GatewayError, requestId: string, status = httpStatus(code)): ProblemDetails {
  return {
    type: "about:blank",
    title: STATUS_CODES[status] ?? "Error",
    status,
    code,
    detail: message,
    instance: requestId,
    ...omitUndefined({ details: data.details, retryAfterMs: data.retryAfterMs, turn: data.turn }),
  };
}

/** Statuses of temporary errors. Their responses always have `Retry-After`. */
const TEMPORARY_STATUSES = [429, 503];

/** Returns the headers of a problem response. */
export function problemHeaders({ status, instance, ...facts }: ProblemDetails): Record<string, string> {
  const retryAfterMs = facts.retryAfterMs ?? (TEMPORARY_STATUSES.includes(status) ? LIMITS.reconnectAfterShutdown : undefined);
  return {
    "content-type": "application/problem+json",
    "x-request-id": instance,
    ...(retryAfterMs === undefined ? {} : { "retry-after": String(Math.ceil(retryAfterMs / 1000)) }),
    ...(status === 401 ? { "www-authenticate": "Bearer" } : {}),
  };
}

/**
 * Writes a problem to a raw socket and closes the connection. For requests that have no response object: those that could not be
 * parsed, and upgrades.
 *
 * @param problem may have its own members, as RFC 9457 section 3.2 allows
 * @param extra more headers
 */
export function endWithProblem<Problem extends ProblemDetails>(
  socket: Duplex,
  problem: Problem,
  extra: Readonly<Record<string, string>> = {},
): void {
  if (!socket.writable) return;
  const body = JSON.stringify(problem);
  const headers = { ...problemHeaders(problem), ...extra, "content-length": String(Buffer.byteLength(body)), connection: "close" };
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  socket.end(`HTTP/1.1 ${problem.status} ${problem.title}\r\n${lines.join("")}\r\n${body}`);
  // Discard further data: destroying a socket with unread data resets the connection, and the client would lose the response.
  socket.resume();
  const timer = setTimeout(() => socket.destroy(), LINGER_MS);
  socket.once("close", () => clearTimeout(timer));
}
