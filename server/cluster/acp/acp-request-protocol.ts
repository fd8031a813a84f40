import type { IncomingHttpHeaders } from "node:http";
import type { RelayedCaller } from "../relay/relayed-caller.ts";

/*
 * A connection of the HTTP binding lives on the gateway that has answered its `initialize`, whose ID begins the ID of the connection. Other
 * gateways authenticate its requests and pass them on, in the format of `request-protocol.ts`. The body of a reply is the result as JSON.
 */

export const ACP_REQUEST_PATH = "/relay/acp/request";
const SEPARATOR = ".";

/** First line of a relayed request. The body of a `post` follows it. */
export interface AcpRequestHead {
  /** Method of the binding. */
  readonly action: "bodyLimit" | "post" | "get" | "delete";
  /** Only those that name the connection and the session. */
  readonly headers: IncomingHttpHeaders;
  /** Null if the request has no token. */
  readonly caller: { readonly membership: RelayedCaller; readonly expiresAt: number | null } | null;
}

/** Returns the prefix of the IDs of a gateway's connections. */
export function connectionPrefix(gatewayId: string): string {
  return `${gatewayId}${SEPARATOR}`;
}

/** Returns the ID of the gateway that has a connection; null if the ID of the connection names none. */
export function gatewayOf(connectionId: unknown): string | null {
  return typeof connectionId === "string" && connectionId.includes(SEPARATOR) ? (connectionId.split(SEPARATOR, 1)[0] ?? null) : null;
}
