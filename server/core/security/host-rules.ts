import { isIP } from "node:net";
import { AddressRanges, isAddressRange } from "../config/address-ranges.ts";
import { canonicalHost, type Endpoint, splitPort } from "./endpoint.ts";
import { isLoopbackHost, isPrivateAddress, isPublicAddress } from "./public-address.ts";

/** Entries that say everything, so that no other can accompany them. */
const EXCLUSIVE = ["host", "none"];
const LOOPBACK = ["127.0.0.0/8", "::1"];

type Hosts =
  | { readonly kind: "public" }
  | { readonly kind: "name"; readonly name: string }
  | { readonly kind: "subdomains"; readonly suffix: string }
  | { readonly kind: "range"; readonly range: AddressRanges };

/** An entry of `SANDBOX_HOSTS`. Without a port, it applies to all ports. */
type Rule = Hosts & { readonly port: number | null };

/** Returns what is wrong with the entries of `SANDBOX_HOSTS`, as texts that follow the name of the setting. Empty if they are valid. */
export function hostRuleProblems(entries: readonly string[]): string[] {
  return entries.flatMap((entry) => {
    if (EXCLUSIVE.includes(entry)) return entries.length === 1 ? [] : [`must not combine "${entry}" with other entries`];
    if (parseRule(entry) !== null) return [];
    return [`has the invalid entry "${entry}": use public, a name, *.example.com, an address or a range, each with an optional :port`];
  });
}

/** Whether the entries of `SANDBOX_HOSTS` give sandboxes the machine's network instead of a proxy. */
export function sharesNetwork(entries: readonly string[]): boolean {
  return entries.length === 1 && entries[0] === "host";
}

/**
 * The destinations that the entries of `SANDBOX_HOSTS` permit. Invalid entries permit nothing.
 *
 * - `public` permits every name and address, and `*.example.com` the names below it, if they lead to a public address.
 * - An exact name may also lead to a private network, but not to a loopback or link-local address.
 * - An address or range permits its addresses, also as the destination of a name that another entry permits.
 */
export class HostRules {
  readonly #rules: readonly Rule[];

  constructor(entries: readonly string[]) {
    this.#rules = entries.flatMap((entry) => parseRule(entry) ?? []);
  }

  /** Whether a name may be looked up. A look-up alone carries data to the owner of the name. */
  permitsName({ host, port }: Endpoint): boolean {
    return this.#at(port).some((rule) => matchesName(rule, host));
  }

  /**
   * Whether a connection to one address of an endpoint is permitted. Check a name with `permitsName` first.
   *
   * @param address in canonical form
   * @param isOwn whether the address belongs to this machine, and therefore does not count as public
   */
  permitsAddress({ host, port }: Endpoint, address: string, isOwn = false): boolean {
    return this.#at(port).some((rule) => {
      if (rule.kind === "range") return rule.range.includes(address);
      if (rule.kind !== "public" && !matchesName(rule, host)) return false;
      if (rule.kind === "name") return isPublicAddress(address) || isPrivateAddress(address);
      return isPublicAddress(address) && !isOwn;
    });
  }

  #at(port: number): Rule[] {
    return this.#rules.filter((rule) => rule.port === null || rule.port === port);
  }
}

function matchesName(rule: Rule, host: string): boolean {
  if (rule.kind === "name") return rule.name === host;
  return rule.kind === "public" || (rule.kind === "subdomains" && host.endsWith(rule.suffix));
}

function parseRule(entry: string): Rule | null {
  const parts = splitPort(entry);
  const hosts = parts && parseHosts(parts.host);
  return parts && hosts && { ...hosts, port: parts.port };
}

function parseHosts(text: string): Hosts | null {
  if (text === "public") return { kind: "public" };
  if (isAddressRange(text)) return { kind: "range", range: new AddressRanges([text]) };
  const isWildcard = text.startsWith("*.");
  const name = canonicalHost(isWildcard ? text.slice(2) : text);
  // An address in another spelling, such as `8080` or `010.0.0.1`, is a mistake.
  if (name === null || isIP(name) !== 0 || [...EXCLUSIVE, "public"].includes(name)) return null;
  if (isWildcard) return { kind: "subdomains", suffix: `.${name}` };
  return isLoopbackHost(name) ? { kind: "range", range: new AddressRanges(LOOPBACK) } : { kind: "name", name };
}
