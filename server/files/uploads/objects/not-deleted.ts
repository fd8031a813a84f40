import { GatewayError } from "../../../core/request/gateway-error.ts";

/** Returns the error for objects that are still listed after the store has confirmed their deletion. */
export function notDeleted(): GatewayError {
  return new GatewayError("OBJECTS_UNAVAILABLE", "The store of files still lists deleted objects. Run diminuendo doctor.");
}
