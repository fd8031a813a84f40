import type { IncomingHttpHeaders } from "node:http";
import { canonicalAddress } from "../../../packages/network/address-ranges.ts";

/** Elements of a list, and parameters of an element; separators within quotes are ignored. */
const ELEMENTS = /(?:[^",]|"(?:[^"\\]|\\.)*")+/g;
const PARAMETERS = /(?:[^";]|"(?:[^"\\]|\\.)*")+/g;
const FOR = /^for\s*=\s*(?:"(.*)"|(.*))$/is;

/** Addresses that a request was forwarded for, the nearest hop last; null for a hop without an address. */
export type Hops = readonly (string | null)[];

/** Parses `X-Forwarded-For`. Pure. */
export function xForwardedFor({ "x-forwarded-for": header }: IncomingHttpHeaders): Hops {
  return String(header ?? "")
    .split(",")
    .filter((hop) => hop.trim() !== "")
    .map(addressOf);
}

/** Parses `Forwarded` (RFC 7239). Returns no hops if no element has `for`: some proxies write the header for `proto` alone. Pure. */
export function forwarded({ forwarded: header = "" }: IncomingHttpHeaders): Hops {
  const nodes = (header.match(ELEMENTS) ?? [])
    .filter((element) => element.trim() !== "")
    .map((element) => {
      const matches = (element.match(PARAMETERS) ?? []).map((parameter) => FOR.exec(parameter.trim()));
      const match = matches.find((found) => found !== null);
      return match?.[1] ?? match?.[2];
    });
  return nodes.every((node) => node === undefined) ? [] : nodes.map((node) => addressOf(node ?? ""));
}

/** Removes the port and the brackets of an IPv6 address. */
function addressOf(node: string): string | null {
  const text = node.trim();
  const [, address = text] = /^\[(.+)\](?::\w+)?$/.exec(text) ?? /^([\d.]+):\w+$/.exec(text) ?? [];
  return canonicalAddress(address);
}
