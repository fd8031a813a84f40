import type { ServerEvent } from "../generated/events.ts";
import type { Authenticate, Ping } from "../generated/types.ts";
import { PROTOCOL_VERSION, SUBPROTOCOL_PREFIX } from "../generated/versions.ts";
import { GatewayError, VersionMismatchError } from "../shared/errors.ts";
import type { ConnectionOwner } from "../shared/link.ts";
import { reconnectAfter } from "../shared/reconnect.ts";
import { STANDSTILL_MS } from "../shared/response-watch.ts";
import { ownerKeyProtocols, SocketConnection, type SocketOptions } from "../shared/socket-connection.ts";
import { Pacer } from "./pacer.ts";

/** `ref` of the handshake's message. Those of calls are numbers. */
const HANDSHAKE_REF = "authenticate";
const ROOM_TOKEN_PREFIX = "dimrt.";
/** Reason in the close frame that distinguishes an expired token from a revoked one. */
const EXPIRED = "The token has expired.";

export interface ConnectionOptions extends SocketOptions {
  /** Whether the next connection gets a fresh token. */
  readonly isRenewable: boolean;
}

/** A WebSocket connection to the gateway, including its handshake and liveness checks. */
export class Connection extends SocketConnection<ServerEvent, ConnectionOptions> {
  /** Limits the rate of messages sent on this connection. */
  readonly pacer = new Pacer();
  readonly #isVisitor: boolean;
  #silenceMs: number | null = null;
  /** The error that the gateway sent before the close frame. */
  #closeError: GatewayError | null = null;
  #shutdownDelayMs = 0;

  constructor(options: ConnectionOptions, owner: ConnectionOwner<ServerEvent>) {
    super(
      new options.WebSocket(options.url, [`${SUBPROTOCOL_PREFIX}${PROTOCOL_VERSION}`, ...ownerKeyProtocols(options.token)]),
      options,
      owner,
    );
    this.#isVisitor = options.token?.startsWith(ROOM_TOKEN_PREFIX) ?? false;
  }

  checkLiveness(): void {
    const now = performance.now();
    if (this.#silenceMs === null) return;
    this.ping();
    this.lastReceivedAt = Math.min(this.lastReceivedAt, now - this.#silenceMs + this.options.silenceGraceMs);
    this.#checkHeartbeat(this.#silenceMs);
  }

  /** Sends a ping unless the rate limit is reached. In that case the responses to earlier messages serve the same purpose. */
  protected ping(): void {
    if (this.pacer.admit(performance.now()) === 0) this.socket.send(JSON.stringify({ type: "ping" } satisfies Ping));
  }

  protected received(event: ServerEvent, size: number): void {
    // In dev mode, the gateway greets a visitor as its member.
    if (event.type === "authenticated" && event.ref === undefined && this.#isVisitor) return;
    this.#handle(event);
    // Handling the event may have closed the connection.
    if (!this.isClosed) this.owner.received(event, size);
    if (event.type === "authenticated" && !this.isOpen && !this.isClosed) this.#opened();
  }

  #handle(event: ServerEvent): void {
    switch (event.type) {
      case "welcome":
        if (event.protocolVersion !== PROTOCOL_VERSION) this.#mismatch(event.supportedVersions);
        else if (event.requiresAuth || this.#isVisitor) this.#authenticate();
        break;
      case "connected":
        this.#silenceMs = event.heartbeatIntervalMs + this.options.silenceGraceMs;
        break;
      case "error":
        if (!this.isOpen) this.#rejected(new GatewayError(event));
        else if (event.ref === undefined) this.#closeError = new GatewayError(event);
        break;
      case "server_shutdown":
        this.#shutdownDelayMs = event.reconnectAfterMs;
        break;
    }
  }

  #authenticate(): void {
    const { token } = this.options;
    if (token === null) {
      const error = new GatewayError({ code: "UNAUTHENTICATED", message: "The gateway requires a token. Set the `token` option." });
      this.disconnect(error, "never");
      return;
    }
    this.owner.authenticating();
    this.pacer.admit(performance.now());
    this.send(JSON.stringify({ type: "authenticate", ref: HANDSHAKE_REF, token } satisfies Authenticate));
  }

  #opened(): void {
    this.isOpen = true;
    clearTimeout(this.timer);
    if (this.#silenceMs !== null) this.#checkHeartbeat(this.#silenceMs);
    this.owner.opened();
  }

  #rejected(error: GatewayError): void {
    this.disconnect(error, error.retryable ? "soon" : "never", error.retryAfterMs ?? 0);
  }

  #mismatch(supportedVersions: readonly number[]): void {
    const message = `The gateway supports protocol version ${supportedVersions.join(", ")}, this client uses version ${PROTOCOL_VERSION}.`;
    this.disconnect(new VersionMismatchError(message, supportedVersions), "never");
  }

  #checkHeartbeat(silenceMs: number): void {
    clearTimeout(this.timer);
    const silent = performance.now() - this.lastReceivedAt;
    if (silent < silenceMs) {
      this.timer = setTimeout(() => this.#checkHeartbeat(silenceMs), silenceMs - silent);
    } else if (silent > silenceMs + STANDSTILL_MS) {
      this.lastReceivedAt = performance.now();
      this.checkLiveness();
    } else {
      this.disconnect(new Error(`Connection timed out: no data received for ${silenceMs} ms.`), "at-once");
    }
  }

  protected closed(error: Error, code: number, reason: string): void {
    const reconnect = reason === EXPIRED && this.#isVisitor && this.options.isRenewable ? "at-once" : reconnectAfter(code);
    const closeError = reconnect === "soon" ? null : this.#closeError;
    this.disconnect(closeError ?? error, reconnect, this.#shutdownDelayMs);
  }
}
