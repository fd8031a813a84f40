import type { IncomingHttpHeaders } from "node:http";
import { SUBPROTOCOL_PREFIX, SUPPORTED_VERSIONS } from "../../../generated/gateway/versions.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";

/** Result of negotiating the subprotocols that a client offered. */
export interface Negotiated {
  /** Protocol version to use; null if versions were offered and none is supported. */
  version: number | null;
  /** Subprotocol to echo; null if the client offered none with a version. */
  subprotocol: string | null;
  /** Bearer token that was sent as a subprotocol, as browsers cannot set headers. */
  token: string | null;
}

const BEARER_PREFIX = "bearer.";

/** Chooses the highest version that both sides support; version 1 if none was offered. Pure. */
export function negotiate(offered: Iterable<string>): Negotiated {
  let token: string | null = null;
  let asked = false;
  let version = 0;
  for (const name of offered) {
    if (name.startsWith(BEARER_PREFIX)) {
      token = name.slice(BEARER_PREFIX.length);
      continue;
    }
    asked = true;
    const number = versionOf(name);
    if (number !== null && SUPPORTED_VERSIONS.includes(number)) version = Math.max(version, number);
  }
  if (!asked) return { version: SUPPORTED_VERSIONS[0] ?? null, subprotocol: null, token };
  return version === 0 ? { version: null, subprotocol: null, token } : { version, subprotocol: `${SUBPROTOCOL_PREFIX}${version}`, token };
}

/** Returns the subprotocols of a `Sec-WebSocket-Protocol` header. */
export function offeredSubprotocols(header: string | undefined): string[] {
  return (header ?? "")
    .split(",")
    .map((name) => name.trim())
    .filter((name) => name !== "");
}

/**
 * Checks that a browser would accept the response to its upgrade. A browser that offers subprotocols closes the connection unless
 * the response repeats one of them, and the gateway never repeats a token.
 *
 * @throws GatewayError INVALID_MESSAGE
 */
export function mustNameSubprotocol(headers: IncomingHttpHeaders, { subprotocol }: Negotiated): void {
  const isOffered = offeredSubprotocols(headers["sec-websocket-protocol"]).length > 0;
  if (headers.origin === undefined || subprotocol !== null || !isOffered) return;
  const name = `${SUBPROTOCOL_PREFIX}${SUPPORTED_VERSIONS.at(-1)}`;
  throw new GatewayError(
    "INVALID_MESSAGE",
    `Offer the subprotocol ${name} beside the token: browsers require a response that repeats one, and the token is never repeated.`,
    {
      details: [{ path: "/headers/sec-websocket-protocol", message: `must name ${name} beside the token` }],
    },
  );
}

function versionOf(name: string): number | null {
  if (!name.startsWith(SUBPROTOCOL_PREFIX)) return null;
  const digits = name.slice(SUBPROTOCOL_PREFIX.length);
  return /^[1-9]\d{0,8}$/.test(digits) ? Number(digits) : null;
}
