import type { ConnectionOwner, LinkedConnection } from "./link.ts";
import { ReceivedBytes } from "./received-bytes.ts";
import type { Disconnect } from "./reconnect.ts";
import { ResponseWatch, type SilenceLimits } from "./response-watch.ts";

export interface SocketOptions {
  readonly url: string;
  readonly WebSocket: typeof globalThis.WebSocket;
  readonly parseJson: (text: string) => unknown;
  /** Finds out why the WebSocket could not be opened. */
  readonly explain: () => Promise<Disconnect | null>;
  readonly token: string | null;
  /** Time limit for opening the connection, in ms. */
  readonly handshakeTimeoutMs: number;
  /** Maximum delay of a heartbeat, or of the response to a probe, before the connection is considered dead, in ms. */
  readonly silenceGraceMs: number;
  /** Time limits while a call is waiting. */
  readonly silenceLimits: SilenceLimits;
  /** Whether a call is waiting for its response. */
  readonly isAwaited: () => boolean;
}

/** A WebSocket that carries JSON objects, and reports its loss once. A subclass adds the handshake and the heartbeat of its protocol. */
export abstract class SocketConnection<Received, Options extends SocketOptions> implements LinkedConnection {
  protected readonly options: Options;
  protected readonly owner: ConnectionOwner<Received>;
  protected readonly socket: WebSocket;
  /** Timer of the handshake, then of the liveness checks. */
  protected timer: ReturnType<typeof setTimeout>;
  /** Whether the handshake has succeeded. */
  protected isOpen = false;
  protected isClosed = false;
  protected lastReceivedAt = 0;
  readonly #bytes: ReceivedBytes;
  readonly #watch: ResponseWatch;

  constructor(socket: WebSocket, options: Options, owner: ConnectionOwner<Received>) {
    this.options = options;
    this.owner = owner;
    this.socket = socket;
    this.#bytes = new ReceivedBytes(socket);
    this.#watch = new ResponseWatch(options.silenceLimits, {
      isAwaited: () => this.isAwaited(),
      received: () => this.#bytes.count,
      buffered: () => socket.bufferedAmount,
      ask: () => this.ping(),
      died: (error) => this.disconnect(error, "at-once"),
    });
    let isUpgraded = false;
    socket.onopen = () => {
      isUpgraded = true;
      void this.upgraded?.();
    };
    socket.onmessage = ({ data }) => this.#receive(data);
    socket.onclose = async ({ code, reason }) => {
      const loss = isUpgraded || this.isClosed ? null : await options.explain();
      if (loss !== null) return this.#lose(loss);
      const message = this.isOpen
        ? `The connection was closed (${code}${reason && `: ${reason}`}).`
        : `The gateway cannot be reached (${code}).`;
      this.closed(Object.assign(new Error(message), { reason, closeCode: code }), code, reason);
    };
    // A close event follows every error. Some implementations throw if no error listener is set.
    socket.onerror = () => undefined;
    this.timer = setTimeout(() => {
      this.disconnect(new Error(`The connection was not established within ${options.handshakeTimeoutMs} ms.`), "soon");
    }, options.handshakeTimeoutMs);
  }

  abstract checkLiveness(): void;
  /** Starts the handshake, in a protocol in which the client sends first. */
  protected upgraded?(): Promise<void>;
  protected abstract ping(): void;
  /** @param size length of the message's JSON, in characters */
  protected abstract received(message: Received, size: number): void;
  /** Handles the close event of the socket. It must call `disconnect`. */
  protected abstract closed(error: Error, code: number, reason: string): void;

  send(json: string): void {
    this.socket.send(json);
    if (this.isOpen) this.#watch.sent(json.length);
  }

  close(): void {
    this.isClosed = true;
    clearTimeout(this.timer);
    this.#watch.stop();
    this.#bytes.stop();
    this.socket.close();
  }

  protected isAwaited(): boolean {
    return this.options.isAwaited();
  }

  protected disconnect(error: Error, reconnect: Disconnect["reconnect"], retryAfterMs = 0): void {
    this.#lose({ error, reconnect, retryAfterMs });
  }

  #lose(loss: Disconnect): void {
    if (this.isClosed) return;
    this.close();
    this.owner.lost(loss);
  }

  #receive(data: unknown): void {
    if (this.isClosed) return;
    this.lastReceivedAt = performance.now();
    this.#watch.onReceived();
    const message = parseObject(data, this.options.parseJson);
    if (message === null) this.disconnect(new Error("The gateway sent invalid JSON."), "soon");
    else this.received(message as Received, String(data).length);
  }
}

function parseObject(data: unknown, parseJson: (text: string) => unknown): object | null {
  try {
    const value = parseJson(data as string);
    return typeof value === "object" ? value : null;
  } catch {
    return null;
  }
}

/** Returns the subprotocol for a token that is the key of a gateway in dev mode, which rejects an upgrade without it. */
export function ownerKeyProtocols(token: string | null): string[] {
  return token?.startsWith("dimok_") ? [`bearer.${token}`] : [];
}
