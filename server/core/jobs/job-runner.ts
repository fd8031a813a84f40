import { randomUUID } from "node:crypto";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import type { Logger } from "../observability/logger.ts";
import type { Storage } from "../storage/storage.ts";
import { ALONE, type Gateways } from "../util/gateways.ts";
import { type JobDefinition, JobError, LaterError } from "./job.ts";
import {
  nextJob,
  PLANNED,
  PLANNED_TYPES,
  postponeJob,
  RUNNERS,
  RUNNING,
  reviveJob,
  type TakenJob,
  takeJobs,
  takeOver,
  withoutCondition,
} from "./job-store.ts";
import { type AttemptResult, RunningJob, type RunningJobOptions } from "./running-job.ts";
import { SharedJobs } from "./shared-jobs.ts";

/** Longest time for which a timer is set, in ms, so that a change of the clock has an effect soon. */
const MAX_TIMER_MS = 30_000;

export interface JobRunnerOptions {
  readonly storage: Pick<Storage, "transact" | "transactAndRead" | "query" | "tenantsWhere" | "onNotification">;
  /** `ALONE` by default. */
  readonly gateways?: Gateways;
  /** See `JobDefinition.needsWorker`. False by default. */
  readonly isFront?: boolean;
  /** Logs a failure that is not reported to a client. */
  readonly logger: Logger;
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
  /** Reports an attempt that begins. The returned function reports its end. */
  readonly onAttempt?: (type: string, delayMs: number | null) => (outcome: AttemptResult["outcome"]) => void;
  /** Whether the jobs of a tenant may run. True by default. */
  readonly isActive?: (tenantId: string) => boolean;
  /** See `RunningJobOptions`. */
  readonly delayAfter?: RunningJobOptions["delayAfter"];
}

/** Jobs that share a limit: those that work, and those that only wait for others. */
interface Pool {
  readonly waitsFor: JobDefinition<never>["waitsFor"];
  readonly total: number;
  readonly perTenant: number;
  used: number;
  /** Tenants that may have due jobs. Whoever waits longest comes first. */
  readonly due: Set<TenantJobs>;
}

/** Delay before jobs are taken again if that failed, in ms. */
const TAKE_AGAIN_MS = 1000;
/** Time that running jobs have to end when the gateway shuts down, in ms. The next start repeats those that do not. */
const SHUTDOWN_MS = 2000;
const LONG_WAITS: ReadonlySet<Pool["waitsFor"]> = new Set(["agents", "commands", "turns"] as const);
const MOVED = "The job moves to another gateway.";

