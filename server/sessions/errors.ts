import type { SessionRef } from "../core/request/call.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import { workerWith } from "../core/request/on-worker.ts";
import { maySee, type SessionAccess } from "../core/request/session-access.ts";
import type { ClosingReason } from "./state/session-state.ts";

/** The error for a session that does not exist, belongs to another tenant or is hidden from the caller. All look the same to the client. */
export function sessionNotFound(sessionId: string): GatewayError {
  return new GatewayError("SESSION_NOT_FOUND", "Session not found.", { sessionId });
}

/** Returns a session if a user can see it. @throws GatewayError SESSION_NOT_FOUND */
export function visibleTo<Found extends { readonly record: SessionAccess & { readonly id: string } }>(
  userId: string,
  session: Found,
): Found {
  if (!maySee(userId, session.record)) throw sessionNotFound(session.record.id);
  return session;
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

/** Returns the error for an automation or a room that would publish the work of a private session. */
export function sessionMadePrivate(): GatewayError {
  return new GatewayError("INVALID_STATE", "The session has become private, so its result is not published.");
}

/** The error for a request that an archived session does not take. */
export function sessionArchived(sessionId?: string): GatewayError {
  return new GatewayError("SESSION_ARCHIVED", "The session is archived. Unarchive it first.", sessionId === undefined ? {} : { sessionId });
}

/** Returns the error for a request that needs the agent of a session that is closing. Clients repeat it after `SHUTTING_DOWN`. */
export function closingError(reason: ClosingReason): GatewayError {
  return reason === "shutdown"
    ? new GatewayError("SHUTTING_DOWN", "The gateway is shutting down. Send the request again later.")
    : new GatewayError("INVALID_STATE", "The session is closing.");
}

/** Returns the error for a change that meets a turn. */
export function turnInProgress(): GatewayError {
  return new GatewayError("TURN_IN_PROGRESS", "A turn is running or queued. Wait for its end, or stop it.");
}

/** Returns the error for a request that meets a change between two turns. `retryAfterMs` distinguishes it from a turn. */
export function sessionChanging(code: "TURN_IN_PROGRESS" | "INVALID_STATE"): GatewayError {
  return new GatewayError(code, "A commit or another change of the session is running. Try again when it has ended.", {
    retryAfterMs: 2000,
  });
}

/** Returns the error for a request that has to wait until the session's agent has left its terminal. */
export function sessionInTerminal(code: "TURN_IN_PROGRESS" | "INVALID_STATE" | "NO_ACTIVE_TURN"): GatewayError {
  return new GatewayError(code, "The session's agent is open in a terminal. Exit it there, or close it in the console's tab Terminal.");
}

/** Checks that a session has a worker. @param heldFor see `Placement.heldFor` @throws GatewayError OWNER_UNAVAILABLE */
export function assertPlaced(heldFor: readonly string[] | undefined): void {
  if (heldFor === undefined) return;
  throw new GatewayError("OWNER_UNAVAILABLE", `The session waits for a ${workerWith(heldFor)}. Retry when one has started.`);
}

/** Whether work lacks a worker or the bucket. Pure. */
export function lacksFiles(error: unknown): boolean {
  return error instanceof GatewayError && (error.code === "OWNER_UNAVAILABLE" || error.code === "OBJECTS_UNAVAILABLE");
}
