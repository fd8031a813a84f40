import { GatewayError } from "../core/request/gateway-error.ts";

/** The error for a request that an archived session does not take. */
export function sessionArchived(sessionId?: string): GatewayError {
  return new GatewayError("SESSION_ARCHIVED", "The session is archived. Unarchive it first.", sessionId === undefined ? {} : { sessionId });
}
