import type { IncomingHttpHeaders } from "node:http";
import { canonicalAddress } from "../../../packages/network/address-ranges.ts";

/** Elements of a list, and parameters of an element; separators within quotes are ignored. */
const FORWARDED_ELEMENTS = /(?:[^",]|"(?:[^"\\]|\\.)*")+/g;
const FORWARDED_PARAMETERS = /(?:[^";]|"(?:[^"\\]|\\.)*")+/g;
const FOR_PARAMETER = /^for\s*=\s*(?:"(.*)"|(.*))$/is;

/** Addresses that a request was forwarded for, the nearest hop last; null for a hop without an address. */
export type Hops = readonly (string | null)[];

/** Parses `X-Forwarded-For`. Pure. */
export function parseXForwardedFor({ "x-forwarded-for": header }: IncomingHttpHeaders): Hops {
  return String(header ?? "")
    .split(",")
    .filter((hop) => hop.trim() !== "")
    .map(hopAddress);
}

/** Parses `Forwarded` (RFC 7239). Returns no hops if no element has `for`: some proxies write the header for `proto` alone. Pure. */
export function parseForwarded({ forwarded: header = "" }: IncomingHttpHeaders): Hops {
  const nodes = (header.match(FORWARDED_ELEMENTS) ?? [])
    .filter((element) => element.trim() !== "")
    .map((element) => {
      const matches = (element.match(FORWARDED_PARAMETERS) ?? []).map((parameter) => FOR_PARAMETER.exec(parameter.trim()));
      const match = matches.find((found) => found !== null);
      return match?.[1] ?? match?.[2];
    });
  return nodes.every((node) => node === undefined) ? [] : nodes.map((node) => hopAddress(node ?? ""));
}

/** Removes the port and the brackets of an IPv6 address. */
function hopAddress(node: string): string | null {
  const text = node.trim();
  const [, address = text] = /^\[(.+)\](?::\w+)?$/.exec(text) ?? /^([\d.]+):\w+$/.exec(text) ?? [];
  return canonicalAddress(address);
}
