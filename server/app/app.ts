import type { AddressInfo } from "node:net";
import { removeEndedJobs } from "../core/jobs/job-retention.ts";
import { Metrics } from "../core/observability/metrics.ts";
import { writeFact } from "../core/platform/gateway-facts.ts";
import type { Drain } from "../features/gateways/drain.ts";
import { createGatewayParts } from "../features/gateways/gateways-module.ts";
import { createTenants } from "../features/tenants/tenants-module.ts";
import type { OpenAccess } from "../identity/people/access/open-access.ts";
import { createSessionParts } from "../sessions/session-parts.ts";
import type { HttpListener } from "../transports/http/http-listener.ts";
import { type CoreOptions, openCore } from "./core.ts";
import { DailySweep } from "./daily-sweep.ts";
import { createOperations } from "./handlers.ts";
import { createServices } from "./modules.ts";
import type { Transports } from "./transports.ts";

/** Dependencies supplied by the caller of `startApp`. */
export interface AppOptions extends Omit<CoreOptions, "metrics" | "now"> {
  listener: HttpListener;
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
  /** Resolves when all tenants were opened, and old data was removed. Requests are served before. */
  opened: Promise<void>;
  /** Text for whoever started the gateway, null if there is none. It may contain a secret, so keep it out of the log. */
  notice: string | null;
  /** Lets running turns end before a shutdown. Call `close` when it is done. */
  drain: Pick<Drain, "begin" | "done">;
  /**
   * Shuts down gracefully: notifies clients, ends turns, and flushes the event log.
   *
   * @param isHandedOver another gateway follows: turns whose agents outlive this one continue
   */
  close(reason: string, isHandedOver?: boolean): Promise<void>;
}

/**
 * Builds every part of the gateway, and serves.
 *
 * @throws StorageError when the data folder cannot be used
 */
export async function startApp({ listener, metrics = new Metrics(), now = Date.now, ...options }: AppOptions): Promise<App> {
  metrics.update = () => metrics.requests.inc({ operation: "Operations.health", status: 200 }, listener.takeAnswered());
  // The storage threads start while the largest library is loaded.
  const [core, { createTransports }] = await Promise.all([openCore({ ...options, metrics, now }), import("./transports.ts")]);
  const parts = createSessionParts(core);
  const services = createServices(core, parts);
  const tenants = await createTenants(core, parts, services);
  const gateways = await createGatewayParts(core, parts, services, { port: listener.address.port, doors: (): Transports => transports });
  const transports = await createTransports(core, parts, services, createOperations(core, parts, services, tenants, gateways), listener);
  await parts.uploads.removeIncoming();
  await parts.hosts.reconnect();
  await core.cluster?.start(parts.directory, core.gate);
  await transports.open();
  const deleteUnusedInstances = () =>
    core.podium?.records.open().catch((error: unknown) => core.observer.warn("", "", "deleting unused instances on Podium failed", error));
  void deleteUnusedInstances();
  core.gateways.onGone(deleteUnusedInstances);
  const { identity = null } = core;
  const notice =
    identity === null ? null : await (await import("../identity/builtin/start-accounts.ts")).startAccounts(identity, core, services, parts);
  const sweep = async () => {
    const tenantIds = await parts.directory.tenants();
    await services.skills.sweepAll(tenantIds);
    await services.retention.sweepAll(tenantIds);
    await removeEndedJobs({ ...core.observer, storage: core.storage, now }, tenantIds);
    await services.notifications.sweep(tenantIds);
    await services.rooms.sweep(tenantIds);
    // Last, because moving files to a bucket can take long.
    await services.uploadedFiles.sweepAll();
  };
  const daily = new DailySweep({ gateways: core.gateways, platform: services.platform, sweep, now });
  // For commands on the same host.
  writeFact(services.platform, "publicUrl", identity?.publicUrl ?? null).catch((error: unknown) => {
    core.observer.warn("", "", "storing a fact failed", error);
  });
  const logged = (work: Promise<void>) => {
    work.catch((error: unknown) => core.observer.warn("", "", "a task in the background failed", error));
  };
  const opening = parts.directory
    .openAll()
    .then(() => core.cluster?.resumed)
    .then(() => parts.hosts.discardRest())
    .then(() => logged(tenants.purges.resumeAll()))
    .then(async () => {
      const tenantIds = await parts.directory.tenants();
      for (const tenantId of tenantIds) services.readers.openTenant(tenantId);
      await services.jobs.openAll(tenantIds);
    })
    .then(async () => {
      const { service, repositories } = services.integrations;
      for (const tenantId of await parts.directory.tenants()) {
        // An operator may have suspended it meanwhile.
        if (!core.gate.isActive(tenantId)) continue;
        await service.openTenant(tenantId);
        await repositories.resume(tenantId);
        await services.automations.openTenant(tenantId);
        await services.search.resume(tenantId);
      }
    })
    // The registries of a cluster are never restored without the index, and each start would add to the log of changes.
    .then(async () => void (await (core.gateways.isCluster ? services.memberships.complete() : services.memberships.fill())))
    .then(() => daily.run());
  logged(opening);
  const sweeping = setInterval(() => logged(daily.run()), daily.intervalMs).unref();
  /** A gateway that others have taken over from commits nothing more. */
  const unlessFenced = (committing: Promise<unknown>) =>
    core.cluster ? Promise.race([committing, core.cluster.fence.closed]) : committing;

  return {
    address: listener.address,
    access: services.access,
    opened: opening,
    notice,
    drain: gateways.drain,
    async close(reason, isHandedOver = false) {
      clearInterval(sweeping);
      parts.owners.close();
      parts.directory.recovery.close();
      core.cluster?.adoption.stop();
      transports.announceShutdown(reason);
      if (core.cluster !== null) await unlessFenced(core.cluster.resumed);
      await Promise.all([services.readers.close(), services.jobs.close(), tenants.purges.close()]);
      await Promise.all([services.integrations.service.close(), services.integrations.repositories.close()]);
      const ending = (await parts.directory.all()).filter((session) => !isHandedOver || !session.outlivesGateway);
      await unlessFenced(Promise.all(ending.map((session) => session.close("shutdown"))));
      if (isHandedOver) parts.hosts.leave();
      await unlessFenced(parts.eventLog.flush());
      if (!isHandedOver) parts.hosts.close();
      await transports.closeConnections();
      await transports.close();
      await unlessFenced(services.rooms.close());
      await services.uploadedFiles.close();
      await services.search.close();
      await services.denials.close();
      if (core.cluster !== null) await unlessFenced(parts.directory.releaseIdle(0));
      // A gateway that has left sends no requests to Podium.
      const agents = [core.catalogue.close(), core.podium?.records.close()];
      if (core.cluster !== null) await unlessFenced(Promise.all(agents));
      await core.cluster?.leave();
      await Promise.all([core.storage.close(), identity?.close(), services.configStore.close(), ...agents]);
      await core.tracing.close();
    },
  };
}
