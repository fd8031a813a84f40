import { isIP } from "node:net";

/** A `Host` header: a name, an IPv4 address or an IPv6 address in brackets, and optionally a port. */
const HOST = /^(?:([\w.-]+)|\[([\da-f:.]+)\])(?::\d*)?$/i;

/**
 * Whether a `Host` header names `localhost`, an IP address or one of some names, with any port. Any other name may belong to a site that
 * has pointed it at this machine (DNS rebinding). Pure.
 *
 * @param names in lower case
 */
export function isKnownHost(host: string, names: readonly string[] = []): boolean {
  const [, plain, bracketed = ""] = HOST.exec(host) ?? [];
  if (plain === undefined) return isIP(bracketed) === 6;
  const name = plain.toLowerCase();
  return name === "localhost" || isIP(name) === 4 || names.includes(name);
}
