import { expect, test, vi } from "vitest";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { outcomeOf, stub } from "../../core/request/testing/access-checks.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import { ALONE } from "../../core/util/gateways.ts";
import { TEST_SECRETS } from "../../identity/people/testing/test-people.ts";
import { Credentials, USE_INTERVAL_MS } from "./credentials.ts";
import { TenantsRotation } from "./key-rotation.ts";
import { deleteCredentialsOf, PERSONAL_SECRETS, PersonalCredentials } from "./personal-credentials.ts";
import { sealedColumn } from "./sealed-column.ts";

const BOB = { tenantId: "acme", userId: "bob" };
const EVE = { tenantId: "acme", userId: "eve" };

test("a personal credential notes its use seldom, and its changes touch no other one", async () => {
  const { storage } = await openTestStorage();
  let now = 0;
  const credentials = new PersonalCredentials({ storage, secrets: TEST_SECRETS, now: () => now, logger: testLog() });
  const flush = () => storage.transact({ kind: "registry", tenantId: "acme" }, []);
  await flush();
  const write = (person: typeof BOB, name: string) => credentials.write(person, { name, value: name }, {}, BY_GATEWAY);
  await write(BOB, "B");
  await write(BOB, "A");
  await write(EVE, "A");
  const uses: unknown[] = [];
  for (now of [USE_INTERVAL_MS, 2 * USE_INTERVAL_MS - 1, 2 * USE_INTERVAL_MS]) {
    await credentials.use("acme", (await credentials.read(BOB, "A")) ?? expect.unreachable());
    await flush();
    uses.push(...(await credentials.list(BOB)).map(({ lastUsedAt }) => lastUsedAt));
  }
  expect(uses).toEqual([300_000, null, 300_000, null, 600_000, null]);
  const records = await sealedColumn(storage, PERSONAL_SECRETS)("acme");
  expect(await Promise.all(records.map(({ owner, sealed }) => TEST_SECRETS.open(owner, sealed)))).toHaveLength(3);
  const [first] = records;
  expect([await first?.replace("newer"), await first?.replace("late")]).toEqual([true, false]);
  expect(await write(BOB, "A")).toMatchObject({ isNew: false, credential: { lastUsedAt: now, updatedAt: now } });
  await credentials.delete(BOB, "A", {}, BY_GATEWAY);
  expect(await credentials.list(BOB)).toMatchObject([{ name: "B" }]);
  await storage.transact({ kind: "registry", tenantId: "acme" }, [deleteCredentialsOf("bob")]);
  expect([await credentials.list(BOB), await credentials.list(EVE)]).toMatchObject([[], [{ name: "A" }]]);
});

test("the use of a tenant's credential is noted seldom, and again after its deletion; a rotation overwrites no change", async () => {
  let now = 0;
  const entryOf = async (tenantId: string) => ({
    key: "A",
    version: 7,
    value: { sealed: await TEST_SECRETS.seal({ tenantId, name: "credentials/A" }, "value"), revision: "r" },
  });
  const [set, batch] = [vi.fn(), vi.fn()];
  const tenant = async (tenantId: string) => {
    const entry = await entryOf(tenantId);
    return { set, batch, read: async () => ({ entry }), readNow: async () => [entry], contents: async () => ({ entries: [entry] }) };
  };
  const tenants = { acme: await tenant("acme"), globex: await tenant("globex") };
  const store = { mayHaveEntries: async () => true, tenant: async (tenantId: "acme" | "globex") => tenants[tenantId] };
  const credentials = new Credentials({ store: stub(store), secrets: TEST_SECRETS, now: () => now, logger: testLog() });
  for (now of [300_000, 599_999, 600_000]) await credentials.find("acme", "A");
  await credentials.find("globex", "A");
  await credentials.delete("acme", "A", { userId: "ada", actor: "ada", check: () => undefined });
  expect(batch.mock.lastCall?.[0]).toMatchObject([{ op: "delete", cas: 7 }, { op: "delete" }]);
  await credentials.find("acme", "A");
  const [record] = await credentials.sealedRecords("acme");
  expect(set.mock.calls.map(([, , time]) => time)).toEqual([300_000, 600_000, 600_000, 600_000]);
  set.mockRejectedValue(new GatewayError("VERSION_CONFLICT", ""));
  expect(await record?.replace("newer")).toBe(false);
  expect(set.mock.lastCall?.slice(2)).toMatchObject([{ sealed: "newer", revision: "r" }, { cas: 7 }]);
});

test("a rotation of several tenants adds up, opens no closed one, and needs the same key on every gateway", async () => {
  const [transact, openTenant, serve] = [vi.fn(), vi.fn(), vi.fn()];
  const counts: Record<string, number> = { current: 0, active: 2, closed: 3 };
  const rotate = async (tenantId: string) => ({ reencrypted: counts[tenantId], unreadable: [tenantId] });
  const rotation = new TenantsRotation(
    stub({
      rotation: { currentKeyId: async () => "new", rotate },
      gateways: { ...ALONE, serve },
      storage: { transact, files: { keys: {} } },
      sessions: { openTenant, isActive: (tenantId: string) => tenantId !== "closed" },
    }),
  );
  const tenantIds = Object.keys(counts);
  expect(await rotation.rotate(tenantIds, BY_GATEWAY, stub({}))).toEqual({ keyId: "new", reencrypted: 5, unreadable: tenantIds });
  expect(transact.mock.calls.map(([{ tenantId }]) => tenantId)).toEqual(["active", "closed"]);
  expect(openTenant.mock.calls.flat()).toEqual(["current", "active"]);
  expect(await outcomeOf(() => serve.mock.lastCall?.[1]("old"))).toMatch(/^CONFLICT: .*different keys/);
});

test("only an operator rotates the key of all tenants", async () => {
  const rotationFor = (isOperator: boolean) =>
    new TenantsRotation(
      stub({ gateways: ALONE, operators: { includes: async () => isOperator }, sessions: { storedTenants: async () => ["acme"] } }),
    );
  expect(await outcomeOf(() => rotationFor(false).tenantsOf(stub(BOB)))).toMatch(/^FORBIDDEN: Only operators/);
  expect(await rotationFor(true).tenantsOf(stub(BOB))).toEqual(["acme"]);
});
