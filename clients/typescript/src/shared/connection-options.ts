import { parseLossless } from "../generated/large-integers.ts";
import { explainFailedUpgrade } from "./failed-upgrade.ts";
import { type Backoff, type Disconnect, resolveBackoff } from "./reconnect.ts";
import { SilenceLimits } from "./response-watch.ts";
import { timeLimit } from "./time-limit.ts";
import type { TokenSource } from "./token.ts";
import { webSocketUrl } from "./url.ts";

/** Connection options of a client. */
export interface ConnectingOptions {
  /** URL of the gateway, for example `https://gateway.example`. */
  readonly url: string;
  /** Bearer token, if the gateway requires one. A function is called for every connection and before a token expires. */
  readonly token?: TokenSource;
  /** Time limit for a call, including the wait for a connection, in ms. 30,000 by default. */
  readonly requestTimeoutMs?: number;
  /** Time limit for the token function, and for opening a connection, in ms. 10,000 by default. */
  readonly handshakeTimeoutMs?: number;
  /**
   * Time that a call waits without receiving anything before the client pings the gateway, in ms. 5,000 by default; `Infinity`
   * disables the ping. If the gateway does not respond within `silenceGraceMs`, the client reconnects.
   */
  readonly probeAfterMs?: number;
  /**
   * Maximum delay of a heartbeat or of the response to a ping before a connection is considered dead, in ms. 5,000 by default. For
   * pings it doubles with each consecutive dead connection.
   */
  readonly silenceGraceMs?: number;
  /** Delays between attempts to connect. From 250 to 30,000 ms by default. */
  readonly reconnect?: Partial<Backoff>;
  /** Maximum number of calls that wait for a connection. Further calls fail with a QueueFullError. 1,000 by default. */
  readonly maxQueuedCalls?: number;
  /** WebSocket implementation. The global one by default. */
  readonly WebSocket?: typeof globalThis.WebSocket;
  /** Parses the JSON that is received. By default, an integer that a number would change becomes a `BigInt` object. */
  readonly parseJson?: (text: string) => unknown;
}

/** Connection options with defaults applied. */
export interface ConnectionSettings {
  readonly url: string;
  readonly token: TokenSource | undefined;
  readonly requestTimeoutMs: number;
  readonly handshakeTimeoutMs: number;
  readonly silenceGraceMs: number;
  readonly silenceLimits: SilenceLimits;
  readonly backoff: Backoff;
  readonly maxQueuedCalls: number;
  readonly WebSocket: typeof globalThis.WebSocket;
  readonly parseJson: (text: string) => unknown;
  /** Finds out why the WebSocket could not be opened; null if that is not possible. */
  readonly explain: () => Promise<Disconnect | null>;
}

/**
 * Applies the defaults.
 *
 * @param path path of the WebSocket, relative to the gateway's URL
 * @throws TypeError if `url` or a time limit is invalid, or no WebSocket implementation is available
 */
export function resolveConnectionOptions(options: ConnectingOptions, path: string): ConnectionSettings {
  const { WebSocket = globalThis.WebSocket, probeAfterMs = 5000, silenceGraceMs = 5000 } = options;
  if (WebSocket === undefined) throw new TypeError("There is no global WebSocket. Set the `WebSocket` option.");
  const url = webSocketUrl(options.url, path);
  return {
    url,
    token: options.token || undefined,
    requestTimeoutMs: timeLimit("requestTimeoutMs", options.requestTimeoutMs ?? 30_000),
    handshakeTimeoutMs: timeLimit("handshakeTimeoutMs", options.handshakeTimeoutMs ?? 10_000),
    silenceGraceMs,
    silenceLimits: new SilenceLimits(probeAfterMs, silenceGraceMs),
    backoff: resolveBackoff(options.reconnect),
    maxQueuedCalls: options.maxQueuedCalls ?? 1000,
    WebSocket,
    parseJson: options.parseJson ?? parseLossless,
    // Another implementation may take a route that `fetch` does not know.
    explain: async () => (WebSocket === globalThis.WebSocket ? explainFailedUpgrade(url) : null),
  };
}
