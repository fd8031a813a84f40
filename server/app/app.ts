import type { AddressInfo } from "node:net";
import { LIMITS } from "../../generated/gateway/limits.ts";
import { waitAtMost } from "../../packages/async/timeout.ts";
import type { NamedModule } from "../core/modules/module.ts";
import type { Logger } from "../core/observability/logger.ts";
import { Metrics } from "../core/observability/metrics.ts";
import { readFact, writeFact } from "../core/platform/gateway-facts.ts";
import type { PlatformDatabase } from "../core/platform/platform-database.ts";
import { DAY_MS, HOUR_MS } from "../core/util/durations.ts";
import { type Gateways, OwnedElsewhereError } from "../core/util/gateways.ts";
import type { Drain } from "../features/gateways/drain.ts";
import type { OpenAccess } from "../identity/people/access/open-access.ts";
import type { SessionDirectory } from "../sessions/directory/session-directory.ts";
import type { HttpListener } from "../transports/http/http-listener.ts";
import { offerAssistant } from "./assistant-setup.ts";
import { type CoreOptions, openCore } from "./core.ts";
import { createModules } from "./modules.ts";
import type { Transports } from "./transports.ts";

/** Maximum time for which requests wait for built-in accounts after a restart, in ms. */
const ACCOUNTS_MS = 30_000;
/** Maximum time for which a shutdown waits for `Module.stop`, in ms. Closing the sessions needs the rest of `shutdownTime`. */
const STOP_MS = 2500;
const SWEEP_CLAIM = { key: "sweep/daily", tenantId: "" };

/** Dependencies supplied by the caller of `startApp`. */
export interface AppOptions extends Omit<CoreOptions, "metrics" | "now"> {
  listener: HttpListener;
  /** Called when all parts are built, before anything is accepted from clients or agents. */
  onBuilt?: (() => Promise<void>) | undefined;
  /** New ones by default. */
  metrics?: Metrics;
  /** Returns the time in Unix milliseconds; `Date.now` by default. */
  now?: () => number;
}

/** A running gateway. */
export interface App {
  /** The address that it listens on. */
  address: AddressInfo;
  /** Everything that is open on behalf of callers. */
  access: OpenAccess;
  /** Resolves when the work of all tenants was continued, and old data was removed. Requests are served before. */
  opened: Promise<void>;
  /** Text for whoever started the gateway, null if there is none. It may contain a secret, so keep it out of the log. */
  notice: string | null;
  /** Lets running turns end before a shutdown. Call `close` when it is done. */
  drain: Pick<Drain, "begin" | "done" | "whenBlocked" | "hasBegun">;
  /**
   * Shuts down gracefully: notifies clients, ends turns, and flushes the event log.
   *
   * @param isHandedOver another gateway follows: turns whose agents outlive this one continue
   */
  close(reason: string, isHandedOver?: boolean): Promise<void>;
  /** Makes the agent hosts kill all agents and their processes. Synchronous, for a process that exits before `close` is done. */
  endAgents(): void;
}

/**
 * Builds every part of the gateway, and serves.
 *
 * @throws StorageError when the data folder cannot be used
 */
