import { LIMITS } from "../generated/limits.ts";
import { PROTOCOL_VERSION, SUBPROTOCOL_PREFIX } from "../generated/versions.ts";
import { ConnectionLostError } from "../shared/errors.ts";
import type { ConnectionOwner } from "../shared/link.ts";
import { reconnectAfter } from "../shared/reconnect.ts";
import { ownerKeyProtocols, SocketConnection, type SocketOptions } from "../shared/socket-connection.ts";
import type { CallSender } from "./config-calls.ts";
import { ConfigError, toConfigError } from "./config-errors.ts";
import { encodeCall, type RpcMessage } from "./rpc-message.ts";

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

export interface ConfigConnectionOptions extends SocketOptions {
  /** Returns a call without side effects that checks the connection; null if there are no subscriptions to keep alive. */
  readonly probe: () => Probe | null;
}

/** A WebSocket connection for configuration calls, including its authentication and liveness checks. */
export class ConfigConnection extends SocketConnection<RpcMessage, ConfigConnectionOptions> implements CallSender {
  readonly #authentications = new Map<unknown, PromiseWithResolvers<void>>();
  #lastAuthentication = 0;

  constructor(options: ConfigConnectionOptions, owner: ConnectionOwner<RpcMessage>) {
    const key = ownerKeyProtocols(options.token);
    // A browser needs a subprotocol that the response can repeat.
    super(new options.WebSocket(options.url, key.length === 0 ? [] : [`${SUBPROTOCOL_PREFIX}${PROTOCOL_VERSION}`, ...key]), options, owner);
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

  override close(): void {
    super.close();
    for (const { reject } of this.#authentications.values()) reject(new ConnectionLostError("The connection was lost."));
    this.#authentications.clear();
  }

  checkLiveness(): void {
    if (this.isOpen) this.#probe();
  }

  unanswered(sentAt: number): void {
    if (this.lastReceivedAt >= sentAt) return;
    const silentMs = Math.round(performance.now() - this.lastReceivedAt);
    this.disconnect(new Error(`Connection timed out: no data received for ${silentMs} ms.`), "at-once");
  }

  protected override isAwaited(): boolean {
    return super.isAwaited() || this.#authentications.size > 0;
  }

  protected ping(): void {
    this.socket.send(encodeCall(PING, PING, {}));
  }

  protected override async upgraded(): Promise<void> {
    const { token } = this.options;
    if (token !== null) {
      this.owner.authenticating();
      try {
        await this.authenticate(token);
      } catch (error) {
        const { retryable = true, retryAfterMs = 0 } = error instanceof ConfigError ? error : {};
        this.disconnect(error as Error, retryable ? "soon" : "never", retryAfterMs);
      }
    }
    // A listener may have closed the connection.
    if (this.isClosed) return;
    this.isOpen = true;
    this.lastReceivedAt = performance.now();
    this.#checkSilence();
    this.owner.opened();
  }

  protected received(message: RpcMessage, size: number): void {
    const authentication = this.#authentications.get(message.id);
    if (authentication === undefined) {
      this.owner.received(message, size);
    } else {
      this.#authentications.delete(message.id);
      if (message.error === undefined) authentication.resolve();
      else authentication.reject(toConfigError(message.error, "authenticate"));
    }
  }

  /** Sends a probe once nothing was received for a heartbeat interval. */
  #checkSilence(): void {
    clearTimeout(this.timer);
    const silentMs = performance.now() - this.lastReceivedAt;
    if (silentMs >= LIMITS.heartbeatInterval) this.#probe();
    else this.timer = setTimeout(() => this.#checkSilence(), LIMITS.heartbeatInterval - silentMs);
  }

  #probe(): void {
    const { probe, silenceGraceMs } = this.options;
    const call = probe();
    clearTimeout(this.timer);
    if (call === null) {
      this.timer = setTimeout(() => this.#checkSilence(), LIMITS.heartbeatInterval);
      return;
    }
    const askedAt = performance.now();
    this.send(encodeCall(PROBE_ID, call.method, call.params));
    this.timer = setTimeout(() => {
      this.unanswered(askedAt);
      if (!this.isClosed) this.#checkSilence();
    }, silenceGraceMs);
  }

  protected closed(error: Error, code: number): void {
    this.disconnect(error, reconnectAfter(code));
  }
}
