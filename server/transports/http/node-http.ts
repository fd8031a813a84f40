import type { IncomingMessage } from "node:http";

/**
 * Parts of `node:http` that are needed at startup. A normal import would also load `fetch`, which takes longer than everything else
 * that `/health` needs.
 */
export const { createServer, maxHeaderSize, STATUS_CODES } = process.getBuiltinModule("node:http");

/**
 * Whether a request asks for a WebSocket. Offers of other protocols are ignored, as RFC 9110 section 7.8 allows: Java's HTTP client and
 * `curl --http2` offer `h2c` with ordinary requests.
 */
export function offersWebSocket({ headers }: IncomingMessage): boolean {
  return /\bwebsocket\b/i.test(headers.upgrade ?? "");
}
