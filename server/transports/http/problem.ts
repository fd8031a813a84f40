import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ProblemDetails } from "../../../generated/gateway/types.ts";
import type { GatewayError } from "../../core/request/gateway-error.ts";
import { statusOf } from "../../core/request/report-error.ts";
import { STATUS_CODES } from "./node-http.ts";

/**
 * Converts an error to problem details (RFC 9457).
 *
 * @param status HTTP status; that of the error code by default
 */
export function toProblem({ code, message, data }: GatewayError, requestId: string, status = statusOf(code)): ProblemDetails {
  return {
    type: "about:blank",
    title: STATUS_CODES[status] ?? "Error",
    status,
    code,
    detail: message,
    instance: requestId,
    ...(data.details === undefined ? {} : { details: data.details }),
    ...(data.retryAfterMs === undefined ? {} : { retryAfterMs: data.retryAfterMs }),
    ...(data.turn === undefined ? {} : { turn: data.turn }),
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
