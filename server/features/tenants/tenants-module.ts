import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Core } from "../../app/core.ts";
import type { Services } from "../../app/modules.ts";
import type { TenantPart } from "../../core/platform/tenant-gate.ts";
import { onAllGateways } from "../../core/util/on-all-gateways.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { FlagStore } from "./flag-store.ts";
import { FlagsOperations } from "./flags-operations.ts";
import { type PurgeStep, Purges } from "./purges.ts";
import { TenantData } from "./tenant-data.ts";
import { TenantLifecycle } from "./tenant-lifecycle.ts";
import { TenantStore } from "./tenant-store.ts";
import { TenantsOperations } from "./tenants-operations.ts";

/** Parts of the gateway by which operators manage tenants. */
export interface Tenants {
  readonly operations: TenantsOperations;
  readonly flags: FlagsOperations;
  readonly purges: Purges;
}

/** Time for which stopping a tenant waits for requests that are being handled, in ms. */
const REQUESTS_MS = 30_000;

export async function createTenants(core: Core, parts: SessionParts, services: Services): Promise<Tenants> {
  const { storage, gate, gateways, config, now } = core;
  const { warn } = core.observer;
  const { directory, broadcaster } = parts;
  const { platform, operators, invitations, members, memberships: index } = services;
  const store = new TenantStore({ platform, storage, withRegistry: () => directory.storedTenants() });
  const isMember = async (tenantId: string, userId: string) =>
    (await directory.storedTenants()).includes(tenantId) && (await members.read(tenantId, userId))?.removed === 0;
  const data = new TenantData({ storage, platform, index, isMember });
  const lifecycle = new TenantLifecycle({ platform, gateways, store, gate, parts: () => allParts(core, parts, services, data), now, warn });
  const lastSteps: PurgeStep[] = [];
  const steps = purgeSteps(core, parts, services, data, lastSteps);
  const purges = new Purges({ platform, gateways, store, gate, stop: (tenantId) => lifecycle.stop(tenantId), steps, now, warn });
  const flags = new FlagStore(platform);
  const hasAccounts = config.builtinIdentity !== null;
  const shared = { platform, store, lifecycle, purges, flags, operators, invitations, hasAccounts, now };
  const tenants = {
    operations: new TenantsOperations({ ...shared, sessions: directory }),
    flags: new FlagsOperations({ store: flags, changes: gateways.queue("flags"), broadcaster, tenants: () => directory.tenants(), now }),
    purges,
  };
  if (core.cluster === null) return tenants;
  const { joinTenants } = await import("../../cluster/tenants/join-tenants.ts");
  const { access, roleChanges, apiKeys, companies } = services;
  const onProviders = (tenantId: string) => {
    companies.changed(tenantId);
    core.identity?.companiesChanged();
  };
  const ofPeople = { access, members, roleChanges, apiKeys: apiKeys.directory, budgets: parts.budgets, onProviders };
  lastSteps.push(await joinTenants(core.cluster, { ...ofPeople, ...tenants, gate, lifecycle, warn }));
  return tenants;
}

/** Returns the parts of the gateway in the order in which they stop: first what starts work, last what stores its results. */
function allParts({ gate, identity }: Core, { directory, eventLog }: SessionParts, services: Services, data: TenantData): TenantPart[] {
  const { access, jobs, readers, integrations, automations } = services;
  const loadedSessions = async (tenantId: string) => (await directory.ofTenant(tenantId)).map(({ record }) => record.id);
  const refreshProviders = async () => identity?.companiesChanged();
  return [
    { name: "connections", stop: async () => access.endClosedTenants() },
    { name: "jobs", stop: (tenantId) => jobs.stopTenant(tenantId), resume: (tenantId) => jobs.openTenant(tenantId) },
    { name: "journal readers", stop: (tenantId) => readers.stopTenant(tenantId), resume: async (tenantId) => readers.openTenant(tenantId) },
    { name: "automations", resume: (tenantId) => automations.openTenant(tenantId) },
    { name: "sign-in providers", stop: refreshProviders, resume: refreshProviders },
    {
      name: "integrations",
      stop: (tenantId) => integrations.service.stopTenant(tenantId),
      async resume(tenantId) {
        await integrations.service.openTenant(tenantId);
        await integrations.repositories.resume(tenantId);
      },
    },
    {
      name: "sessions",
      async stop(tenantId) {
        await directory.stopTenant(tenantId);
        const isLate = await Promise.race([gate.whenIdle(tenantId).then(() => false), delay(REQUESTS_MS, true, { ref: false })]);
        // Those requests may have loaded further sessions.
        await directory.stopTenant(tenantId);
        await Promise.all((await loadedSessions(tenantId)).map((sessionId) => integrations.repositories.end(sessionId)));
        // A purge must not remove files that a request still writes.
        if (isLate) throw new Error(`Requests of the tenant have not ended within ${REQUESTS_MS / 1000} s.`);
      },
      resume: (tenantId) => directory.resumeTenant(tenantId),
    },
    ...gate.parts,
    {
      name: "databases",
      async stop(tenantId) {
        await eventLog.flush();
        await data.close(tenantId, await loadedSessions(tenantId));
      },
    },
  ];
}

/** Returns a function that lists the steps of a purge. The registry is removed late, because earlier steps read from it what there is. */
function purgeSteps(
  core: Core,
  { directory }: SessionParts,
  services: Services,
  data: TenantData,
  last: readonly PurgeStep[],
): () => PurgeStep[] {
  const { gate, gateways, storage, podium, identity, config } = core;
  const { apiKeys, configStore, companies } = services;
  const removeCommits = onAllGateways(gateways, "purge.journal", (tenantId: string) => data.removeCommits(tenantId));
  const forget = onAllGateways(gateways, "purge.memory", async (tenantId: string) => {
    companies.changed(tenantId);
    await directory.forgetTenant(tenantId);
    await apiKeys.directory.forgetOwner(tenantId);
  });
  return () => [
    { name: "journal", run: removeCommits },
    {
      name: "sessions",
      async run(tenantId) {
        await forget(tenantId);
        await data.removeSessions(tenantId, async (sessionId) => podium?.records.releaseSession(sessionId));
      },
    },
    ...gate.parts.flatMap((part) => (part.purge === undefined ? [] : { name: part.name, run: part.purge.bind(part) })),
    {
      name: "configuration",
      async run(tenantId) {
        const folder = storage.layout.tenant(tenantId);
        await mkdir(folder, { recursive: true });
        await configStore.purge(tenantId, join(folder, "configuration.part"));
      },
    },
    {
      name: "keys",
      async run(tenantId) {
        await apiKeys.files.removeTenant(tenantId);
        await forget(tenantId);
      },
    },
    {
      name: "accounts",
      async run(tenantId) {
        await identity?.erase(tenantId, await data.exclusiveMembers(tenantId, config.operators ?? []));
      },
    },
    {
      name: "registry",
      async run(tenantId) {
        await core.cluster?.dropTenant(tenantId);
        await data.removeFolder(tenantId);
      },
    },
    { name: "platform", run: (tenantId) => data.removePlatformRows(tenantId) },
    ...last,
  ];
}
