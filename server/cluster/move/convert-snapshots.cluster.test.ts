import { randomBytes, randomUUID } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createLogger } from "../../core/observability/logger.ts";
import { CLUSTER_FILE, Layout } from "../../core/storage/data-folder/layout.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { openForWriting } from "../../core/storage/sqlite/database-files.ts";
import { MIGRATIONS as FILE_MIGRATIONS } from "../../features/migrations.ts";
import { apiOf, OPERATOR, whenPurged } from "../../features/tenants/testing/test-tenants.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { Database } from "../database/database.ts";
import { type Conversion, MIGRATIONS, migrate } from "../database/schema.ts";
import { connectionName, JOIN } from "../membership/membership.ts";
import type { SnapshotEntry } from "../snapshots/stored-snapshots.ts";
import { startTestCluster } from "../testing/test-cluster.ts";
import { convertSnapshots } from "./convert-snapshots.ts";
import { exportFolder } from "./export-folder.ts";
import { importFolder } from "./import-folder.ts";

const ODD_TEXT = "a\0b \ufdd0 \ufdd10 \\u0000 ' \" 🙂";
const BALANCES = "SELECT tenant_id, amount::integer FROM registry_credit_sums WHERE period = '' ORDER BY 1";
const MIGRATED = [
  { tenant_id: "acme", amount: 1211 },
  { tenant_id: "globex", amount: 7 },
];

const stepsOf = (version: number) => ({ platform: FILE_MIGRATIONS.platform, registry: FILE_MIGRATIONS.registry.slice(0, version) });
const grant = (amount: number, note = ""): Statement => ({
  sql: "INSERT INTO credit_ledger (kind, amount, note, created_at) VALUES ('grant', ?, ?, 1)",
  params: [amount, note],
});
const change = (tenantId: string, ...statements: Statement[]): SnapshotEntry => ({
  kind: "change",
  change: { database: { kind: "registry", tenantId }, statements },
});

/** Returns a database of version 2: a snapshot in two parts with more than one page of rows, and changes before and after it. */
async function storedCluster() {
  const cluster = await startTestCluster({ hasTables: false });
  const connect = (name = "test") => {
    const database = new Database({ url: cluster.databaseUrl, name, connections: 1 });
    onTestFinished(() => database.close());
    return database;
  };
  await migrate(connect(), { migrations: MIGRATIONS.slice(0, 2) });
  const folder = await temporaryFolder();
  const file = openForWriting(join(folder, "registry.db"), "registry", stepsOf(13).registry);
  for (const { sql, params } of Array(1200).fill(grant(1, "x".repeat(1000)))) file.statement(sql).run(params);
  file.close();
  const content = readFileSync(file.path);
  await cluster.query("INSERT INTO snapshots VALUES ('acme', 1, $2), ('acme', 0, $1)", [content.subarray(0, 4096), content.subarray(4096)]);
  const state = { steps: stepsOf(13), dropped: ["early"] };
  const [row] = await cluster.query<{ id: string }>("UPDATE cluster SET snapshot = 1, snapshot_state = $1 RETURNING id", [state]);
  writeFileSync(join(cluster.filesDir, CLUSTER_FILE), row?.id ?? "");
  const rows: SnapshotEntry[][] = [
    [change("acme", grant(1))],
    [change("acme", grant(10, ODD_TEXT)), change("globex", grant(7)), change("early", grant(1)), change("late", grant(1))],
    [change("acme", grant(100), { sql: "DELETE FROM members", params: [], expectChanges: 1 }), { kind: "news" }],
    [change("acme", grant(100), { sql: "DELETE FROM agents", params: [] }), { kind: "schema", steps: stepsOf(22) }],
    [change("acme", grant(1), { sql: "DELETE FROM agents", params: [] }), { kind: "drop", tenantId: "late" }],
  ];
  await cluster.query("INSERT INTO changes (body) SELECT unnest($1::text[])", [[...rows.map((entries) => JSON.stringify(entries)), null]]);
  const scratch = join(folder, "scratch");
  const conversion = convertSnapshots(scratch, createLogger("silent"));
  const expectUnchanged = async () => {
    const sql = "SELECT version, to_regclass('registries') AS tables, (SELECT count(*) FROM changes) AS changes FROM cluster";
    expect(await cluster.query(sql)).toEqual([{ version: 2, tables: null, changes: "6" }]);
  };
  return { cluster, connect, conversion, scratch, expectUnchanged };
}

test("gateways that start together migrate once, and a purge removes its tenant from the snapshots", async () => {
  const { cluster } = await storedCluster();
  const start = () => cluster.start({ withTokens: true, config: { operators: ["olga"] } });
  const [{ url }] = await Promise.all([start(), start()]);
  expect(await cluster.query(BALANCES)).toEqual(MIGRATED);
  expect(await cluster.query("SELECT tenant_id AS id FROM registries WHERE is_purged ORDER BY 1")).toEqual([
    { id: "early" },
    { id: "late" },
  ]);
  expect(await cluster.query("SELECT reltuples FROM pg_class WHERE relname = 'registry_credit_ledger'")).toEqual([{ reltuples: 1203 }]);
  const kept = async (id: string) =>
    (await cluster.query("SELECT FROM snapshots WHERE tenant_id = $1 UNION ALL SELECT FROM snapshot_changes WHERE body ~ $1", [id])).length;
  expect([await kept("acme"), await kept("globex")]).toEqual([6, 1]);
  const operator = apiOf(url, OPERATOR);
  await operator("POST", "tenants/acme/archive", {});
  expect(await operator("POST", "tenants/acme/purge", { name: "acme" })).toMatchObject({ status: 202 });
  await whenPurged(operator, "acme");
  expect([await kept("acme"), await kept("globex")]).toEqual([0, 1]);
});

