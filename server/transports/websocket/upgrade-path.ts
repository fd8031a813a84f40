import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { SOCKETS } from "../../../generated/gateway/sockets.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { refuseUpgrade } from "./refuse-upgrade.ts";

/** Returns the path of an upgrade request. */
export function pathOf({ url = "" }: IncomingMessage): string {
  return url.split("?")[0] ?? "";
}

/** Responds to an upgrade at a path without a WebSocket endpoint. */
export function refuseUnknownPath(request: IncomingMessage, socket: Socket): void {
  socket.on("error", () => socket.destroy());
  const paths = Object.values(SOCKETS).join(" or ");
  refuseUpgrade(request, socket, new GatewayError("NOT_FOUND", `There is no WebSocket endpoint at this path. Connect to ${paths}.`));
}
