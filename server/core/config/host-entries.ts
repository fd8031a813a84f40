import { isIP } from "node:net";
import { AddressRanges, isAddressRange } from "../../../packages/network/address-ranges.ts";
import { canonicalHost, splitPort } from "../../../packages/network/endpoint.ts";

/** Entries that cannot be combined with any other. */
const EXCLUSIVE = ["host", "none"];
const LOOPBACK = ["127.0.0.0/8", "::1"];

type Hosts =
  | { readonly kind: "public" }
  | { readonly kind: "name"; readonly name: string }
  | { readonly kind: "subdomains"; readonly suffix: string }
  /** `first` is the address with which the entry begins. */
  | { readonly kind: "range"; readonly range: AddressRanges; readonly first: string };

/** An entry of `SANDBOX_HOSTS`. Without a port, it applies to all ports. */
export type HostRule = Hosts & { readonly port: number | null };

/** Returns what is wrong with the entries of `SANDBOX_HOSTS`, as texts that follow the name of the setting. Empty if they are valid. */
export function hostRuleProblems(entries: readonly string[]): string[] {
  return entries.flatMap((entry) => {
    if (EXCLUSIVE.includes(entry)) return entries.length === 1 ? [] : [`must not combine "${entry}" with other entries`];
    if (parseHostRule(entry) !== null) return [];
    return [`has the invalid entry "${entry}": use public, a name, *.example.com, an address or a range, each with an optional :port`];
  });
}

/** Returns null for an entry that is invalid, `host` or `none`. */
export function parseHostRule(entry: string): HostRule | null {
  const parts = splitPort(entry);
  const hosts = parts && parseHosts(parts.host);
  return parts && hosts && { ...hosts, port: parts.port };
}

function parseHosts(text: string): Hosts | null {
  if (text === "public") return { kind: "public" };
  if (isAddressRange(text)) return { kind: "range", range: new AddressRanges([text]), first: text.replace(/\/.*/, "") };
  const isWildcard = text.startsWith("*.");
  const name = canonicalHost(isWildcard ? text.slice(2) : text);
  // An address in another spelling, such as `8080` or `010.0.0.1`, is a mistake.
  if (name === null || isIP(name) !== 0 || [...EXCLUSIVE, "public"].includes(name)) return null;
  if (isWildcard) return { kind: "subdomains", suffix: `.${name}` };
  return /(^|\.)localhost$/.test(name) ? { kind: "range", range: new AddressRanges(LOOPBACK), first: "127.0.0.1" } : { kind: "name", name };
}
