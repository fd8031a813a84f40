import type { IncomingMessage, ServerOptions } from "node:http";
import { SOCKETS } from "../../generated/concordance/sockets.ts";
import { localTarget, splitTarget } from "./http-request.ts";

/** Idle time after which a connection is closed, in ms. Longer than that of usual load balancers, so that they close it first. */
const KEEP_ALIVE_MS = 72_000;

/** Options of the HTTP server of a node. */
export const SERVER_OPTIONS: ServerOptions = { shouldUpgradeCallback: isOwnUpgrade, keepAliveTimeout: KEEP_ALIVE_MS };

/**
 * Whether a request asks for one of this node's WebSockets. Other upgrades are ignored, as RFC 9110 section 7.8 allows: Java's HTTP
 * client and `curl --http2` offer `h2c` with ordinary requests, and some proxies offer `websocket`.
 */
function isOwnUpgrade({ url, headers }: IncomingMessage): boolean {
  const [path] = splitTarget(localTarget(url));
  return (path === SOCKETS.stream || path === SOCKETS.raft) && /\bwebsocket\b/i.test(headers.upgrade ?? "");
}