export async function startApp({ listener, onBuilt, metrics = new Metrics(), now = Date.now, ...options }: AppOptions): Promise<App> {
  metrics.beforeRead(() => metrics.requests.inc({ operation: "Operations.health", status: 200 }, listener.takeAnswered()));
  // The storage threads start while the largest library is loaded.
  const [core, { createTransports }] = await Promise.all([openCore({ ...options, metrics, now }), import("./transports.ts")]);
  const closing = new AbortController();
  await offerAssistant(core, closing.signal);
  const modules = await createModules(core, listener.address.port, (): Transports => transports);
  const { all, sessions: parts, people, jobs, tenants, settings, gateways } = modules;
  const transports = await createTransports(core, modules, listener);
  await transports.load();
  await onBuilt?.();
  for (const module of all) await module.start?.();
  await parts.hosts.reconnect();
  if (core.cluster !== null) await (await import("../cluster/open-cluster.ts")).startCluster(core.cluster, parts.directory, core.gate);
  await transports.open();
  if (!listener.isInherited) await listener.markReady();
  const deleteUnusedInstances = () =>
    core.podium?.records.open().catch((error: unknown) => core.logger.warn({ error }, "deleting unused instances on Podium failed"));
  void deleteUnusedInstances();
  core.gateways.onGone(deleteUnusedInstances);
  const { identity = null, platform, unlessFenced } = core;
  const accounts = identity && (await import("../identity/builtin/start-accounts.ts"));
  const notice = identity && accounts && (await accounts.startAccounts(identity, modules.contextOf("accounts"), people, parts));
  const sweeper = (hooks: readonly ("sweep" | "sweepFolder")[]) => async () => {
    if (hooks.length === 0) return;
    const tenantIds = await parts.directory.tenants();
    for (const module of all) for (const hook of hooks) await module[hook]?.(tenantIds);
  };
  const { sweeps } = core.storage.files;
  const [sweep, sweepCopies] = [sweeper(sweeps.once), sweeper(sweeps.onEachGateway)];
  const sweepIfOwner = async () => {
    // The store logs an outage.
    if (await core.storage.files.isOwner().catch(() => false)) await sweep();
  };
  const daily = new DailySweep({ gateways: core.gateways, platform, sweep: sweepIfOwner, now });
  // For commands on the same host.
  writeFact(platform, "publicUrl", identity?.publicUrl ?? null).catch((error: unknown) => {
    core.logger.warn({ error }, "storing a fact failed");
  });
  const logged = (work: Promise<void>) => {
    work.catch((error: unknown) => core.logger.warn({ error }, "a task in the background failed"));
  };
  const opening = parts.directory
    .openAll()
    .then(() => core.cluster?.resumed)
    .then(() => parts.hosts.discardRest())
    .then(() => logged(tenants.purges.resumeAll()))
    .then(() => jobs.journalReaders.start())
    .then(() => jobs.runner.start())
    .then(() => startTenants(all, parts.directory, core.logger, closing.signal))
    // The registries of a cluster are never restored without the index.
    .then(async () => void (await (core.gateways.isCluster ? people.memberships.complete() : people.memberships.fill())))
    .then(sweepCopies)
    .then(() => daily.run());
  logged(opening);
  const sweeping = setInterval(() => logged(daily.run()), daily.intervalMs).unref();
  const sweepingCopies = setInterval(() => logged(sweepCopies()), DAY_MS).unref();
  if (listener.isInherited) {
    // Requests with a token would fail until then.
    if (identity !== null) await waitAtMost(identity.settled(), ACCOUNTS_MS);
    await listener.markReady();
  }

  return {
    address: listener.address,
    access: people.access,
    opened: opening,
    notice,
    drain: gateways.drain,
    endAgents: () => parts.hosts.close(),
    async close(reason, isHandedOver = false) {
      closing.abort();
      clearInterval(sweeping);
      clearInterval(sweepingCopies);
      parts.owners.close();
      parts.directory.recovery.close();
      core.cluster?.adoption.stop();
      const moved = core.cluster?.placement.stop();
      transports.announceShutdown(reason);
      const ending = async () => (await parts.directory.all()).filter((session) => !isHandedOver || !session.outlivesGateway);
      // A queued turn that started from now on would fail, instead of waiting for the next gateway.
      void ending().then((sessions) => {
        for (const session of sessions) session.drain();
      });
      if (core.cluster !== null) await unlessFenced(Promise.all([core.cluster.resumed, moved]));
      if (isHandedOver) {
        // The next gateway would start the turns behind a commit before its client repeats it.
        const changes = (await parts.directory.all()).map((session) => session.drainChange());
        await waitAtMost(Promise.all(changes), LIMITS.shutdownTime / 2);
      }
      await Promise.all([jobs.journalReaders.close(), jobs.runner.close(), tenants.purges.close()]);
      await stopModules(all, core.logger);
      await unlessFenced(Promise.all((await ending()).map((session) => session.close("shutdown"))));
      if (isHandedOver) parts.hosts.leave();
      await unlessFenced(parts.eventLog.flush());
      if (!isHandedOver) parts.hosts.close();
      await transports.closeConnections();
      await transports.close();
      await Promise.all(all.map((module) => module.close?.()));
      if (core.cluster !== null) await unlessFenced(parts.directory.releaseIdle(0));
      // A gateway that has left sends no requests to Podium.
      const agents = [core.catalogue.close(), core.podium?.records.close()];
      if (core.cluster !== null) await unlessFenced(Promise.all(agents));
      await core.cluster?.leave();
      await Promise.all([core.storage.close(), identity?.close(), settings.configStore.close(), ...agents]);
      await core.tracing.close();
    },
  };
}

