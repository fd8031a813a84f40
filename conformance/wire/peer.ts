import type { Json } from "../trace/format.ts";

/** An item received on a connection. */
export type Incoming =
  | { kind: "frame"; frame: Json; bytes: number }
  /** A frame that is not JSON, which no server may send. */
  | { kind: "garbage"; text: string }
  | { kind: "closed"; code: number; reason: string };

/** An HTTP response: of a request, or of a rejected upgrade. */
export type HttpResponse = {
  status: number;
  headers: Record<string, string>;
  body: Json;
};

/** Client side of a connection: a WebSocket, or a stream of server-sent events. */
export interface Peer {
  /** Subprotocol chosen by the server. */
  readonly subprotocol: string;
  /** Headers of the upgrade response. */
  readonly headers: Record<string, string>;
  /** Sends a text frame unchanged. */
  send(text: string): void;
  sendBinary(bytes: Uint8Array): void;
  /** Returns the next received item; undefined if none arrives in time. */
  next(withinMs: number): Promise<Incoming | undefined>;
  /** Stops reading from the socket until `resume()`. */
  pause(): void;
  resume(): void;
  close(code: number): void;
  /** Destroys the connection without a close frame. */
  cut(): void;
}

/** Options for opening a connection. */
export interface OpenOptions {
  url: string;
  headers: Record<string, string>;
  offer: string[];
  /** Local address to connect from, so that the server sees another client machine. */
  localAddress?: string;
}

/** Queue of received items that the check has not read yet. The close of the connection is an item, too. */
export class Inbox<T> {
  readonly #waiting: T[] = [];
  #wake: (() => void) | null = null;

  push(item: T): void {
    this.#waiting.push(item);
    this.#wake?.();
  }

  get size(): number {
    return this.#waiting.length;
  }

  /** Removes and returns the next item; undefined if none arrives in time. */
  async next(withinMs: number): Promise<T | undefined> {
    const deadline = performance.now() + withinMs;
    while (this.#waiting.length === 0) {
      const rest = deadline - performance.now();
      if (rest <= 0) return undefined;
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, rest);
        this.#wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
      this.#wake = null;
    }
    return this.#waiting.shift();
  }
}
