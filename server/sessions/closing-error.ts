import { GatewayError } from "../core/request/gateway-error.ts";
import type { ClosingReason } from "./state/session-state.ts";

/** Returns the error for a request that needs the agent of a session that is closing. Clients repeat it after `SHUTTING_DOWN`. */
export function closingError(reason: ClosingReason): GatewayError {
  return reason === "shutdown"
    ? new GatewayError("SHUTTING_DOWN", "The gateway is shutting down. Send the request again later.")
    : new GatewayError("INVALID_STATE", "The session is closing.");
}
