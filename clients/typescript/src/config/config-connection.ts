import { LIMITS } from "../generated/limits.ts";
import { ConnectionLostError } from "../shared/errors.ts";
import type { ConnectionOwner, LinkedConnection } from "../shared/link.ts";
import { ReceivedBytes } from "../shared/received-bytes.ts";
import { type Disconnect, reconnectAfter } from "../shared/reconnect.ts";
import type { SilenceLimits } from "../shared/response-watch.ts";
import { ResponseWatch } from "../shared/response-watch.ts";
import type { CallSender } from "./config-calls.ts";
import { ConfigError, toConfigError } from "./config-errors.ts";
import { encodeCall, type RpcMessage, readRpcMessage } from "./rpc-message.ts";

/** Prefix of the IDs of authentication calls. Other calls have numbers. */
const AUTHENTICATION_ID = "authenticate-";
/** ID of the call that checks the connection. */
export const PROBE_ID = "probe";
/** Method of the ping. The gateway rejects it as unknown without using the configuration store, which proves that it is alive. */
const PING = "ping";

/** A method with its parameters. */
export interface Probe {
  readonly method: string;
  readonly params: object;
}

export interface ConfigConnectionOptions {
  readonly url: string;
  readonly WebSocket: typeof globalThis.WebSocket;
  readonly parseJson: (text: string) => unknown;
  /** Finds out why the WebSocket could not be opened. */
  readonly explain: () => Promise<Disconnect | null>;
  readonly token: string | null;
  /** Time limit for opening the connection, in ms. */
  readonly handshakeTimeoutMs: number;
  /** Time limit for the response to a probe, in ms. */
  readonly silenceGraceMs: number;
  /** Time limits while a call is waiting. */
  readonly silenceLimits: SilenceLimits;
  /** Whether a call is waiting for its response. */
  readonly isAwaited: () => boolean;
  /** Returns a call without side effects that checks the connection; null if there are no subscriptions to keep alive. */
  readonly probe: () => Probe | null;
}

/** A WebSocket connection for configuration calls, including its authentication and liveness checks. */
export class ConfigConnection implements LinkedConnection, CallSender {
  readonly #options: ConfigConnectionOptions;
  readonly #owner: ConnectionOwner<RpcMessage>;
  readonly #socket: WebSocket;
  readonly #bytes: ReceivedBytes;
  readonly #watch: ResponseWatch;
  readonly #authentications = new Map<unknown, PromiseWithResolvers<void>>();
  /** Timer of the handshake, then of the probes. */
  #timer: ReturnType<typeof setTimeout>;
  #lastAuthentication = 0;
  #isOpen = false;
  #isClosed = false;
  #lastReceivedAt = 0;

