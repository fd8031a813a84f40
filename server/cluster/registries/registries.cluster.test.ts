import pg from "pg";
import { expect, inject, onTestFinished, test } from "vitest";
import { BY_GATEWAY, journalEntry } from "../../core/storage/journal-entry.ts";
import type { Cluster } from "../cluster.ts";
import { startCuttingProxy } from "../testing/cutting-proxy.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

const registry = (tenantId = "acme") => ({ kind: "registry", tenantId }) as const;
const statement = (sql: string, ...params: string[]) => ({ sql, params });
const entry = () => journalEntry(BY_GATEWAY, { type: "budget.changed", subject: "test", data: {} });

/** Reads a number and stores the next one. Without the lock of the tenant, concurrent transactions would read the same. */
const COUNT = `INSERT INTO journal_sources SELECT 'test', coalesce(max(position), 0) + 1 FROM journal_sources WHERE id = 'test'
  ON CONFLICT (id) DO UPDATE SET position = excluded.position RETURNING position`;
const count = async ({ storage }: Cluster, tenantId?: string) =>
  (await storage.transactAndRead<[[{ position: number }]]>(registry(tenantId), [statement(COUNT), entry()]))[0][0].position;
const counted = ({ storage }: Cluster, tenantId?: string) =>
  storage.query(registry(tenantId), "SELECT * FROM journal_sources WHERE id = 'test'", []);

test("the transactions of a tenant run one after the other on all gateways, until it is purged", async () => {
  const cluster = await startTestCluster();
  const [{ cluster: first }, { cluster: second }] = await Promise.all([cluster.start(), cluster.start()]);
  const results: number[] = [];
  const countOften = async (gateway: Cluster, tenants: string[]) => {
    for (let round = 0; round < 25; round++) results.push(...(await Promise.all(tenants.map((tenantId) => count(gateway, tenantId)))));
  };
  await Promise.all([countOften(first, ["acme", "globex"]), countOften(second, ["globex", "acme"])]);
  const numbers = Array.from({ length: 50 }, (_, index) => index + 1);
  expect(results.sort((left, right) => left - right)).toEqual(numbers.flatMap((number) => [number, number]));
  const journal = await first.storage.query<{ sequence: number }>(registry(), "SELECT sequence FROM journal ORDER BY sequence", []);
  expect(journal.map(({ sequence }) => sequence)).toEqual(numbers);
  expect(await cluster.query("SELECT deadlocks FROM pg_stat_database WHERE datname = current_database()")).toEqual([{ deadlocks: "0" }]);

  await first.dropTenant("acme");
  const { cluster: later } = await cluster.start();
  for (const gateway of [second, later]) {
    await expect(count(gateway)).rejects.toThrow("The tenant was purged.");
    expect([gateway.storage.hasRegistry("acme"), gateway.storage.hasRegistry("globex")]).toEqual([false, true]);
  }
  expect(await cluster.query("SELECT tenant_id FROM registry_journal_sources WHERE id = 'test'")).toEqual([{ tenant_id: "globex" }]);
});

test("a transaction that fails changes nothing, notifies nobody, and spares the others of its commit", async () => {
  const { cluster: gateway } = await (await startTestCluster()).start();
  await count(gateway);
  let notified = 0;
  gateway.storage.onNotification("journal.entry_added", ({ subject }) => void (subject === "test" && notified++));
  const reset = statement("UPDATE journal_sources SET position = 0");
  const failing = [
    { ...reset, expectChanges: 9 },
    statement("INSERT INTO missing VALUES (1)"),
    statement("INSERT INTO journal_sources VALUES ('test', 0)"),
  ];
  const outcomes = failing.map((last) => gateway.storage.transact(registry(), [reset, entry(), last]).catch(({ failure }) => failure));
  expect(await Promise.all([...outcomes, count(gateway)])).toEqual(["condition", "failed", "failed", 2]);
  expect(notified).toBe(1);
  expect(await gateway.storage.transact(registry(), [statement("DELETE FROM jobs WHERE id = ?", "'); --"), entry()])).toEqual([0, 0]);
});

