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
  const values = parseArguments(args, ACP_OPTIONS);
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
