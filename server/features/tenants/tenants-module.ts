import { setTimeout as delay } from "node:timers/promises";
import type { Jobs } from "../../core/modules/jobs-module.ts";
import type { Module, ModuleContext, PurgeStep } from "../../core/modules/module.ts";
import { onAllGateways } from "../../core/util/gateways.ts";
import type { BuiltinIdentity } from "../../identity/builtin/builtin-identity.ts";
import type { People } from "../../identity/people/people-module.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { FlagStore } from "./flag-store.ts";
import { FlagsOperations } from "./flags-operations.ts";
import { Purges } from "./purges.ts";
import { TenantData } from "./tenant-data.ts";
import { TenantLifecycle, type TenantPart } from "./tenant-lifecycle.ts";
import { TenantStore } from "./tenant-store.ts";
import { TenantsOperations } from "./tenants-operations.ts";

interface Needs {
  readonly parts: SessionParts;
  readonly people: People;
  readonly jobs: Jobs;
  /** The built-in identity provider; null if people sign in elsewhere. */
  readonly identity: BuiltinIdentity | null;
  /** Null for a single gateway. */
  readonly cluster: { dropTenant(tenantId: string): Promise<unknown> } | null;
  /** Step of a purge that follows all others; null for a single gateway. */
  readonly lastStep: PurgeStep | null;
}

/** Services with which a cluster follows the changes of tenants. */
export interface Tenants {
  readonly lifecycle: TenantLifecycle;
  readonly purges: Purges;
}

interface Parts extends ModuleContext, Omit<Needs, "parts" | "jobs">, Jobs {
  readonly sessions: SessionParts;
  readonly data: TenantData;
}

/** Time for which stopping a tenant waits for requests that are being handled, in ms. */
const REQUESTS_MS = 30_000;

/** Lets operators manage tenants and flags. Calls the tenant hooks and purge steps of all modules. */
export function tenantsModule(context: ModuleContext, { parts: sessions, people, jobs: { runner, journalReaders }, ...options }: Needs) {
  const { storage, platform, gateways, config, now } = context;
  const { directory, broadcaster } = sessions;
  const { operators, invitations, members, memberships: index } = people;
  const store = new TenantStore({ platform, storage, sessions: directory });
  const parts = {
    ...context,
    ...options,
    runner,
    journalReaders,
    sessions,
    people,
    data: new TenantData({ storage, platform, index, members, sessions: directory }),
  };
  const lifecycle = new TenantLifecycle({ ...context, store, parts: () => tenantParts(parts) });
  const steps = purgeSteps(parts);
  const purges = new Purges({ ...context, store, lifecycle, steps });
  const flags = new FlagStore(platform);
  const hasAccounts = config.builtinIdentity !== null;
  return {
    lifecycle,
    purges,
    operations: {
      tenants: new TenantsOperations({
        platform,
        store,
        lifecycle,
        purges,
        flags,
        operators,
        invitations,
        hasAccounts,
        now,
        sessions: directory,
      }),
      flags: new FlagsOperations({ store: flags, changes: gateways.queue("flags"), broadcaster, sessions: directory, now }),
    },
  } satisfies Module & Tenants;
}

/** Returns the parts of the gateway in the order in which they stop: first what starts work, last what stores its results. */
function tenantParts({ gate, modules, identity, runner, journalReaders, sessions, people, data }: Parts): TenantPart[] {
  const { directory, eventLog } = sessions;
  const refreshProviders = async () => identity?.companiesChanged();
  return [
    { name: "connections", stop: async () => people.access.endClosedTenants() },
    { name: "jobs", stop: (tenantId) => runner.stopTenant(tenantId), resume: (tenantId) => runner.openTenant(tenantId) },
    {
      name: "journal readers",
      stop: (tenantId) => journalReaders.stopTenant(tenantId),
      resume: async (tenantId) => journalReaders.openTenant(tenantId),
    },
    { name: "sign-in providers", stop: refreshProviders, resume: refreshProviders },
    // Reversed, so that modules resume in the order of their list.
    ...modules.map(({ name, stopTenant, startTenant }) => ({ name, stop: stopTenant, resume: startTenant })).toReversed(),
    {
      name: "sessions",
      async stop(tenantId) {
        await directory.stopTenant(tenantId);
        const isLate = await Promise.race([gate.whenIdle(tenantId).then(() => false), delay(REQUESTS_MS, true, { ref: false })]);
        // Those requests may have loaded further sessions.
        await directory.stopTenant(tenantId);
        // A purge must not remove files that a request still writes.
        if (isLate) throw new Error(`Requests of the tenant have not ended within ${REQUESTS_MS / 1000} s.`);
      },
      resume: (tenantId) => directory.resumeTenant(tenantId),
    },
    ...modules.map(({ name, closeTenant }) => ({ name, stop: closeTenant })),
    {
      name: "databases",
      async stop(tenantId) {
        await eventLog.flush();
        await data.close(
          tenantId,
          (await directory.ofTenant(tenantId)).map(({ record }) => record.id),
        );
      },
    },
  ];
}

/** Returns a function that lists the steps of a purge. The registry is removed late, because earlier steps read from it what there is. */
function purgeSteps({ gateways, config, modules, identity, cluster, lastStep, sessions, people, data }: Parts): () => PurgeStep[] {
  const removeCommits = onAllGateways(gateways, "purge.journal", (tenantId: string) => data.removeCommits(tenantId));
  const forget = onAllGateways(gateways, "purge.memory", async (tenantId: string) => {
    people.companies.changed(tenantId);
    await sessions.directory.forgetTenant(tenantId);
    await people.apiKeys.forgetOwner(tenantId);
  });
  return () => [
    { name: "journal", run: removeCommits },
    {
      name: "sessions",
      async run(tenantId) {
        await forget(tenantId);
        await data.removeSessions(tenantId, async (sessionId) => sessions.podium?.records.releaseSession(sessionId));
      },
    },
    ...modules.flatMap(({ purge }) => purge ?? []),
    {
      name: "keys",
      async run(tenantId) {
        await people.keyFiles.removeTenant(tenantId);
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
        await cluster?.dropTenant(tenantId);
        await data.removeFolder(tenantId);
      },
    },
    { name: "platform", run: (tenantId) => data.removePlatformRows(tenantId) },
    ...(lastStep === null ? [] : [lastStep]),
  ];
}