  constructor(options: ConfigConnectionOptions, owner: ConnectionOwner<RpcMessage>) {
    this.#options = options;
    this.#owner = owner;
    this.#socket = new options.WebSocket(options.url);
    this.#bytes = new ReceivedBytes(this.#socket);
    this.#watch = new ResponseWatch(options.silenceLimits, {
      isAwaited: () => options.isAwaited() || this.#authentications.size > 0,
      received: () => this.#bytes.count,
      buffered: () => this.#socket.bufferedAmount,
      ask: () => this.#socket.send(encodeCall(PING, PING, {})),
      died: (error) => this.#disconnect(error, "at-once"),
    });
    let isUpgraded = false;
    this.#socket.onopen = () => {
      isUpgraded = true;
      void this.#authenticateFirst();
    };
    this.#socket.onmessage = ({ data }) => this.#receive(data);
    this.#socket.onclose = async ({ code, reason }) => {
      const loss = isUpgraded || this.#isClosed ? null : await options.explain();
      if (loss === null) this.#closed(code, reason);
      else this.#lose(loss);
    };
    // A close event follows every error. Some implementations throw if no error listener is set.
    this.#socket.onerror = () => undefined;
    this.#timer = setTimeout(() => {
      this.#disconnect(new Error(`The connection was not established within ${options.handshakeTimeoutMs} ms.`), "soon");
    }, options.handshakeTimeoutMs);
  }

  send(json: string): void {
    this.#socket.send(json);
    if (this.#isOpen) this.#watch.sent(json.length);
  }

  /**
   * Authenticates the connection, or renews its token. The token is not sent with the upgrade request, because a rejection there
   * looks like an unreachable gateway.
   *
   * @throws ConfigError if the gateway rejects the token; ConnectionLostError
   */
  authenticate(token: string): Promise<void> {
    const id = `${AUTHENTICATION_ID}${++this.#lastAuthentication}`;
    const answer = Promise.withResolvers<void>();
    this.#authentications.set(id, answer);
    this.send(encodeCall(id, "authenticate", { methodId: "token", _meta: { token } }));
    return answer.promise;
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    this.#watch.stop();
    this.#bytes.stop();
    this.#socket.close();
    for (const { reject } of this.#authentications.values()) reject(new ConnectionLostError("The connection was lost."));
    this.#authentications.clear();
  }

  checkLiveness(): void {
    if (this.#isOpen) this.#probe();
  }

  unanswered(sentAt: number): void {
    if (this.#lastReceivedAt >= sentAt) return;
    const silentMs = Math.round(performance.now() - this.#lastReceivedAt);
    this.#disconnect(new Error(`Connection timed out: no data received for ${silentMs} ms.`), "at-once");
  }

  async #authenticateFirst(): Promise<void> {
    const { token } = this.#options;
    if (token !== null) {
      this.#owner.authenticating();
      try {
        await this.authenticate(token);
      } catch (error) {
        const { retryable = true, retryAfterMs = 0 } = error instanceof ConfigError ? error : {};
        this.#disconnect(error as Error, retryable ? "soon" : "never", retryAfterMs);
      }
    }
    // A listener may have closed the connection.
    if (this.#isClosed) return;
    this.#isOpen = true;
    this.#lastReceivedAt = performance.now();
    this.#checkSilence();
    this.#owner.opened();
  }

  #receive(data: unknown): void {
    if (this.#isClosed) return;
    this.#lastReceivedAt = performance.now();
    this.#watch.onReceived();
    const message = readRpcMessage(data, this.#options.parseJson);
    const authentication = this.#authentications.get(message?.id);
    if (message === null) {
      this.#disconnect(new Error("The gateway sent invalid JSON."), "soon");
    } else if (authentication === undefined) {
      this.#owner.received(message, String(data).length);
    } else {
      this.#authentications.delete(message.id);
      if (message.error === undefined) authentication.resolve();
      else authentication.reject(toConfigError(message.error, "authenticate"));
    }
  }

  /** Sends a probe once nothing was received for a heartbeat interval. */
  #checkSilence(): void {
    clearTimeout(this.#timer);
    const silentMs = performance.now() - this.#lastReceivedAt;
    if (silentMs >= LIMITS.heartbeatInterval) this.#probe();
    else this.#timer = setTimeout(() => this.#checkSilence(), LIMITS.heartbeatInterval - silentMs);
  }

  #probe(): void {
    const { probe, silenceGraceMs } = this.#options;
    const call = probe();
    clearTimeout(this.#timer);
    if (call === null) {
      this.#timer = setTimeout(() => this.#checkSilence(), LIMITS.heartbeatInterval);
      return;
    }
    const askedAt = performance.now();
    this.send(encodeCall(PROBE_ID, call.method, call.params));
    this.#timer = setTimeout(() => {
      this.unanswered(askedAt);
      if (!this.#isClosed) this.#checkSilence();
    }, silenceGraceMs);
  }

  #closed(code: number, reason: string): void {
    const message = this.#isOpen
      ? `The connection was closed (${code}${reason && `: ${reason}`}).`
      : `The gateway cannot be reached (${code}).`;
    this.#disconnect(new Error(message), reconnectAfter(code));
  }

  #disconnect(error: Error, reconnect: Disconnect["reconnect"], retryAfterMs = 0): void {
    this.#lose({ error, reconnect, retryAfterMs });
  }

  #lose(loss: Disconnect): void {
    if (this.#isClosed) return;
    this.close();
    this.#owner.lost(loss);
  }
}