/** Runs the jobs of all tenants. In a cluster, each attempt runs on the gateway whose transaction has taken it. */
export class JobRunner {
  readonly #options: JobRunnerOptions;
  /** Distinguishes the jobs of this process from those of others. */
  readonly #id: string;
  /** Null if the gateway is alone. */
  readonly #shared: SharedJobs | null;
  readonly #definitions = new Map<string, JobDefinition<never>>();
  readonly #tenants = new Map<string, TenantJobs>();
  readonly #pools: readonly Pool[] = [
    { waitsFor: undefined, total: 16, perTenant: 8, used: 0, due: new Set() },
    { waitsFor: "agents", total: 200, perTenant: 100, used: 0, due: new Set() },
    { waitsFor: "endpoints", total: 200, perTenant: 100, used: 0, due: new Set() },
    { waitsFor: "commands", total: 4, perTenant: 2, used: 0, due: new Set() },
    // A turn whose job waited for a place would run without its time limit. `perTenant` is finite because SQL takes it as a limit.
    { waitsFor: "turns", total: Number.POSITIVE_INFINITY, perTenant: 2 ** 30, used: 0, due: new Set() },
  ];
  /** Attempts that are running, with their tenant. */
  readonly #running = new Map<Promise<void>, string>();
  readonly #forget: (() => void)[];
  #takes = 0;
  #hasStarted = false;
  #takesJobs = true;
  #isClosing = false;
  #isOver = false;

  constructor(options: JobRunnerOptions) {
    const { gateways = ALONE } = options;
    this.#options = options;
    this.#id = gateways.isCluster ? gateways.id : randomUUID();
    this.#shared = gateways.isCluster ? new SharedJobs({ ...options, gateways }) : null;
    gateways.onGone(() => {
      if (this.#hasStarted || this.#tenants.size > 0) void this.start();
    });
    gateways.onDrain(() => this.drain());
    const { storage } = options;
    this.#forget = [
      storage.onNotification("job.added", ({ runAt }, { tenantId }) => this.#open(tenantId).expect(runAt)),
      storage.onNotification("job.due", (_, { tenantId }) => this.#open(tenantId).expect(0)),
      storage.onNotification("job.cancelled", (_, { tenantId }) => this.#onCancelled(this.#open(tenantId))),
      storage.onNotification("job.attempt_ended", (_, { tenantId }) => {
        // The gateway that has ended an attempt may have no room for what follows from it, or take no more jobs.
        if (this.#shared !== null) this.#open(tenantId).expect(0);
      }),
    ];
  }

  /**
   * Adds a kind of job. Define all kinds before a tenant is opened. Jobs of other kinds wait for a gateway that defines them, so a retired
   * kind needs a definition that does nothing.
   */
  defineJob<Input>(definition: JobDefinition<Input>): void {
    this.#definitions.set(definition.type, definition as JobDefinition<never>);
  }

  /** Returns the definition of a kind of jobs; undefined if there is none. */
  definition(type: string): JobDefinition<never> | undefined {
    return this.#definitions.get(type);
  }

  /** Runs the jobs of all active tenants, including those of processes that have ended. Logs failures. */
  async start(): Promise<void> {
    const { storage } = this.#options;
    this.#hasStarted = true;
    if (this.#isClosing) return;
    // In this order, a job that is taken meanwhile is found. The end of an attempt is notified.
    const planned = this.#shared === null ? [] : await storage.tenantsWhere(PLANNED);
    for (const tenantId of planned) this.#tenantOf(tenantId).expect(0);
    await this.#openAll((await storage.tenantsWhere(RUNNERS)).filter((tenantId) => this.#isActive(tenantId)));
  }

  /** Opens tenants one after the other. Logs failures. */
  async #openAll(tenantIds: readonly string[]): Promise<void> {
    for (const tenantId of tenantIds) {
      if (this.#isClosing) return;
      await this.openTenant(tenantId).catch((error: unknown) => {
        if (!this.#isClosing) this.#options.logger.warn({ tenantId, error }, "starting the jobs of a tenant failed");
      });
    }
  }

  /** Runs the jobs of a tenant from now on, beginning with those that an earlier process has not ended. */
  async openTenant(tenantId: string): Promise<void> {
    const { storage, now } = this.#options;
    if (this.#shared === null) await storage.transact({ kind: "registry", tenantId }, [takeOver(this.#id, now())]);
    else {
      // Known from now on, so that a gateway that goes meanwhile is not missed.
      this.#tenantOf(tenantId);
      await this.#shared.freeOrphans(tenantId);
    }
    this.#tenantOf(tenantId).expect(0);
  }

  /** Interrupts the jobs of a tenant that is no longer active, and waits for their end. They run again after `openTenant`. */
  async stopTenant(tenantId: string): Promise<void> {
    const tenant = this.#tenants.get(tenantId);
    if (tenant === undefined) return;
    const abort = () => {
      for (const job of tenant.running.values()) job.abort(new LaterError(this.#options.now(), "The tenant was suspended."));
    };
    abort();
    await tenant.taking;
    abort();
    await Promise.all([...this.#running].flatMap(([running, owner]) => (owner === tenantId ? [running] : [])));
  }

  /** Takes no more jobs. Those that wait for agents or commands can take hours, and move to other gateways at once; the rest finish. */
  async drain(): Promise<void> {
    this.#takesJobs = false;
    const reason = new LaterError(this.#options.now(), MOVED);
    for (const { running } of this.#tenants.values()) {
      for (const job of running.values()) if (LONG_WAITS.has(this.definition(job.type)?.waitsFor)) job.abort(reason);
    }
    await this.#whenIdle();
  }

  /** Resolves when the attempts have ended that run or are being taken. */
  async #whenIdle(): Promise<void> {
    await Promise.all([...this.#tenants.values()].map(({ taking }) => taking));
    await Promise.all(this.#running.keys());
  }

  /** Interrupts all jobs. They run again on another gateway, or after the next start. */
  async close(): Promise<void> {
    this.#isClosing = true;
    this.#takesJobs = false;
    for (const forget of this.#forget) forget();
    const reason = new LaterError(this.#options.now(), "The gateway was restarted.");
    for (const tenant of this.#tenants.values()) {
      tenant.close();
      for (const job of tenant.running.values()) job.abort(reason);
    }
    await waitAtMost(this.#whenIdle(), SHUTDOWN_MS);
    this.#isOver = true;
  }

  /** Returns the jobs of a tenant. A registry that could not be opened at the start may have been repaired since. */
  #open(tenantId: string): TenantJobs {
    if (!this.#tenants.has(tenantId)) void this.#openAll([tenantId]);
    return this.#tenantOf(tenantId);
  }

  #onCancelled(tenant: TenantJobs): void {
    void this.#abortCancelled(tenant);
    // The next job of the lane is due.
    tenant.expect(0);
  }

  #isActive(tenantId: string): boolean {
    return this.#options.isActive?.(tenantId) ?? true;
  }

  #tenantOf(tenantId: string): TenantJobs {
    let tenant = this.#tenants.get(tenantId);
    if (tenant === undefined) {
      const added = new TenantJobs(tenantId, this.#options.now, () => {
        for (const { due } of this.#pools) due.add(added);
        this.#takeDue();
      });
      this.#tenants.set(tenantId, added);
      tenant = added;
    }
    return tenant;
  }

  async #abortCancelled(tenant: TenantJobs): Promise<void> {
    // A gateway of a cluster may apply the cancellation of a job before it has learned that it took the job.
    if (this.#shared !== null) await tenant.taking;
    const before = [...tenant.running];
    if (before.length === 0) return;
    const { storage, logger } = this.#options;
    const ids = JSON.stringify(before.map(([id]) => id));
    try {
      const running = new Set(
        (await storage.query<{ id: string }>({ kind: "registry", tenantId: tenant.id }, RUNNING, [ids, this.#id])).map(({ id }) => id),
      );
      for (const [id, job] of before) if (!running.has(id)) job.abort(new JobError("The job was cancelled."));
    } catch (error) {
      logger.warn({ tenantId: tenant.id, error }, "cancelling a running job failed");
    }
  }

  /** Takes due jobs of all tenants for which there is room. */
  #takeDue(): void {
    if (!this.#takesJobs) return;
    for (const [index, pool] of this.#pools.entries()) {
      for (const tenant of pool.due) {
        if (pool.used >= pool.total) break;
        if (tenant.isTaking || (tenant.used[index] ?? 0) >= pool.perTenant) continue;
        for (const { due } of this.#pools) due.delete(tenant);
        if (!this.#isActive(tenant.id)) continue;
        tenant.taking = this.#shared === null ? this.#take(tenant) : this.#takeShare(tenant, this.#shared);
      }
    }
  }

  /** Takes this gateway's part of the due jobs of a tenant. */
  async #takeShare(tenant: TenantJobs, shared: SharedJobs): Promise<void> {
    tenant.isTaking = true;
    try {
      const { count, next } = await shared.share(tenant.id, this.#running.size);
      if (count > 0 && this.#takesJobs && this.#isActive(tenant.id)) return await this.#take(tenant, count);
      if (next !== null) tenant.expect(next);
    } catch (error) {
      this.#takeAgain(tenant, error);
    }
    tenant.isTaking = false;
    this.#takeDue();
  }

  #takeAgain(tenant: TenantJobs, error: unknown): void {
    if (this.#isClosing) return;
    this.#options.logger.warn({ tenantId: tenant.id, error }, "taking jobs failed");
    tenant.expect(this.#options.now() + TAKE_AGAIN_MS);
  }

  /** Takes due jobs of a tenant: in each pool as many as there is room for, and no more than `max`. */
  async #take(tenant: TenantJobs, max = Number.POSITIVE_INFINITY): Promise<void> {
    const { storage, now, isFront } = this.#options;
    const room = this.#pools.map(({ total, perTenant, used }, pool) => Math.min(max, total - used, perTenant - (tenant.used[pool] ?? 0)));
    const owner = `${this.#id}.${++this.#takes}`;
    const time = now();
    const runnable = [...this.#definitions.values()].filter(({ needsWorker }) => !(needsWorker && isFront));
    const take = this.#pools.map(({ waitsFor }, pool) => {
      const types = runnable.filter((definition) => definition.waitsFor === waitsFor).map(({ type }) => type);
      return takeJobs(owner, time, types, room[pool] ?? 0);
    });
    tenant.isTaking = true;
    for (const [pool, free] of room.entries()) this.#reserve(tenant, pool, free);
    const left = [...room];
    try {
      const registry = { kind: "registry", tenantId: tenant.id } as const;
      if (!tenant.hasCheckedTypes) await this.#checkTypes(tenant);
      const statements = [nextJob(time), ...reviveJob(time), ...take];
      const [[next], , , ...taken] = await storage.transactAndRead<[[{ at: number | null }], [], [], ...TakenJob[][]]>(
        registry,
        statements,
      );
      // A job must see the changes of access that preceded it. Taken jobs have to start, and their own queries report an outage.
      if (this.#shared !== null && taken.flat().length > 0) await this.#options.gateways?.sync().catch(() => undefined);
      if (!this.#takesJobs) {
        const returned = taken.flat().map(({ id }) => postponeJob(id, owner, MOVED, time));
        // Without their conditions, because one of them may have been cancelled.
        if (returned.length > 0) await storage.transact(registry, returned.map(withoutCondition));
        return;
      }
      for (const [pool, jobs] of taken.entries()) {
        left[pool] = (left[pool] ?? 0) - jobs.length;
        for (const job of jobs.sort(byPriority)) this.#start(tenant, pool, job, owner);
      }
      // There may be more than there was room for.
      for (const [pool, { due }] of this.#pools.entries()) if (left[pool] === 0) due.add(tenant);
      if (next.at !== null) tenant.expect(next.at);
    } catch (error) {
      this.#takeAgain(tenant, error);
    }
    tenant.isTaking = false;
    for (const [pool, free] of left.entries()) this.#reserve(tenant, pool, -free);
    this.#takeDue();
  }

  /** Logs the types of a tenant's waiting jobs that this gateway does not know, as after a roll-back. */
  async #checkTypes(tenant: TenantJobs): Promise<void> {
    const { storage, logger } = this.#options;
    const planned = await storage.query<{ type: string }>({ kind: "registry", tenantId: tenant.id }, PLANNED_TYPES, []);
    const jobTypes = planned.map(({ type }) => type).filter((type) => !this.#definitions.has(type));
    if (jobTypes.length > 0) logger.warn({ tenantId: tenant.id, jobTypes }, "jobs wait for a gateway that knows their type");
    tenant.hasCheckedTypes = true;
  }

  /** Changes the number of places that a tenant uses in a pool. */
  #reserve(tenant: TenantJobs, pool: number, count: number): void {
    (this.#pools[pool] as Pool).used += count;
    tenant.used[pool] = (tenant.used[pool] ?? 0) + count;
  }

  #start(tenant: TenantJobs, pool: number, taken: TakenJob, owner: string): void {
    const job = new RunningJob({ ...this.#options, tenantId: tenant.id, taken, owner, isOver: () => this.#isOver });
    tenant.running.set(taken.id, job);
    const { onAttempt, now } = this.#options;
    const onEnd = onAttempt?.(taken.type, taken.attempt === 1 ? now() - taken.planned_at : null);
    const running = job.run(this.#definitions.get(taken.type) as JobDefinition<never>).then(({ outcome, next }) => {
      onEnd?.(outcome);
      this.#running.delete(running);
      // A person may have cancelled the job and run it again before this attempt had ended.
      if (tenant.running.get(taken.id) === job) tenant.running.delete(taken.id);
      this.#reserve(tenant, pool, -1);
      if (this.#isClosing) return;
      if (next !== null) tenant.expect(next);
      // The next job of its lane is due.
      if (taken.lane !== null) tenant.expect(0);
      this.#takeDue();
    });
    this.#running.set(running, tenant.id);
  }
}

function byPriority(left: TakenJob, right: TakenJob): number {
  return left.priority - right.priority || left.number - right.number;
}

/** The runner's knowledge of the jobs of a tenant: those that run, and the time at which the next one is due. */
class TenantJobs {
  readonly id: string;
  readonly running = new Map<string, RunningJob>();
  /** Number of running jobs in each pool, with room that is reserved while jobs are taken. */
  readonly used = [0, 0];
  isTaking = false;
  hasCheckedTypes = false;
  /** Resolves when the jobs that were taken last have started. */
  taking: Promise<void> = Promise.resolve();
  readonly #now: () => number;
  readonly #onDue: () => void;
  #dueAt = Number.POSITIVE_INFINITY;
  #timer: NodeJS.Timeout | undefined;

  constructor(id: string, now: () => number, onDue: () => void) {
    this.id = id;
    this.#now = now;
    this.#onDue = onDue;
  }

  /** Announces that a job is due at a time, in Unix milliseconds. */
  expect(time: number): void {
    if (time >= this.#dueAt) return;
    this.#dueAt = time;
    this.#wait();
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#dueAt = Number.NEGATIVE_INFINITY;
  }

  #wait(): void {
    clearTimeout(this.#timer);
    const wait = this.#dueAt - this.#now();
    if (wait > 0) {
      this.#timer = setTimeout(() => this.#wait(), Math.min(wait, MAX_TIMER_MS)).unref();
      return;
    }
    // Times that are announced from now on may not be considered anymore.
    this.#dueAt = Number.POSITIVE_INFINITY;
    this.#onDue();
  }
}
