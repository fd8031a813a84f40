import { isIP } from "node:net";
import { AddressRanges, isAddressRange } from "./address-ranges.ts";
import { canonicalHost, type Endpoint, splitPort } from "./endpoint.ts";
import { isLoopbackHost } from "./public-address.ts";
import { proxyVariable, type Variables } from "./variables.ts";

type Scheme = "http" | "https";

/** A failure of the operator's proxy. The message names neither its address nor its credentials. */
export class OperatorProxyError extends Error {
  override readonly name = "OperatorProxyError";
}

/**
 * Returns the operator's proxy for a destination; null if the connection is direct. Pure.
 *
 * @param sources see `proxyVariable`
 * @throws OperatorProxyError if the variable is invalid, because a direct connection would bypass the proxy
 */
export function operatorProxyFor(sources: readonly Variables[], scheme: Scheme, endpoint: Endpoint): URL | null {
  const text = proxyText(sources, scheme);
  if (!text || isLoopbackHost(endpoint.host)) return null;
  if (exceptionsOf(sources).some((entry) => parseException(entry)?.(endpoint))) return null;
  const url = parseProxy(text);
  if (url === null) throw new OperatorProxyError(`The operator's ${proxyVariableName(scheme)} is not an http or https URL.`);
  return url;
}

/** Returns what is wrong with the proxy variables. The texts quote no value, because it may have a password. Pure. */
export function proxyProblems(variables: Variables): string[] {
  const sources = [variables];
  const schemes = (["http", "https"] as const).filter((scheme) => proxyText(sources, scheme));
  const invalid = schemes
    .filter((scheme) => parseProxy(proxyText(sources, scheme)) === null)
    .map((scheme) => (proxyVariable(sources, proxyVariableName(scheme)) ? proxyVariableName(scheme) : "ALL_PROXY"));
  const spelled = (name: string) => (variables[name.toLowerCase()] ? name.toLowerCase() : name);
  const form = "must be an http or https URL without a path, like http://proxy.example:3128. Percent-encode the user and the password.";
  const problems = [...new Set(invalid)].map((name) => `${spelled(name)}: ${form}`);
  const wrong = exceptionsOf(sources).findIndex((entry) => parseException(entry) === null);
  if (wrong >= 0 && schemes.length > 0)
    problems.push(`${spelled("NO_PROXY")}: entry ${wrong + 1} must be a domain, an address or a range, like 10.0.0.0/8.`);
  return problems;
}

function proxyVariableName(scheme: Scheme): string {
  return `${scheme.toUpperCase()}_PROXY`;
}

function proxyText(sources: readonly Variables[], scheme: Scheme): string {
  // ALL_PROXY often names a SOCKS proxy for other programs.
  return proxyVariable(sources, proxyVariableName(scheme)) ?? /^https?:.*/.exec(proxyVariable(sources, "ALL_PROXY") ?? "")?.[0] ?? "";
}

function parseProxy(text: string): URL | null {
  const url = URL.parse(text.includes("://") ? text : `http://${text}`);
  if (url === null || !/^https?:$/.test(url.protocol) || canonicalHost(url.hostname) === null || url.port === "0") return null;
  // A password with an unencoded `/`, `?` or `#` ends up here, and the user is taken for the host.
  return url.pathname + url.search + url.hash === "/" ? url : null;
}

function exceptionsOf(sources: readonly Variables[]): string[] {
  return (proxyVariable(sources, "NO_PROXY") ?? "").split(/[\s,;]+/).filter((entry) => entry !== "");
}

/** Returns the test for an entry of `NO_PROXY`, which can have a port; null if it is invalid. */
function parseException(entry: string): ((endpoint: Endpoint) => boolean) | null {
  const parts = splitPort(entry.replace(/^https?:\/\/([^/]+)\/?$/, "$1").replace(/^\[(.+)\](?=\/)/, "$1"));
  const matches = parts && hostTest(parts.host);
  return matches && (({ host, port }) => (parts.port ?? port) === port && matches(host));
}

/** @param text a domain with its subdomains, an address, a range, a pattern with `*`, or `<local>` for names without a dot */
function hostTest(text: string): ((host: string) => boolean) | null {
  if (text === "*") return () => true;
  if (text === "<local>") return (host) => !/[.:]/.test(host);
  if (isAddressRange(text)) return (host) => isIP(host) !== 0 && new AddressRanges([text]).includes(host);
  const domain = canonicalHost(text.replace(/^\*?\./, ""));
  if (domain !== null) return (host) => host === domain || host.endsWith(`.${domain}`);
  if (!/^[\w.*-]+$/.test(text) || !text.includes("*")) return null;
  const pattern = new RegExp(`^${text.replaceAll(".", "\\.").replaceAll("*", ".*")}$`, "i");
  // `10.*` means addresses, and not a name like `10.example.com`.
  return (host) => pattern.test(host) && (isIP(host) === 4 || !/^[\d.*]+$/.test(text));
}
