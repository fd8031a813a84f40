/**
 * Parts of `node:http` that are needed at startup. A normal import would also load `fetch`, which takes longer than everything else
 * that `/health` needs.
 */
export const { createServer, IncomingMessage, maxHeaderSize, STATUS_CODES } = process.getBuiltinModule("node:http");

const OFFERED = Symbol("offered");

/**
 * A request that is an upgrade only if it asks for a WebSocket. Offers of other protocols are ignored, as RFC 9110 section 7.8 allows:
 * Java's HTTP client and `curl --http2` offer `h2c` with ordinary requests. The option `shouldUpgradeCallback` does the same, but only
 * since Node 22.21 and 24.9.
 */
export class GatewayRequest extends IncomingMessage {
  declare [OFFERED]: boolean;

  get upgrade(): boolean {
    return this[OFFERED] && (this.method === "CONNECT" || /\bwebsocket\b/i.test(this.headers.upgrade ?? ""));
  }

  set upgrade(offered: boolean) {
    this[OFFERED] = offered;
  }
}
