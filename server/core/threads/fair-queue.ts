import { GatewayError } from "../request/gateway-error.ts";
import { type Queue, SerialQueue } from "../util/queues.ts";

const RETRY_AFTER_MS = 1000;

/** Runs a limited number of functions at once, and at most one of each tenant. Tenants take turns. */
export class FairQueue implements Queue {
  readonly #ofTenant = new SerialQueue();
  readonly #counts = new Map<string, number>();
  readonly #waiting: (() => void)[] = [];
  readonly #maxPerTenant: number;
  #free: number;

  constructor(concurrency: number, maxPerTenant: number) {
    this.#free = concurrency;
    this.#maxPerTenant = maxPerTenant;
  }

  /** @throws GatewayError RATE_LIMITED if the queue of the tenant is full */
  async run<T>(tenantId: string, task: () => Promise<T>): Promise<T> {
    const count = this.#counts.get(tenantId) ?? 0;
    if (count >= this.#maxPerTenant) {
      const message = `The tenant has ${count} inputs waiting to be processed. Retry later.`;
      throw new GatewayError("RATE_LIMITED", message, { retryAfterMs: RETRY_AFTER_MS });
    }
    this.#counts.set(tenantId, count + 1);
    try {
      return await this.#ofTenant.run(tenantId, () => this.#inSlot(task));
    } finally {
      const left = (this.#counts.get(tenantId) ?? 1) - 1;
      if (left === 0) this.#counts.delete(tenantId);
      else this.#counts.set(tenantId, left);
    }
  }

  async #inSlot<T>(task: () => Promise<T>): Promise<T> {
    if (this.#free > 0) this.#free--;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      return await task();
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#free++;
      else next();
    }
  }
}
