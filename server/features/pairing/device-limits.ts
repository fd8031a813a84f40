import type { RouteRow } from "../../../generated/gateway/routes.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";

/** Operations whose writes give out access or data that would outlast the revocation of a device. */
const LASTING =
  /^(?:(?:ApiKeys|RoomTokens|Invitations|Tenants|Directories|SignInProviders|Integrations|Webhooks)\.|PairedDevices\.createLink$)/;

/** Rejects the operations that a paired device cannot use. @throws GatewayError FORBIDDEN */
export function checkDeviceLimits({ operation, method }: RouteRow): void {
  if (operation === "SessionPreviews.create") {
    throw new GatewayError("FORBIDDEN", "Previews are unavailable on a paired device. They open only on the gateway's machine.");
  }
  if (method !== "GET" && method !== "DELETE" && LASTING.test(operation)) throw lastingAccessError();
}

export function lastingAccessError(): GatewayError {
  return new GatewayError("FORBIDDEN", "A paired device cannot give out access. Do this on the gateway's machine.");
}
