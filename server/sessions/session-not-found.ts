import type { SessionRef } from "../core/request/call.ts";
import { GatewayError } from "../core/request/gateway-error.ts";

/** The error for a session that does not exist or belongs to another tenant. Both look the same to the client. */
export function sessionNotFound(sessionId: string): GatewayError {
  return new GatewayError("SESSION_NOT_FOUND", "Session not found.", { sessionId });
}

/** Returns the error of a request. An unexpected one becomes `SESSION_NOT_FOUND` if another request has deleted the session under it. */
export async function unlessDeleted(error: unknown, session: SessionRef | null): Promise<unknown> {
  if (error instanceof GatewayError || !session?.deletion) return error;
  // The request that deletes it reports a failure of that.
  return session.deletion.then(
    () => sessionNotFound(session.record.id),
    () => error,
  );
}
