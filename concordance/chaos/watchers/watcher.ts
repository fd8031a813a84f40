import { setTimeout as delay } from "node:timers/promises";
import WebSocket from "ws";
import type { Change, ErrorData, WatchChange, WatchProgress } from "../../../generated/concordance/types.ts";
import type { ChaosNode } from "../cluster/chaos-node.ts";
import { StreamCursor } from "./stream-cursor.ts";

export interface WatcherOptions {
  readonly name: string;
  readonly namespace: string;
  /** Revision to start after. Null: only new changes. */
  readonly since: number | null;
  /** Returns the node for the next connection. */
  readonly choose: () => ChaosNode;
  readonly onChange: (change: Change) => void;
}

interface Frame {
  readonly id?: number;
  readonly result?: { readonly revision: number };
  readonly error?: { readonly data: ErrorData };
  readonly method?: string;
  readonly params?: WatchChange & WatchProgress;
}

const OPEN_MS = 1_000;
const RETRY_MS = 50;
const KEY = "dev";

/** Watches a namespace, reconnects after every disconnect, and keeps all received changes. */
export class Watcher {
  readonly name: string;
  readonly namespace: string;
  readonly delivered: Change[] = [];
  readonly problems: string[] = [];
  connections = 0;
  /** Revision after which the stream begins. Null until it is known. */
  begin: number | null;
  readonly #options: WatcherOptions;
  #cursor: StreamCursor | null;
  #socket: WebSocket | null = null;

  constructor(options: WatcherOptions) {
    this.#options = options;
    this.name = options.name;
    this.namespace = options.namespace;
    this.begin = options.since;
    this.#cursor = options.since === null ? null : new StreamCursor(options.since);
  }

  /** Watches until stopped. */
  async run(stopped: AbortSignal): Promise<void> {
    stopped.addEventListener("abort", () => this.disconnect());
    while (!stopped.aborted) {
      await this.#watch();
      await delay(RETRY_MS, undefined, { signal: stopped }).catch(() => undefined);
    }
  }

  /** Terminates the connection, if there is one. */
  disconnect(): void {
    this.#socket?.terminate();
  }

  /** Stops reading for a while. */
  async pauseReading(ms: number, stopped: AbortSignal): Promise<void> {
    const socket = this.#socket;
    if (socket === null || socket.readyState !== WebSocket.OPEN) return;
    socket.pause();
    await delay(ms, undefined, { signal: stopped }).catch(() => undefined);
    socket.resume();
  }

  /** Runs one connection until it closes. */
  async #watch(): Promise<void> {
    const { address } = this.#options.choose();
    const headers = { authorization: `Bearer ${KEY}` };
    const socket = new WebSocket(`ws://${address}/stream`, "concordance.v1", {
      headers,
      perMessageDeflate: false,
      handshakeTimeout: OPEN_MS,
    });
    this.#socket = socket;
    socket.on("error", () => undefined);
    socket.on("open", () => {
      const since = this.#cursor === null ? {} : { sinceRevision: this.#cursor.complete };
      socket.send(JSON.stringify({ jsonrpc: "2.0", id: 1, method: "watch/subscribe", params: { namespace: this.namespace, ...since } }));
    });
    socket.on("message", (data) => {
      try {
        this.#onMessage(JSON.parse(data.toString()) as Frame);
      } catch (error) {
        this.problems.push((error as Error).message);
        socket.terminate();
      }
    });
    await new Promise((resolve) => socket.once("close", resolve));
  }

  #onMessage({ id, result, error, method, params }: Frame): void {
    if (id === 1) {
      if (error !== undefined) this.#rejected(error.data);
      else if (result !== undefined) this.#subscribed(result.revision);
    } else if (method === "watch/change" && params !== undefined) {
      this.#change(params);
    } else if (method === "watch/progress" && params !== undefined) {
      this.#cursor?.reached(params.revision);
    }
  }

  #subscribed(revision: number): void {
    this.connections += 1;
    if (this.#cursor === null) {
      this.begin = revision;
      this.#cursor = new StreamCursor(revision);
    } else {
      this.#cursor.resume();
    }
  }

  /**
   * Handles a rejected subscription. `COMPACTED` is always wrong, also from a node that lags: it has to wait until it has reached the
   * revision.
   */
  #rejected({ code, compactedTo = 0 }: ErrorData): void {
    const since = this.#cursor?.complete ?? 0;
    if (code === "COMPACTED") this.problems.push(`The changes after revision ${since} have been compacted up to ${compactedTo}.`);
    else if (!["NO_LEADER", "SHUTTING_DOWN", "STORAGE_FAILED"].includes(code))
      this.problems.push(`The subscription was rejected: ${code}.`);
    this.disconnect();
  }

  #change({ subscription, ...change }: WatchChange): void {
    if (this.#cursor === null || subscription !== this.namespace)
      throw new Error(`Received an unexpected change: ${JSON.stringify(change)}.`);
    if (!this.#cursor.take(change)) return;
    this.delivered.push(change);
    this.#options.onChange(change);
  }
}
