import type { ServerOptions } from "node:http";
import { SOCKETS } from "../../generated/concordance/sockets.ts";
import { localTarget, splitTarget } from "./http-request.ts";

/** An `import` would also load the HTTP client of `fetch`, which takes 13 MiB and a fifth of the startup time. */
const { IncomingMessage } = process.getBuiltinModule("node:http");

/** Idle time after which a connection is closed, in ms. Longer than that of usual load balancers, so that they close it first. */
const KEEP_ALIVE_MS = 72_000;

const OFFERED = Symbol("offered");

/**
 * A request that is an upgrade only if it asks for one of this node's WebSockets. Other upgrades are ignored, as RFC 9110 section 7.8
 * allows: Java's HTTP client and `curl --http2` offer `h2c` with ordinary requests, and some proxies offer `websocket`. The option
 * `shouldUpgradeCallback` does the same, but only since Node 22.21 and 24.9.
 */
class Request extends IncomingMessage {
  declare [OFFERED]: boolean;

  get upgrade(): boolean {
    return this[OFFERED] && (this.method === "CONNECT" || isOwnUpgrade(this));
  }

  set upgrade(offered: boolean) {
    this[OFFERED] = offered;
  }
}

/** Options of the HTTP server of a node. */
export const SERVER_OPTIONS: ServerOptions<typeof Request> = { IncomingMessage: Request, keepAliveTimeout: KEEP_ALIVE_MS };

function isOwnUpgrade({ url, headers }: Request): boolean {
  const [path] = splitTarget(localTarget(url));
  return (path === SOCKETS.stream || path === SOCKETS.raft) && /\bwebsocket\b/i.test(headers.upgrade ?? "");
}
