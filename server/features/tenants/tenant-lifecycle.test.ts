import { existsSync } from "node:fs";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { Backoff } from "../../../packages/async/backoff.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { TenantGate } from "../../core/platform/tenant-gate.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { Member } from "../../core/request/membership.ts";
import { outcomeOf, stub } from "../../core/request/testing/access-checks.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { registerSession } from "../../core/storage/testing/test-storage.ts";
import { ALONE } from "../../core/util/gateways.ts";
import { callOf, openPeople } from "../../identity/people/testing/test-people.ts";
import { loadClosedTenants } from "./closed-tenants.ts";
import { FlagStore } from "./flag-store.ts";
import { Purges } from "./purges.ts";
import { TenantData } from "./tenant-data.ts";
import { TenantLifecycle, type TenantPart } from "./tenant-lifecycle.ts";
import { newTenant, TenantStore, writeTenant } from "./tenant-store.ts";
import { TenantsOperations } from "./tenants-operations.ts";

async function open(parts: TenantPart[] = []) {
  const opened = await openPeople(true);
  const { platform, storage, gate, clock, people } = opened;
  const store = new TenantStore({ platform, storage, sessions: { storedTenants: () => storage.registries() } });
  const common = { storage, platform, gateways: ALONE, store, gate, now: () => clock.now, logger: testLog() };
  const lifecycle = new TenantLifecycle({ ...common, parts: () => parts });
  const flags = new FlagStore(platform);
  const tenants = new TenantsOperations({
    ...common,
    lifecycle,
    flags,
    purges: { begin: () => undefined, progressOf: () => ({ step: "stop" }) },
    operators: people.operators,
    invitations: people.invitations,
    sessions: { openTenant: async (tenantId) => void (await storage.transact({ kind: "registry", tenantId }, [])) },
    hasAccounts: true,
  });
  return { ...opened, common, store, flags, tenants };
}

test("parts stop in their order and resume in the opposite one, also after a failure, and only an archive keeps its totals", async () => {
  const calls: string[] = [];
  const part = (name: string): TenantPart => ({
    name,
    async stop() {
      if (calls.push(`stop ${name}`) === 1) throw new Error("not now");
    },
    resume: async () => void calls.push(`resume ${name}`),
  });
  const { tenants, store, gate, clock, add, change } = await open([part("a"), part("b")]);
  const [acme, joinedAt] = [{ tenantId: "acme" }, clock.now];
  await add("bob", "member");
  expect(await outcomeOf(() => tenants.suspend(acme, callOf()))).toMatch(/^INTERNAL: .*failed to stop these parts: a\./);
  expect(gate.closedState("acme")).toBe("suspended");
  await change("UPDATE members SET removed = 1 WHERE user_id = 'bob'");
  expect(await tenants.suspend(acme, callOf())).toMatchObject({ headers: { etag: '"2"' }, body: { totals: { members: 1 } } });
  await tenants.resume(acme, callOf());
  expect(calls).toEqual(["stop a", "stop b", "stop a", "stop b", "resume b", "resume a"]);
  await tenants.archive(acme, callOf());
  await add("eve", "member");
  expect((await tenants.read(acme)).body.totals).toMatchObject({ members: 1 });
  await tenants.update({ ...acme, body: { name: "Acme" } }, callOf());
  for (const _time of [1, 2]) await tenants.update({ ...acme, body: { note: "Note" } }, callOf());
  expect(await store.read("acme")).toMatchObject({
    name: "Acme",
    note: "Note",
    version: 6,
    createdAt: joinedAt,
    stateChangedAt: joinedAt + 1,
  });
});

test("an operator gets a link for a week only into an active, empty tenant, and cannot purge the tenant of their sign-in", async () => {
  const { tenants, storage, flags, clock } = await open();
  await tenants.create(stub({ body: { id: "lab" } }), callOf());
  const invite = () => tenants.invite({ tenantId: "lab" }, callOf());
  expect(Date.parse((await invite()).body.expiresAt) - clock.now).toBe(7 * 86_400_000);
  await tenants.suspend({ tenantId: "lab" }, callOf());
  expect(await outcomeOf(invite)).toMatch(/^CONFLICT: .*Resume it first/);
  await tenants.resume({ tenantId: "lab" }, callOf());
  await registerSession(storage, "lab");
  expect(await outcomeOf(invite)).toMatch(/^CONFLICT/);

  const all = [{ name: "all", percentage: 100 }];
  const versions: number[] = [];
  for (const written of [all, all, [], all]) versions.push((await flags.write(written, BY_GATEWAY, 1)).version);
  expect(versions).toEqual([2, 2, 3, 4]);
  const purge = (tenantId: string, own: string) =>
    tenants.purge({ tenantId, body: { name: tenantId } }, callOf(new Member("olga", own, "", "owner")));
  expect(await outcomeOf(() => purge("lab", "lab"))).toMatch(/^CONFLICT: You are signed in/);
  expect((await purge("lab", "acme")).body).toMatchObject({
    state: "purging",
    flags: [],
    totals: { sessions: 1 },
    purge: { step: "stop" },
  });
  expect(await outcomeOf(() => purge("acme", "lab"))).toMatch(/^CONFLICT: .*was purged/);
  expect(await outcomeOf(() => tenants.resume({ tenantId: "lab" }, callOf()))).toMatch(/^CONFLICT: .*cannot be undone/);
});

