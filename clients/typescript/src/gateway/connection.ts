import type { ServerEvent } from "../generated/events.ts";
import type { Authenticate, Ping } from "../generated/types.ts";
import { PROTOCOL_VERSION, SUBPROTOCOL_PREFIX } from "../generated/versions.ts";
import { GatewayError, VersionMismatchError } from "../shared/errors.ts";
import type { ConnectionOwner, LinkedConnection } from "../shared/link.ts";
import { ReceivedBytes } from "../shared/received-bytes.ts";
import { type Disconnect, reconnectAfter } from "../shared/reconnect.ts";
import type { SilenceLimits } from "../shared/response-watch.ts";
import { ResponseWatch, STANDSTILL_MS } from "../shared/response-watch.ts";
import { Pacer } from "./pacer.ts";

/** `ref` of the handshake's message. Those of calls are numbers. */
const HANDSHAKE_REF = "authenticate";
const ROOM_TOKEN_PREFIX = "dimrt.";
/** Reason in the close frame that distinguishes an expired token from a revoked one. */
const EXPIRED = "The token has expired.";

export interface ConnectionOptions {
  readonly url: string;
  readonly WebSocket: typeof globalThis.WebSocket;
  readonly parseJson: (text: string) => unknown;
  /** Finds out why the WebSocket could not be opened. */
  readonly explain: () => Promise<Disconnect | null>;
  readonly token: string | null;
  /** Whether the next connection gets a fresh token. */
  readonly isRenewable: boolean;
  /** Time limit for opening the connection, in ms. */
  readonly handshakeTimeoutMs: number;
  /** Maximum delay of a heartbeat before the connection is considered dead, in ms. */
  readonly silenceGraceMs: number;
  /** Time limits while a call is waiting. */
  readonly silenceLimits: SilenceLimits;
  /** Whether a call is waiting for its response. */
  readonly isAwaited: () => boolean;
}

/** A WebSocket connection to the gateway, including its handshake and liveness checks. */
export class Connection implements LinkedConnection {
  /** Limits the rate of messages sent on this connection. */
  readonly pacer = new Pacer();
  readonly #options: ConnectionOptions;
  readonly #owner: ConnectionOwner<ServerEvent>;
  readonly #socket: WebSocket;
  readonly #bytes: ReceivedBytes;
  readonly #watch: ResponseWatch;
  /** Timer of the handshake, then of the heartbeat. */
  #timer: ReturnType<typeof setTimeout>;
  readonly #isVisitor: boolean;
  #open = false;
  #isClosed = false;
  #silenceMs: number | null = null;
  #lastReceivedAt = 0;
  /** The error that the gateway sent before the close frame. */
  #closeError: GatewayError | null = null;
  #shutdownDelayMs = 0;

