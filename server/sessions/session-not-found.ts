import { GatewayError } from "../request/gateway-error.ts";

/** The error for a session that does not exist or belongs to another tenant. Both look the same to the client. */
export function sessionNotFound(sessionId: string): GatewayError {
  return new GatewayError("SESSION_NOT_FOUND", "Session not found.", { sessionId });
}

/** Returns the error of a request. An unexpected one becomes `SESSION_NOT_FOUND` if another request has deleted the session under it. */
export async function unlessDeleted(error: unknown, session: DeletableSession | null): Promise<unknown> {
  if (error instanceof GatewayError || session === null || session.deletion === null) return error;
  // The request that deletes it reports a failure of that.
  return session.deletion.then(
    () => sessionNotFound(session.record.id),
    () => error,
  );
}

interface DeletableSession {
  readonly record: { readonly id: string };
  readonly deletion: Promise<void> | null;
}
