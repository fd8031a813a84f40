import { setTimeout as delay } from "node:timers/promises";
import { CompactedError, ConnectionError } from "#concordance-client";
import { LIMITS as STORE } from "../../../../generated/concordance/limits.ts";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { parseExact } from "../../../../packages/json/exact-json.ts";
import { unavailable } from "../config-errors.ts";
import type { Changes, StoreHistory } from "../store-connection.ts";
import { type RestReader, restReader, type StoreNodes } from "./store-nodes.ts";

/** Maximum number of concurrent reads for all tenants, as each can return several MiB. */
const AT_A_TIME = 4;
/** Time limit for the response of one node, in ms. */
const NODE_MS = 2000;
/** Delay before all nodes are tried again, in ms. */
const PAUSE_MS = 50;

/** Reads pages of the store's change log over REST. */
export class ChangeReader implements StoreHistory {
  readonly #options: StoreNodes;
  readonly #get: RestReader;
  readonly #closing = new AbortController();
  /** Queue of waiting reads. */
  readonly #waiting: (() => void)[] = [];
  #running = 0;
  /** Index of the address that is tried first: the one that answered last. */
  #first = 0;

  constructor(options: StoreNodes) {
    this.#options = options;
    this.#get = restReader(options);
  }

  get isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  /**
   * Reads the next page after a revision.
   *
   * @param since a revision that the store has passed; nodes that have not reached a later one are skipped
   * @throws CompactedError; ConnectionError when no node could respond within `configTimeout`, or the reader is closed
   */
  async read(namespace: string, since: number): Promise<Changes> {
    await this.#turn();
    try {
      return await this.#readFromAny(namespace, since);
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#running -= 1;
      else next();
    }
  }

  /** Aborts all reads. */
  close(): void {
    this.#closing.abort(unavailable());
  }

  async #turn(): Promise<void> {
    if (this.#running < AT_A_TIME) {
      this.#running += 1;
      return;
    }
    // A finished read passes its slot to the next one.
    await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  async #readFromAny(namespace: string, since: number): Promise<Changes> {
    const { addresses } = this.#options;
    const deadline = performance.now() + LIMITS.configTimeout;
    let failure: unknown;
    for (let attempt = 1; !this.isClosed && performance.now() < deadline; attempt += 1) {
      try {
        const found = await this.#readFrom(addresses[this.#first % addresses.length] ?? "", namespace, since);
        if (found !== null) return found;
      } catch (error) {
        if (error instanceof CompactedError) throw error;
        failure = error;
      }
      this.#first = (this.#first + 1) % addresses.length;
      if (attempt % addresses.length === 0) await delay(PAUSE_MS, undefined, { ref: false });
    }
    throw new ConnectionError("No node returned the changes.", { cause: failure });
  }

  /** Returns null if the node has not reached a revision after `since`. */
  async #readFrom(address: string, namespace: string, since: number): Promise<Changes | null> {
    const query = new URLSearchParams({ namespace, since: `${since}`, limit: `${STORE.changesLimit}` });
    const response = await this.#get(address, `changes?${query}`, AbortSignal.any([this.#closing.signal, AbortSignal.timeout(NODE_MS)]));
    if (response.ok) {
      const found = parseExact(await response.text()) as Changes;
      return found.revision > since ? found : null;
    }
    const { error } = (await response.json()) as { error?: { code?: string; compactedTo?: number } };
    if (error?.code !== "COMPACTED") throw new Error(`The node ${address} answered with ${response.status} ${error?.code ?? ""}.`);
    throw new CompactedError("The changes were compacted.", error.compactedTo ?? 0);
  }
}
