import { WebSocket } from "ws";
import { relayPings } from "../../../packages/async/ping.ts";
import { type Peer, Unreachable } from "../../core/util/gateways.ts";
import type { PeerAccess } from "./owner-search.ts";

/** Close codes from here on concern the client, and are passed on to it. */
export const FIRST_CLIENT_CODE = 4000;

/** Interval at which a silent link is pinged, in ms. */
const TICK_MS = 2500;
/** Number of ticks without any data after which a link counts as broken. */
const SILENT_TICKS = 4;
/** Number of ticks without a message after which an unused link is closed. */
const IDLE_TICKS = 12;

export interface PeerSocketOptions {
  /** Time in which the owner has to accept the link, in ms. */
  readonly timeoutMs: number;
  readonly received: (data: Buffer, isBinary: boolean) => void;
  /** Resolves when the client has read all that was received for it. */
  readonly confirmRead?: () => Promise<void>;
  /** Whether the client would lose nothing with the link. */
  readonly isUnused: () => boolean;
  /** Called when the link has been unused for some time. It should be closed then. */
  readonly onIdle: () => void;
  /** Called once, also if the link was never open. */
  readonly closed: (code: number, reason: string) => void;
}

/** The WebSocket of a link to an owner. It breaks when the owner is gone or silent. */
export class PeerSocket {
  /** Resolves when the owner has accepted the link. Rejects with `Unreachable`. */
  readonly opened: Promise<void>;
  readonly #socket: WebSocket;
  readonly #options: PeerSocketOptions;
  readonly #timer: NodeJS.Timeout;
  #silentTicks = 0;
  #idleTicks = 0;

  /** @param target path and query on the peer port */
  constructor(owner: Peer, target: string, { search, headers }: PeerAccess, options: PeerSocketOptions) {
    const socket = new WebSocket(new URL(target, owner.address), {
      headers,
      handshakeTimeout: Math.ceil(options.timeoutMs),
      perMessageDeflate: false,
      skipUTF8Validation: true,
      maxPayload: 0,
      autoPong: false,
    });
    const cancel = search.whenGone(owner.id, () => socket.terminate());
    this.#socket = socket;
    this.#options = options;
    this.#timer = setInterval(() => this.#tick(), TICK_MS).unref();
    this.opened = new Promise((resolve, reject) => {
      socket.once("open", resolve);
      // After the handshake, `close` reports a failure.
      socket.on("error", (cause) => reject(new Unreachable(`The gateway ${owner.id} accepts no link.`, { cause })));
    });
    socket.once("upgrade", (response) => socket.once("open", () => response.socket.on("data", () => (this.#silentTicks = 0))));
    relayPings(socket, () => options.confirmRead?.());
    socket.on("message", options.received);
    socket.once("close", (code, reason) => {
      cancel();
      clearInterval(this.#timer);
      options.closed(code, reason.toString());
    });
  }

  get isOpen(): boolean {
    return this.#socket.readyState === WebSocket.OPEN;
  }

  /** Sends a frame, or drops it if the link is closing. Call it only after `opened`. */
  send(data: Buffer | string, binary = false): void {
    this.#idleTicks = 0;
    this.#socket.send(data, { binary });
  }

  close(code: number): void {
    clearInterval(this.#timer);
    this.#socket.close(code);
  }

  /** Resolves after `closed` was called. Call it only before that. */
  whenClosed(): Promise<unknown> {
    return new Promise((resolve) => this.#socket.once("close", resolve));
  }

  #tick(): void {
    if (this.#socket.readyState === WebSocket.CONNECTING) return;
    if (this.#options.isUnused() && ++this.#idleTicks >= IDLE_TICKS) this.#options.onIdle();
    else if (++this.#silentTicks >= SILENT_TICKS) this.#socket.terminate();
    else if (this.#silentTicks > 1) this.#socket.ping();
  }
}
