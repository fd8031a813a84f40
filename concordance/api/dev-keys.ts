import type { IncomingHttpHeaders } from "node:http";
import { isIP } from "node:net";
import { DEV_KEYS } from "../config/options.ts";
import { ConcordanceError } from "../errors/concordance-error.ts";
import { bearer } from "./keys.ts";

/**
 * Rejects a development key that is sent to a foreign host name. These keys are public, so a web page could point the name of its site at
 * this machine and use them (DNS rebinding). Pages of other origins cannot send a key at all.
 *
 * @param names host names of the node, in lower case
 * @throws ConcordanceError UNAUTHORIZED
 */
export function checkDevKeyHost({ authorization, host = "localhost" }: IncomingHttpHeaders, names: readonly string[]): void {
  const name = hostNameOf(host);
  if (names.includes(name) || isIP(name) !== 0 || !DEV_KEYS.includes(bearer(authorization) ?? "")) return;
  throw new ConcordanceError(
    "UNAUTHORIZED",
    "The development keys are not valid for this host. Use localhost, or set CONCORDANCE_API_KEY and CONCORDANCE_AGENT_API_KEY.",
  );
}

/** Returns the host of `host:port` in lower case, without brackets. */
export function hostNameOf(address: string): string {
  return address
    .replace(/:\d*$/, "")
    .replace(/^\[(.+)\]$/, "$1")
    .toLowerCase();
}