test("a purge continues with the step that was not completed, stops its tenant once, and leaves other tenants", async () => {
  const { common, storage, platform, store, gate } = await open();
  const states = { acme: "purging", archived: "archived", emptied: "purging", gone: "purged" } as const;
  await platform.transact(Object.entries(states).map(([id, state]) => writeTenant({ ...newTenant(id, 1), state, purgedSteps: ["a"] })));
  const loaded = new TenantGate();
  const seal = vi.spyOn(storage, "seal");
  await loadClosedTenants(storage, loaded, common.logger);
  expect(Object.keys(states).map((tenantId) => loaded.closedState(tenantId))).toEqual(Object.values(states));
  expect(seal.mock.calls.flat()).toEqual(["emptied", "gone"]);
  await platform.transact([writeTenant(newTenant("emptied", 1))]);

  const [calls, published]: [string[], unknown[]] = [[], []];
  const errors = [new Error("/secret"), new GatewayError("CONFLICT", "Not now.")];
  const step = (name: string) => ({
    name,
    async run(tenantId: string) {
      calls.push(`${name} ${tenantId}`);
      if (name === "c" && errors.length > 0) throw errors.shift();
    },
  });
  vi.spyOn(Backoff.prototype, "next").mockReturnValue(0);
  const released = Promise.withResolvers<void>();
  const gateways = {
    ...ALONE,
    publish: async (_topic: string, data: unknown) => void published.push(data),
    release: async () => released.resolve(),
  };
  const purges = new Purges({ ...common, gateways, lifecycle: { stop: step("stop").run }, steps: () => [..."abc"].map(step) });
  await purges.resumeAll();
  purges.begin("acme");
  await released.promise;
  expect(calls).toEqual(["stop acme", "b acme", "c acme", "c acme", "c acme"]);
  const failures = ["The gateway's log has the cause.", "Not now."].map((error) => ({ step: "c", error }));
  expect(published).toEqual([{ step: "b" }, { step: "c" }, ...failures].map((progress) => ["acme", progress]));
  expect([gate.closedState("acme"), await store.read("acme")]).toMatchObject(["purged", { state: "purged", purgedSteps: [], version: 2 }]);
  await purges.close();
});

test("a purge takes the accounts, damaged commits, deleted sessions and caches of its tenant only", async () => {
  const { storage, platform, people, add } = await open();
  const { layout } = storage;
  for (const userId of ["gil", "olga", "opal"]) await add(userId, "member");
  await add("gil", "owner", null, "globex");
  await platform.transact([{ sql: "INSERT INTO operators VALUES ('opal', '', 1)", params: [] }]);
  const sessions = { isStored: async (tenantId: string) => tenantId !== "acme" };
  const data = new TenantData({ storage, platform, index: people.memberships, members: people.members, sessions });
  expect(await data.exclusiveMembers("acme", ["olga"])).toEqual(["ada"]);

  const [deleted, other] = [crypto.randomUUID(), crypto.randomUUID()];
  const pathsOf = (tenantId: string, id: string) => [layout.trashed(tenantId, id), layout.session(id), layout.tenantCaches(tenantId)];
  const paths = [...pathsOf("acme", deleted), ...pathsOf("globex", other)];
  for (const path of paths) await mkdir(path, { recursive: true });
  for (const tenantId of ["acme", "globex"]) await writeFile(join(layout.journal, `${tenantId}.damaged`), `of ${tenantId}`);
  await data.removeCommits("acme");
  const release = vi.fn(async () => undefined);
  await data.removeSessions("acme", release);
  await data.removeFolder("acme");
  expect(paths.map((path) => existsSync(path))).toEqual([false, false, false, true, true, true]);
  expect((await readdir(layout.journal)).filter((name) => name.endsWith(".damaged"))).toEqual(["globex.damaged"]);
  expect(release.mock.calls).toEqual([[deleted]]);
  await expect(storage.transact({ kind: "registry", tenantId: "acme" }, [])).rejects.toThrow();
});