test("texts, sums and triggers survive a migration, an export and an import; a new cluster has no snapshots", async () => {
  const { cluster } = await storedCluster();
  const move = { dataDir: await temporaryFolder(), report: () => undefined };
  expect(await exportFolder({ ...cluster, ...move })).toMatchObject({ tenants: 2 });
  const file = openForWriting(new Layout(move.dataDir).registry("acme"), "registry", FILE_MIGRATIONS.registry);
  expect(file.statement("SELECT id, note FROM credit_ledger WHERE amount = 10").all()).toEqual([{ id: 1201, note: ODD_TEXT }]);
  file.statement(grant(0).sql).run(2n ** 60n, "");
  file.close();
  const next = await startTestCluster();
  await importFolder({ ...next, ...move });
  await next.query(
    "SET diminuendo.tenant = 'acme'; INSERT INTO credit_ledger (kind, amount, created_at) VALUES ('grant', -(1::bigint << 60), 1)",
  );
  expect(await next.query(BALANCES)).toEqual(MIGRATED);
  expect(await next.query("SELECT FROM pg_tables WHERE tablename LIKE 'snapshot%'")).toEqual([]);
});

test("refs that are too long for an index are shortened, and the latest of equal ones stays", async () => {
  const { cluster, connect, conversion } = await storedCluster();
  const long = `refs/heads/${randomBytes(4000).toString("hex")}`;
  const push = (...params: [string, string, number]) => ({ sql: "INSERT INTO session_pushes VALUES ('c', ?, ?, ?)", params });
  const pushes = [push(`${long}a`, "first", 1), push(`${long}b`, "latest", 3), push(`${long}c`, "second", 2), push("main", "short", 4)];
  await cluster.query("INSERT INTO changes (body) VALUES ($1)", [JSON.stringify([change("acme", ...pushes)])]);
  await migrate(connect(), { conversion });
  expect(await cluster.query("SELECT ref, session_id FROM registry_session_pushes ORDER BY pushed_at")).toEqual([
    { ref: long.slice(0, 600), session_id: "latest" },
    { ref: "main", session_id: "short" },
  ]);
});

test("a migration that fails changes nothing, and the next one succeeds despite the role's time limits", async () => {
  const { cluster, connect, conversion, scratch, expectUnchanged } = await storedCluster();
  const withStep = (sql: string) => migrate(connect(), { conversion, migrations: [...MIGRATIONS, sql] });
  await expect(migrate(connect())).rejects.toThrow("An older version has used this database.");
  await expect(withStep("ALTER TABLE registry_credit_ledger ADD CHECK (amount <> 7)")).rejects.toThrow(
    "PostgreSQL rejects a row in the table credit_ledger of the registry of the tenant globex",
  );
  const miscount = "CREATE RULE miscount AS ON INSERT TO registry_file_totals DO ALSO UPDATE registry_credit_sums SET amount = 0";
  await expect(withStep(miscount)).rejects.toThrow("a balance of 1211 in SQLite, but 1 rows with a balance of 0 in PostgreSQL");
  const interrupted: Conversion = async (query, applyMigrations) => {
    await conversion(query, applyMigrations);
    await query("SELECT pg_terminate_backend(pg_backend_pid())");
  };
  await expect(migrate(connect(), { conversion: interrupted })).rejects.toThrow("terminating connection");
  await cluster.query("UPDATE snapshots SET part = -part");
  await expect(migrate(connect(), { conversion })).rejects.toThrow("The snapshot of the tenant acme in PostgreSQL is damaged");
  await cluster.query("UPDATE snapshots SET part = -part");
  await expectUnchanged();

  await cluster.query(`ALTER DATABASE ${new URL(cluster.databaseUrl).pathname.slice(1)} SET statement_timeout = '1min'`);
  await withStep("DO $$ BEGIN ASSERT current_setting('statement_timeout') = '0'; END $$");
  expect(await cluster.query(BALANCES)).toEqual(MIGRATED);
  expect(existsSync(scratch)).toBe(false);
});

test("an older gateway prevents the migration while it runs or is frozen, but not once it is killed", async () => {
  const { cluster, connect, conversion, scratch, expectUnchanged } = await storedCluster();
  const id = randomUUID();
  const join = [id, "http://127.0.0.1:1", "0.1.0", 1000];
  await cluster.query(JOIN, join);
  const message = `still running or connected (http://127.0.0.1:1, ID ${id}). This upgrade is not rolling: stop all of them`;
  const beating = createLogger("info", { write: () => void cluster.query("UPDATE beats SET count = count + 1") });
  await expect(migrate(connect(), { conversion: convertSnapshots(scratch, beating) })).rejects.toThrow(message);
  const frozen = connect(connectionName(id));
  await frozen.query(JOIN, join);
  await expect(migrate(connect(), { conversion })).rejects.toThrow(message);
  await expectUnchanged();

  frozen.close();
  await migrate(connect(), { conversion });
  expect(await cluster.query("SELECT gone FROM gateways")).toEqual([{ gone: true }]);
  // One that starts now fails at the version, or else when it loads the snapshots.
  await expect(migrate(connect(), { migrations: MIGRATIONS.slice(0, 2) })).rejects.toThrow("Use the newer version of the program.");
  await expect(cluster.query("SELECT snapshot FROM cluster")).rejects.toThrow("does not exist");
});
