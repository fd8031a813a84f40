import { isIP } from "node:net";
import { canonicalAddress } from "./address-ranges.ts";

const MAX_PORT = 65_535;
const MAX_NAME_LENGTH = 253;
const NAME = /^[\w-]{1,63}(\.[\w-]{1,63})*$/;
const DEFAULT_PORTS: Readonly<Record<string, number>> = { "http:": 80, "https:": 443, "ws:": 80, "wss:": 443 };

/** Destination of a TCP connection. */
export interface Endpoint {
  /** A name or an address, as `canonicalHost` returns it. */
  readonly host: string;
  readonly port: number;
}

/**
 * Returns a name in lower case, as ASCII and without a final dot, or an address without brackets. Spellings such as `0x7f.1` become the address
 * that a resolver would make of them.
 *
 * @returns null if the text is neither
 */
export function canonicalHost(text: string): string | null {
  const bare = text.replace(/^\[([^:]*:.*)\]$/, "$1");
  if (isIP(bare) !== 0) return canonicalAddress(bare);
  if (/[\s/\\?#@:%]/.test(text)) return null;
  const host = URL.parse(`http://${text.replace(/\.$/, "")}`)?.hostname ?? "";
  return host.length <= MAX_NAME_LENGTH && NAME.test(host) ? host : null;
}

/** Splits `host:port`, `[address]:port` or a host alone. Returns null if the port is invalid. */
export function splitPort(text: string): { readonly host: string; readonly port: number | null } | null {
  const [, inBrackets, plain, digits] = /^(?:\[([^\]:]*:[^\]]*)\]|([^:]*))(?::(.*))?$/.exec(text) ?? [];
  // More than one colon outside of brackets is an IPv6 address.
  if (plain !== undefined && digits?.includes(":")) return { host: text, port: null };
  const host = inBrackets ?? plain;
  if (host === undefined) return null;
  if (digits === undefined) return { host, port: null };
  const port = Number(digits);
  return /^\d+$/.test(digits) && port >= 1 && port <= MAX_PORT ? { host, port } : null;
}

/** Parses `host:port`. Returns null if a part is invalid or missing. */
export function parseEndpoint(text: string): Endpoint | null {
  const { host: given = "", port = null } = splitPort(text) ?? {};
  const host = canonicalHost(given);
  return host === null || port === null ? null : { host, port };
}

/** Returns null if the URL has no valid host, or neither a port nor a scheme of the web. */
export function endpointOf(url: URL): Endpoint | null {
  return parseEndpoint(`${url.hostname}:${url.port || DEFAULT_PORTS[url.protocol]}`);
}

/** Returns `host:port`, with an IPv6 address in brackets. */
export function formatEndpoint({ host, port }: Endpoint): string {
  return `${isIP(host) === 6 ? `[${host}]` : host}:${port}`;
}
