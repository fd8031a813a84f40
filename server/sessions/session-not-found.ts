import { GatewayError } from "../request/gateway-error.ts";

/** The error for a session that does not exist or belongs to another tenant. Both look the same to the client. */
export function sessionNotFound(sessionId: string): GatewayError {
  return new GatewayError("SESSION_NOT_FOUND", "Session not found.", { sessionId });
}
