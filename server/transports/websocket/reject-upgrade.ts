import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { SUPPORTED_VERSIONS } from "../../../generated/gateway/versions.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { endWithProblem } from "../http/end-with-problem.ts";
import { toProblem } from "../http/problem.ts";
import { requestIdOf } from "../http/request-id.ts";

/** Responds to an upgrade with an HTTP error and closes the connection. */
export function rejectUpgrade(request: IncomingMessage, socket: Socket, rejection: GatewayError, requestId = requestIdOf(request)): void {
  const problem = toProblem(rejection, requestId);
  const isOfOtherVersion = rejection.code === "PROTOCOL_VERSION_MISMATCH";
  endWithProblem(socket, isOfOtherVersion ? { ...problem, supportedVersions: SUPPORTED_VERSIONS } : problem);
}

/**
 * Responds to an upgrade whose headers violate RFC 6455.
 *
 * @param reason the invalid header
 */
export function rejectHandshake(request: IncomingMessage, socket: Socket, reason: string): void {
  socket.on("error", () => socket.destroy());
  const problem = toProblem(new GatewayError("INVALID_MESSAGE", `The WebSocket handshake is invalid: ${reason}.`), requestIdOf(request));
  // Section 4.4: name the supported version if the requested one is not supported.
  endWithProblem(socket, problem, { "sec-websocket-version": "13" });
}
