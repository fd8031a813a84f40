import type { WebSocket } from "ws";
import { CLOSE_CODES } from "../../generated/concordance/close-codes.ts";
import { LIMITS } from "../../generated/concordance/limits.ts";
import { SOCKETS } from "../../generated/concordance/sockets.ts";
import { Backoff } from "../../packages/async/backoff.ts";
import type { CorkedSocket } from "../wire/corked-socket.ts";
import { dial } from "../wire/dial.ts";

/** Delays between connection attempts. The first is short because a restarting peer is soon available. */
const BACKOFF = { firstMs: 20, maxMs: 500 };
/** Ping interval, and the silence after which the connection is closed, in ms. */
const PING_MS = 1_000;
const SILENCE_MS = 4_000;

/** Delay before the next address is tried after another node was found at one, in ms. */
const WRONG_NODE_DELAY_MS = 100;

export interface PeerLinkOptions {
  /** Returns the addresses to try, as `host:port`. */
  readonly addresses: () => readonly string[];
  readonly headers: Readonly<Record<string, string>>;
  readonly onMessage: (text: string) => void;
  /** Called when the connection is lost. Recently sent messages are probably lost as well. */
  readonly onLost: () => void;
  /** Called when the peer rejects the connection. */
  readonly onRejected: (status: number, reason: string) => void;
  /** Called once for each address to which no connection can be attempted, for example because it is not valid. */
  readonly onImpossible: (reason: string) => void;
}

/** A connection to a peer. Reconnects whenever it is lost, and tries the peer's addresses in turn. */
export class PeerLink {
  /** The address of the connection, or of the last attempt. Null if no address is known. */
  address: string | null = null;
  readonly #options: PeerLinkOptions;
  #socket: WebSocket | null = null;
  #wire: CorkedSocket | null = null;
  readonly #backoff = new Backoff(BACKOFF);
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;
  /** Number of failed attempts, which selects the next address. */
  #failures = 0;
  readonly #impossible = new Set<string>();

  constructor(options: PeerLinkOptions) {
    this.#options = options;
    this.#connect();
  }

  get isOpen(): boolean {
    return this.#wire !== null;
  }

  /** Sends a message. Returns false if there is no connection or the peer reads too slowly. */
  send(text: string): boolean {
    if (this.#wire === null || this.#wire.unsent > LIMITS.peerBufferBytes) return false;
    this.#wire.send(text);
    return true;
  }

  /** Tries a new address at once, unless the connection is open. */
  retry(): void {
    if (this.#isClosed || this.isOpen) return;
    clearTimeout(this.#timer);
    this.#failures = 0;
    this.#backoff.reset();
    const attempt = this.#socket;
    this.#socket = null;
    attempt?.terminate();
    this.#connect();
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    this.#wire = null;
    this.#socket?.terminate();
  }

  #connect(): void {
    const { addresses, headers, onMessage, onRejected } = this.#options;
    const all = addresses();
    const address = all[this.#failures % all.length];
    this.address = address ?? null;
    if (address === undefined) {
      this.#connectLater();
      return;
    }
    const options = { headers, maxPayload: LIMITS.peerFrameBytes, handshakeTimeout: SILENCE_MS };
    let watch: NodeJS.Timeout | undefined;
    let heardAt = performance.now();
    const dialled = dial(`ws://${address}${SOCKETS.raft}`, options, (wire) => {
      this.#backoff.reset();
      this.#wire = wire;
      heardAt = performance.now();
      let lookedAt = heardAt;
      watch = setInterval(() => {
        const now = performance.now();
        // If this process was suspended, responses of the peer may have arrived but are not read yet.
        if (now - lookedAt > 2 * PING_MS) heardAt = now;
        lookedAt = now;
        if (now - heardAt > SILENCE_MS) socket.terminate();
        else socket.ping();
      }, PING_MS);
    });
    if (dialled instanceof Error) {
      if (!this.#impossible.has(address)) this.#options.onImpossible(dialled.message);
      this.#impossible.add(address);
      this.#failures += 1;
      this.#connectLater();
      return;
    }
    const socket = dialled;
    this.#socket = socket;
    socket.on("pong", () => {
      heardAt = performance.now();
    });
    socket.on("message", (data) => {
      heardAt = performance.now();
      onMessage(data.toString());
    });
    socket.on("unexpected-response", (_request, response) => {
      onRejected(response.statusCode ?? 0, response.statusMessage ?? "");
      response.resume();
      socket.terminate();
    });
    socket.on("close", (code) => {
      clearInterval(watch);
      // `retry` has replaced this attempt.
      if (this.#socket === socket) this.#lost(code === CLOSE_CODES.OTHER_CLUSTER);
    });
  }

  #lost(isWrongNode: boolean): void {
    if (this.#isClosed) return;
    if (this.#wire === null || isWrongNode) this.#failures += 1;
    if (this.#wire !== null) this.#options.onLost();
    this.#wire = null;
    this.#connectLater(isWrongNode ? WRONG_NODE_DELAY_MS : 0);
  }

  #connectLater(minMs = 0): void {
    this.#timer = setTimeout(() => this.#connect(), Math.max(this.#backoff.next(), minMs));
  }
}