/**
 * Calls `stop` of each module. A slow one, which for example removes a large folder, continues in the background. If the process exits
 * first, it leaves no more behind than after a kill. Never rejects, because the sessions still have to be closed and flushed.
 */
export async function stopModules(modules: readonly NamedModule[], logger: Pick<Logger, "warn">, waitMs = STOP_MS): Promise<void> {
  const pending = new Set(modules);
  const stop = async (module: NamedModule) => {
    try {
      await module.stop?.();
    } catch (error) {
      logger.warn({ part: module.name, error }, "stopping a part failed");
    }
    pending.delete(module);
  };
  await waitAtMost(Promise.all(modules.map(stop)), waitMs);
  if (pending.size > 0) logger.warn({ parts: [...pending].map(({ name }) => name) }, "shutdown continues before all parts have stopped");
}

/** Calls `startTenant` of each module for the tenants that need it. Logs failures, so that they do not affect other tenants. */
async function startTenants(
  modules: readonly NamedModule[],
  directory: Pick<SessionDirectory, "tenants" | "isActive">,
  logger: Logger,
  closing: AbortSignal,
): Promise<void> {
  const starting = modules.filter(({ startTenant }) => startTenant !== undefined);
  const needs = await Promise.all(starting.map(async (module) => new Set(await (module.tenantsToStart?.() ?? directory.tenants()))));
  // Tenant by tenant, because only a limited number of registry files stay open.
  for (const tenantId of new Set(needs.flatMap((tenantIds) => [...tenantIds]))) {
    for (const [index, module] of starting.entries()) {
      if (closing.aborted) return;
      if (!needs[index]?.has(tenantId) || !directory.isActive(tenantId)) continue;
      await module
        .startTenant?.(tenantId)
        .catch((error: unknown) => logger.warn({ tenantId, part: module.name, error }, "continuing the work of a tenant failed"));
    }
  }
}

interface DailySweepOptions {
  readonly gateways: Gateways;
  readonly platform: PlatformDatabase;
  /** Removes old data of all tenants. */
  readonly sweep: () => Promise<void>;
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
}

/** Removes old data once a day. A gateway that is alone also does so at each start; in a cluster, the first one that finds it due does. */
export class DailySweep {
  /** Interval at which to call `run`, in ms. */
  readonly intervalMs: number;
  readonly #options: DailySweepOptions;
  #isRunning = false;

  constructor(options: DailySweepOptions) {
    this.#options = options;
    this.intervalMs = options.gateways.isCluster ? HOUR_MS : DAY_MS;
  }

  async run(): Promise<void> {
    const { gateways, sweep } = this.#options;
    if (!gateways.isCluster) return sweep();
    if (this.#isRunning) return;
    this.#isRunning = true;
    try {
      if (await this.#isDue()) await this.#runClaimed();
    } catch (error) {
      if (!(error instanceof OwnedElsewhereError)) throw error;
    } finally {
      this.#isRunning = false;
    }
  }

  /** @throws OwnedElsewhereError */
  async #runClaimed(): Promise<void> {
    const { gateways, platform, sweep, now } = this.#options;
    await gateways.claim(SWEEP_CLAIM);
    try {
      // Another gateway may have finished meanwhile.
      if (!(await this.#isDue())) return;
      const began = now();
      await sweep();
      await writeFact(platform, "sweptAt", String(began));
    } finally {
      await gateways.release(SWEEP_CLAIM.key);
    }
  }

  async #isDue(): Promise<boolean> {
    const { platform, now } = this.#options;
    // A time far ahead comes from a clock that was wrong.
    return Math.abs(now() - Number(await readFact(platform, "sweptAt"))) >= DAY_MS;
  }
}
