import { directFetchTrusting } from "../../../../packages/network/fetch.ts";

/** The nodes of a Concordance, and the credentials for them. */
export interface StoreNodes {
  /** Each as `host:port`, or as `https://host:port`. They are tried in turn. */
  readonly addresses: readonly string[];
  readonly apiKey: string;
  /** Returns the trusted authorities; by default those of Node.js. */
  readonly ca?: () => string;
}

/** Reads a path below `/api/v1/` from a node. */
export type RestReader = (address: string, path: string, signal: AbortSignal) => Promise<Response>;

export function restReader({ apiKey, ca }: StoreNodes): RestReader {
  const send = directFetchTrusting(ca);
  const headers = { authorization: `Bearer ${apiKey}` };
  return (address, path, signal) =>
    send(`${address.startsWith("https://") ? "" : "http://"}${address}/api/v1/${path}`, { headers, signal });
}
