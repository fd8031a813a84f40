import type { WebSocket } from "ws";
import { CLOSE_CODES } from "../../generated/concordance/close-codes.ts";
import { LIMITS } from "../../generated/concordance/limits.ts";
import { SOCKETS } from "../../generated/concordance/sockets.ts";
import { Backoff } from "../../packages/async/backoff.ts";
import type { CorkedSocket } from "../wire/corked-socket.ts";
import { type Caller, dial } from "../wire/dial.ts";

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
  readonly caller: Caller;
  readonly onMessage: (text: string) => void;
  /** Called when the connection is lost. Recently sent messages are probably lost as well. */
  readonly onLost: () => void;
  /** Called when an attempt fails, unless the peer is merely down. */
  readonly onProblem: (problem: string) => void;
}

/** A connection to a peer. Reconnects whenever it is lost, and tries the peer's addresses in turn. */
export class PeerLink {
  /** The address of the connection, or of the last attempt. Null if no address is known. */
  address: string | null = null;
  readonly #options: PeerLinkOptions;
  /** Ends the current attempt or connection. */
  #end: (() => void) | null = null;
  #wire: CorkedSocket | null = null;
  readonly #backoff = new Backoff(BACKOFF);
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;
  /** Number of failed attempts, which selects the next address. */
  #failures = 0;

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
    this.#end?.();
    this.#end = null;
    this.#connect();
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    this.#wire = null;
    this.#end?.();
  }

  #connect(): void {
    const { addresses, caller, onProblem } = this.#options;
    const all = addresses();
    const address = all[this.#failures % all.length];
    this.address = address ?? null;
    if (address === undefined) {
      this.#connectLater();
      return;
    }
    const end = dial(`${address}${SOCKETS.raft}`, {
      caller,
      maxPayload: LIMITS.peerFrameBytes,
      handshakeTimeout: SILENCE_MS,
      onOpen: (wire, socket) => this.#opened(wire, socket),
      onFailure: ({ reason, isFinal, status }) => {
        // `retry` has replaced this attempt.
        if (this.#end !== end) return;
        if (isFinal || status !== undefined) onProblem(`The node at ${address} could not be reached: ${reason}.`);
        this.#lost(false);
      },
    });
    this.#end = end;
  }

  #opened(wire: CorkedSocket, socket: WebSocket): void {
    const { onMessage } = this.#options;
    this.#backoff.reset();
    this.#wire = wire;
    let lastContactAt = performance.now();
    let lookedAt = lastContactAt;
    const watch = setInterval(() => {
      const now = performance.now();
      // If this process was suspended, responses of the peer may have arrived but are not read yet.
      if (now - lookedAt > 2 * PING_MS) lastContactAt = now;
      lookedAt = now;
      if (now - lastContactAt > SILENCE_MS) socket.terminate();
      else socket.ping();
    }, PING_MS);
    socket.on("pong", () => {
      lastContactAt = performance.now();
    });
    socket.on("message", (data) => {
      lastContactAt = performance.now();
      onMessage(data.toString());
    });
    socket.on("close", (code) => {
      clearInterval(watch);
      this.#lost(code === CLOSE_CODES.OTHER_CLUSTER);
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
