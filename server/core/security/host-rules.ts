import type { Endpoint } from "../../../packages/network/endpoint.ts";
import { isPrivateAddress, isPublicAddress } from "../../../packages/network/public-address.ts";
import { type HostRule, parseHostRule } from "../config/host-entries.ts";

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
  readonly #rules: readonly HostRule[];

  constructor(entries: readonly string[]) {
    this.#rules = entries.flatMap((entry) => parseHostRule(entry) ?? []);
  }

  /** Whether a name may be looked up, by default for any port. A look-up alone carries data to the owner of the name. */
  permitsName({ host, port }: { readonly host: string; readonly port?: number }): boolean {
    return (port === undefined ? this.#rules : this.#at(port)).some((rule) => matchesName(rule, host));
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

  /** Whether the hosts of an entry of another list are permitted, at one of its ports at least. */
  permitsEntry(entry: string): boolean {
    const wanted = parseHostRule(entry);
    if (wanted === null) return false;
    return this.#rules.some((rule) => {
      if (rule.port !== null && wanted.port !== null && rule.port !== wanted.port) return false;
      if (wanted.kind === "range")
        return rule.kind === "range" ? rule.range.includes(wanted.first) : rule.kind === "public" && isPublicAddress(wanted.first);
      return wanted.kind === "public"
        ? rule.kind === "public"
        : matchesName(rule, wanted.kind === "name" ? wanted.name : `*${wanted.suffix}`);
    });
  }

  /** Whether an address or a range is permitted at a port. */
  hasRangeAt(port: number): boolean {
    return this.#at(port).some(({ kind }) => kind === "range");
  }

  #at(port: number): HostRule[] {
    return this.#rules.filter((rule) => rule.port === null || rule.port === port);
  }
}

function matchesName(rule: HostRule, host: string): boolean {
  if (rule.kind === "name") return rule.name === host;
  return rule.kind === "public" || (rule.kind === "subdomains" && host.endsWith(rule.suffix));
}
