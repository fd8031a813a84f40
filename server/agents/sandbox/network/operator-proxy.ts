import { isIP } from "node:net";
import { AddressRanges, isAddressRange } from "../../../core/config/address-ranges.ts";
import { canonicalHost, type Endpoint, splitPort } from "../../../core/config/endpoint.ts";
import { isLoopbackHost } from "../../../core/security/public-address.ts";

export type Variables = Readonly<Record<string, string | undefined>>;

/** A failure of the operator's proxy. The message names neither its address nor its credentials. */
export class OperatorProxyError extends Error {
  override readonly name = "OperatorProxyError";
}

/**
 * Returns the operator's proxy for a destination; null if the connection is direct. Pure.
 *
 * @param sources sets of variables; the first that has a variable decides, in lower case before upper case
 * @throws OperatorProxyError if the variable is invalid, because a direct connection would bypass the proxy
 */
export function operatorProxyFor(sources: readonly Variables[], scheme: "http" | "https", endpoint: Endpoint): URL | null {
  const read = (name: string) => sources.map((source) => source[name.toLowerCase()] ?? source[name]).find((value) => value !== undefined);
  const name = `${scheme.toUpperCase()}_PROXY`;
  // ALL_PROXY often names a SOCKS proxy for other programs.
  const text = (read(name) ?? /^https?:.*/.exec(read("ALL_PROXY") ?? "")?.[0])?.trim();
  if (!text || isLoopbackHost(endpoint.host)) return null;
  if ((read("NO_PROXY") ?? "").split(/[\s,]+/).some((entry) => exempts(entry, endpoint))) return null;
  const url = URL.parse(text.includes("://") ? text : `http://${text}`);
  if (url === null || !/^https?:$/.test(url.protocol)) throw new OperatorProxyError(`The operator's ${name} is not an http or https URL.`);
  return url;
}

/** Whether an entry of `NO_PROXY` matches: `*`, a domain with its subdomains, an address or a range, each with an optional port. */
function exempts(entry: string, { host, port }: Endpoint): boolean {
  const parts = splitPort(entry);
  if (parts === null || (parts.port !== null && parts.port !== port)) return false;
  if (parts.host === "*") return true;
  if (isAddressRange(parts.host)) return isIP(host) !== 0 && new AddressRanges([parts.host]).includes(host);
  const domain = canonicalHost(parts.host.replace(/^\*?\./, ""));
  return domain !== null && (host === domain || host.endsWith(`.${domain}`));
}
