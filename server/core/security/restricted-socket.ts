import type { LookupFunction } from "node:net";
import { WebSocket } from "ws";
import { permittedAddresses, REQUEST_MS } from "./restricted-fetch.ts";

/** Maximum size of a message in bytes. */
const MAX_MESSAGE_LENGTH = 4_194_304;

/**
 * Returns a function that opens a WebSocket to a URL which a service of a tenant has named. Like `restrictedFetch`, it connects only to
 * addresses that it has checked.
 */
export function restrictedSocket(networks: readonly string[]): (url: string) => Promise<WebSocket> {
  const addressesOf = permittedAddresses(networks);
  return async (url) => {
    const addresses = await addressesOf(new URL(url));
    const lookup: LookupFunction = (_host, _options, callback) => callback(null, addresses);
    const options = { lookup, autoSelectFamily: true, handshakeTimeout: REQUEST_MS, maxPayload: MAX_MESSAGE_LENGTH };
    return new WebSocket(url, options);
  };
}