test("a query without a tenant returns no rows, and a tenant gets only its own, also if the gateway is a superuser", async () => {
  const cluster = await startTestCluster();
  await count((await cluster.start()).cluster, "globex");
  const asSuperuser = new URL(new URL(cluster.databaseUrl).pathname, inject("postgresUrl")).href;
  const { cluster: gateway } = await cluster.start({ env: { DATABASE_URL: asSuperuser } });
  expect([await counted(gateway), await count(gateway)]).toEqual([[], 1]);
  expect(await gateway.storage.transact(registry(), [statement("DELETE FROM journal_sources WHERE id = 'test'")])).toEqual([1]);
  await expect(counted(gateway, "*")).rejects.toThrow("The ID of the tenant is invalid.");

  const owner = new pg.Client(cluster.env["DATABASE_URL"]);
  await owner.connect();
  onTestFinished(() => owner.end());
  const secured = await owner.query("SELECT relname AS name FROM pg_class WHERE relrowsecurity AND relforcerowsecurity");
  const names = secured.rows.map(({ name }) => name);
  const registries = await owner.query("SELECT tablename AS name FROM pg_tables WHERE starts_with(tablename, 'registry_')");
  expect(names).toEqual(expect.arrayContaining(["flags", "tenants", ...registries.rows.map(({ name }) => name)]));
  const visible = async () => (await owner.query(names.map((name) => `SELECT '${name}' AS name FROM ${name}`).join(" UNION "))).rows;
  expect(await visible()).toEqual([]);
  await owner.query("BEGIN; SET LOCAL diminuendo.tenant = 'globex'");
  expect(await visible()).toContainEqual({ name: "registry_journal" });
  expect(await visible()).not.toContainEqual({ name: "flags" });
  await expect(owner.query("UPDATE registry_journal_sources SET tenant_id = 'acme'")).rejects.toThrow("row-level security");
  await owner.query("ROLLBACK");
  expect(await visible()).toEqual([]);
});

test("a transaction whose answer was lost takes effect once, and returns its result", async () => {
  const cluster = await startTestCluster();
  const proxy = await startCuttingProxy(cluster.databaseUrl);
  onTestFinished(() => proxy.close());
  const { cluster: gateway, app } = await cluster.start({ env: { DATABASE_URL: proxy.url } });
  await app.opened;
  await count(gateway);
  // Not earlier: the transaction may need a new connection.
  const swallowed = proxy.swallowAnswers("journal_sources SELECT 'test'");
  const counting = count(gateway);
  await swallowed;
  await expect.poll(() => cluster.query("SELECT FROM registry_journal_sources WHERE position = 2")).toHaveLength(1);
  proxy.restore();
  expect([await counting, await count(gateway)]).toEqual([2, 3]);
});

test("a gateway continues when a newer one adds a column, and changes nothing once it is declared gone", async () => {
  const cluster = await startTestCluster();
  const started = await cluster.start();
  const { cluster: gateway } = started;
  expect([await count(gateway), await counted(gateway)]).toEqual([1, [{ id: "test", position: 1 }]]);
  await cluster.query(`ALTER TABLE registry_journal_sources ADD newer bigint DEFAULT 7;
    CREATE OR REPLACE VIEW journal_sources AS SELECT * FROM registry_journal_sources WHERE tenant_id = current_setting('diminuendo.tenant')`);
  expect([await count(gateway), await counted(gateway)]).toMatchObject([2, [{ position: 2 }]]);
  await cluster.declareGone(started);
  await expect(count(gateway)).rejects.toMatchObject({ failure: "away" });
  expect(await cluster.query("SELECT position FROM registry_journal_sources WHERE id = 'test'")).toEqual([{ position: "2" }]);
});

test("the log of a gateway reports it if the registry rejects its part of a commit of events", async () => {
  const lines: string[] = [];
  const cluster = await startTestCluster();
  const client = await (await cluster.start({ logLevel: "error", logTo: (line) => lines.push(line) })).connect();
  const sessionId = await client.createSession();
  await client.join(sessionId);
  await cluster.query("ALTER TABLE registry_usage ADD CONSTRAINT zqbroken CHECK (false)");
  await client.runTurn(sessionId, "Hello");
  expect(lines.filter((line) => line.includes("zqbroken"))).toEqual([expect.stringContaining("a registry has rejected")]);
});
