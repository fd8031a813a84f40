import { SOCKETS } from "../../../generated/gateway/sockets.ts";
import { gatewayOf, parseArguments } from "../arguments.ts";
import { ACP_OPTIONS } from "../commands/acp.ts";
import { UsageError } from "../errors.ts";

/** Options of the bridge. */
export interface BridgeSettings {
  url: string;
  token: string | null;
  /** File with the token. It is read each time the token is needed. */
  tokenFile: string | null;
  /** Agent of sessions for which the editor specifies none; null for the gateway's default. */
  agentType: string | null;
  isVerbose: boolean;
}

/**
 * Parses arguments and environment variables. Pure.
 *
 * @returns null if help was requested
 * @throws UsageError
 */
export function readBridgeSettings(args: readonly string[], env: Readonly<Record<string, string | undefined>>): BridgeSettings | null {
  const { values } = parseArguments(args, ACP_OPTIONS);
  if (values.help) return null;
  if (values.token !== undefined && values["token-file"] !== undefined) {
    throw new UsageError("Use either --token or --token-file, not both.");
  }
  const tokenFile = values["token-file"] ?? null;
  const { url, token } = gatewayOf(values, env);
  return {
    url,
    token: tokenFile === null ? token : null,
    tokenFile,
    agentType: values.agent ?? null,
    isVerbose: values.verbose ?? false,
  };
}

/** Address of a gateway's endpoint for the Agent Client Protocol. */
export interface AcpAddress {
  /** The URL of the WebSocket. */
  readonly url: string;
  /** The URL without user, password and query, safe for messages. */
  readonly name: string;
}

/**
 * Returns the address of a gateway's endpoint for the Agent Client Protocol. Pure.
 *
 * @throws TypeError if `address` is not a valid gateway URL
 */
export function acpAddress(address: string): AcpAddress {
  const url = URL.canParse(address) ? new URL(address) : null;
  if (url === null || !/^(https?|wss?):$/.test(url.protocol)) {
    throw new TypeError("Invalid gateway URL in --url. Use http, https, ws or wss.");
  }
  const base = url.pathname.replace(/\/+$/, "");
  const name = `${url.protocol}//${url.host}${base}`;
  url.protocol = url.protocol.replace("http", "ws");
  url.hash = "";
  if (!base.endsWith(SOCKETS.acp)) url.pathname = `${base}${SOCKETS.acp}`;
  return { url: url.href, name };
}
