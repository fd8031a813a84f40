import { setTimeout as delay } from "node:timers/promises";
import type { Storage } from "../storage/storage.ts";
import type { Gateways } from "../util/gateways.ts";
import { freeJobs, peekJobs, RUNNERS } from "./job-store.ts";

export interface SharedJobsOptions {
  readonly storage: Pick<Storage, "transact" | "query">;
  readonly gateways: Gateways;
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
}

/** Jobs of a tenant that a gateway may take. */
export interface JobShare {
  /** Maximum number of jobs; 0 if none is due. */
  readonly count: number;
  /** Time at which the next job is due, in Unix milliseconds; null if none waits. */
  readonly next: number | null;
}

/** Range of the random delay before a gateway looks for jobs, for each other gateway, in ms. */
const SPREAD_MS = 5;
/** Limit of that range, and of the delay for running jobs, in ms. */
const MAX_DELAY_MS = 100;

/** Divides the jobs of tenants among the gateways of a cluster. */
export class SharedJobs {
  readonly #options: SharedJobsOptions;

  constructor(options: SharedJobsOptions) {
    this.#options = options;
  }

  /**
   * Reads how many due jobs are this gateway's part. Only reads, because a transaction locks the tenant, even one that takes nothing.
   * Gateways look one after the other, the least busy one first.
   *
   * @param running number of jobs that this gateway runs
   */
  async share(tenantId: string, running: number): Promise<JobShare> {
    const { storage, gateways, now } = this.#options;
    const others = gateways.others.length;
    if (others > 0) await delay(Math.min(running, MAX_DELAY_MS) + Math.random() * Math.min(others * SPREAD_MS, MAX_DELAY_MS));
    const time = now();
    const { sql, params } = peekJobs(time);
    const [row] = await storage.query<{ due: number; at: number | null }>({ kind: "registry", tenantId }, sql, params);
    const { due = 0, at: next = null } = row ?? {};
    const isRevivalDue = next !== null && next <= time;
    return { count: Math.ceil(Math.max(due, Number(isRevivalDue)) / (others + 1)), next };
  }

  /** Lets the jobs of a tenant run again whose gateway is gone. No time limit frees a job: only a gateway that is gone can store no result. */
  async freeOrphans(tenantId: string): Promise<void> {
    const { storage, gateways, now } = this.#options;
    const registry = { kind: "registry", tenantId } as const;
    for (const { runner } of await storage.query<{ runner: string }>(registry, RUNNERS, [])) {
      if (runner !== gateways.id && (await gateways.isGone(runner))) await storage.transact(registry, [freeJobs(runner, now())]);
    }
  }
}
