import { hash } from "node:crypto";
import { Backoff } from "../../../packages/async/backoff.ts";
import { type Gateways, OwnedElsewhereError } from "../../core/util/gateways.ts";
import { type Queue, SerialQueue } from "../../core/util/queues.ts";
import { LOCK } from "./claims.ts";

/** Delays before a lock that another gateway holds is tried again. */
const BACKOFF = { firstMs: 4, maxMs: 200 };

/** Runs functions with the same key one after the other on all gateways. */
export class ClusterQueue implements Queue {
  readonly #name: string;
  readonly #gateways: Pick<Gateways, "claim" | "release" | "sync">;
  readonly #local: SerialQueue;

  /** @param local shared by all queues of this gateway, because a claim does not exclude its own owner */
  constructor(name: string, gateways: Pick<Gateways, "claim" | "release" | "sync">, local = new SerialQueue()) {
    this.#name = name;
    this.#gateways = gateways;
    this.#local = local;
  }

  run<T>(key: string, task: () => Promise<T>): Promise<T> {
    // A key may be any text of a user.
    const lock = `${LOCK}/${this.#name}/${hash("sha256", key, "base64url")}`;
    return this.#local.run(lock, async () => {
      await this.#acquire(lock);
      try {
        await this.#gateways.sync();
        return await task();
      } finally {
        // It fails only if this gateway is gone, which releases the lock, too.
        this.#gateways.release(lock).catch(() => undefined);
      }
    });
  }

  async #acquire(key: string): Promise<void> {
    const backoff = new Backoff(BACKOFF);
    for (;;) {
      try {
        return await this.#gateways.claim({ key, tenantId: "" });
      } catch (error) {
        if (!(error instanceof OwnedElsewhereError)) throw error;
      }
      await backoff.wait();
    }
  }
}