  constructor(options: ConnectionOptions, owner: ConnectionOwner<ServerEvent>) {
    this.#options = options;
    this.#owner = owner;
    this.#isVisitor = options.token?.startsWith(ROOM_TOKEN_PREFIX) ?? false;
    this.#socket = new options.WebSocket(options.url, [`${SUBPROTOCOL_PREFIX}${PROTOCOL_VERSION}`]);
    this.#bytes = new ReceivedBytes(this.#socket);
    this.#watch = new ResponseWatch(options.silenceLimits, {
      isAwaited: options.isAwaited,
      received: () => this.#bytes.count,
      buffered: () => this.#socket.bufferedAmount,
      ask: () => this.#ping(),
      died: (error) => this.#disconnect({ error, reconnect: "at-once", retryAfterMs: 0 }),
    });
    this.#socket.onmessage = ({ data }) => this.#receive(data);
    let isUpgraded = false;
    this.#socket.onopen = () => {
      isUpgraded = true;
    };
    this.#socket.onclose = async ({ code, reason }) => {
      const loss = isUpgraded || this.#isClosed ? null : await options.explain();
      if (loss === null) this.#closed(code, reason);
      else this.#disconnect(loss);
    };
    // A close event follows every error. Some implementations throw if no error listener is set.
    this.#socket.onerror = () => undefined;
    this.#timer = setTimeout(() => {
      this.#disconnect({
        error: new Error(`The connection was not established within ${options.handshakeTimeoutMs} ms.`),
        reconnect: "soon",
        retryAfterMs: 0,
      });
    }, options.handshakeTimeoutMs);
  }

  send(json: string): void {
    this.#socket.send(json);
    if (this.#open) this.#watch.sent(json.length);
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    this.#watch.stop();
    this.#bytes.stop();
    this.#socket.close();
  }

  checkLiveness(): void {
    const now = performance.now();
    if (this.#silenceMs === null) return;
    this.#ping();
    this.#lastReceivedAt = Math.min(this.#lastReceivedAt, now - this.#silenceMs + this.#options.silenceGraceMs);
    this.#checkHeartbeat(this.#silenceMs);
  }

  /** Sends a ping unless the rate limit is reached. In that case the responses to earlier messages serve the same purpose. */
  #ping(): void {
    if (this.pacer.admit(performance.now()) === 0) this.#socket.send(JSON.stringify({ type: "ping" } satisfies Ping));
  }

  #receive(data: unknown): void {
    if (this.#isClosed) return;
    this.#lastReceivedAt = performance.now();
    this.#watch.onReceived();
    const event = parse(data, this.#options.parseJson);
    if (event === null) {
      this.#disconnect({ error: new Error("The gateway sent invalid JSON."), reconnect: "soon", retryAfterMs: 0 });
      return;
    }
    // In dev mode, the gateway greets a visitor as its member.
    if (event.type === "authenticated" && event.ref === undefined && this.#isVisitor) return;
    this.#handle(event);
    // Handling the event may have closed the connection.
    if (!this.#isClosed) this.#owner.received(event, String(data).length);
    if (event.type === "authenticated" && !this.#open && !this.#isClosed) this.#opened();
  }

  #handle(event: ServerEvent): void {
    switch (event.type) {
      case "welcome":
        if (event.protocolVersion !== PROTOCOL_VERSION) this.#mismatch(event.supportedVersions);
        else if (event.requiresAuth || this.#isVisitor) this.#authenticate();
        break;
      case "connected":
        this.#silenceMs = event.heartbeatIntervalMs + this.#options.silenceGraceMs;
        break;
      case "error":
        if (!this.#open) this.#rejected(new GatewayError(event));
        else if (event.ref === undefined) this.#closeError = new GatewayError(event);
        break;
      case "server_shutdown":
        this.#shutdownDelayMs = event.reconnectAfterMs;
        break;
    }
  }

  #authenticate(): void {
    const { token } = this.#options;
    if (token === null) {
      const error = new GatewayError({ code: "UNAUTHENTICATED", message: "The gateway requires a token. Set the `token` option." });
      this.#disconnect({ error, reconnect: "never", retryAfterMs: 0 });
      return;
    }
    this.#owner.authenticating();
    this.pacer.admit(performance.now());
    this.send(JSON.stringify({ type: "authenticate", ref: HANDSHAKE_REF, token } satisfies Authenticate));
  }

  #opened(): void {
    this.#open = true;
    clearTimeout(this.#timer);
    if (this.#silenceMs !== null) this.#checkHeartbeat(this.#silenceMs);
    this.#owner.opened();
  }

  #rejected(error: GatewayError): void {
    this.#disconnect({ error, reconnect: error.retryable ? "soon" : "never", retryAfterMs: error.retryAfterMs ?? 0 });
  }

  #mismatch(supportedVersions: readonly number[]): void {
    const message = `The gateway supports protocol version ${supportedVersions.join(", ")}, this client uses version ${PROTOCOL_VERSION}.`;
    this.#disconnect({ error: new VersionMismatchError(message, supportedVersions), reconnect: "never", retryAfterMs: 0 });
  }

  #checkHeartbeat(silenceMs: number): void {
    clearTimeout(this.#timer);
    const silent = performance.now() - this.#lastReceivedAt;
    if (silent < silenceMs) {
      this.#timer = setTimeout(() => this.#checkHeartbeat(silenceMs), silenceMs - silent);
    } else if (silent > silenceMs + STANDSTILL_MS) {
      this.#lastReceivedAt = performance.now();
      this.checkLiveness();
    } else {
      this.#disconnect({
        error: new Error(`Connection timed out: no data received for ${silenceMs} ms.`),
        reconnect: "at-once",
        retryAfterMs: 0,
      });
    }
  }

  #closed(code: number, reason: string): void {
    const reconnect = reason === EXPIRED && this.#isVisitor && this.#options.isRenewable ? "at-once" : reconnectAfter(code);
    const closeError = reconnect === "soon" ? null : this.#closeError;
    const message = this.#open
      ? `The connection was closed (${code}${reason && `: ${reason}`}).`
      : `The gateway cannot be reached (${code}).`;
    this.#disconnect({ error: closeError ?? new Error(message), reconnect, retryAfterMs: this.#shutdownDelayMs });
  }

  #disconnect(loss: Disconnect): void {
    if (this.#isClosed) return;
    this.close();
    this.#owner.lost(loss);
  }
}

function parse(data: unknown, parseJson: (text: string) => unknown): ServerEvent | null {
  try {
    const event = parseJson(data as string);
    return typeof event === "object" && event !== null ? (event as ServerEvent) : null;
  } catch {
    return null;
  }
}
