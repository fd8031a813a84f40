import { randomUUID } from "node:crypto";
import { expect, onTestFinished, test } from "vitest";
import { checkCluster } from "../app/commands/doctor/check-cluster.ts";
import { readClusterOfCommand } from "../core/config/cluster.ts";
import { ADA, apiOf } from "../features/tenants/testing/test-tenants.ts";
import { Database } from "./database/database.ts";
import { MIGRATIONS, migrate } from "./database/schema.ts";
import { JOIN } from "./membership/membership.ts";
import { whileStopped } from "./move/move.ts";
import { startTestCluster } from "./testing/test-cluster.ts";

const NEXT = [...MIGRATIONS, ["gateways", "changes", "registry_api_keys"].map((table) => `ALTER TABLE ${table} ADD newer text;`).join("")];

function connect(url: string): Database {
  const database = new Database({ url, name: "newer gateway", connections: 2 });
  onTestFinished(() => database.close());
  return database;
}

test("a gateway works on the tables of the next version and starts again beside it, but not beside the one after", async () => {
  const cluster = await startTestCluster();
  const start = () => cluster.start({ withTokens: true });
  const running = await start();
  const ada = apiOf(running.url, ADA);
  const { id, key } = (await ada("POST", "api-keys", { name: "CI", permissions: ["session:read"] })).body;
  const database = connect(cluster.databaseUrl);
  await migrate(database, { migrations: NEXT });
  const restarted = await start();
  const statuses = () => Promise.all([running, restarted].map(async ({ url }) => (await apiOf(url, key)("GET", "sessions")).status));
  expect(await statuses()).toEqual([200, 200]);
  await ada("PATCH", `api-keys/${id}`, { permissions: ["file:read"] });
  expect(await statuses()).toEqual([403, 403]);

  await migrate(database, { migrations: [...NEXT, "SELECT"] });
  await expect(start()).rejects.toThrow("Use the newer version of the program.");
});

test("a migration does not keep the gateways waiting while a backup reads the tables", async () => {
  const database = connect((await startTestCluster()).databaseUrl);
  await database.transaction(async (backup) => {
    await backup("LOCK TABLE changes IN ACCESS SHARE MODE");
    await expect(migrate(database, { migrations: NEXT, attempts: 1 })).rejects.toThrow("pg_dump");
    expect(await database.query("SELECT version, (SELECT count(*) FROM gateways) FROM cluster")).toEqual([
      { version: MIGRATIONS.length, count: 0 },
    ]);
  });
  await migrate(database, { migrations: NEXT });
  expect(await database.query("SELECT newer FROM gateways")).toEqual([]);
});

test("a gateway or a command that is rejected leaves the tables of 0.2.0 alone, and the doctor warns of their migration", async () => {
  const cluster = await startTestCluster({ hasTables: false, objectsUrl: "" });
  await migrate(connect(cluster.databaseUrl), { migrations: MIGRATIONS.slice(0, 7) });
  await cluster.query(JOIN, [randomUUID(), "http://older.invalid", "0.2.0", 600_000]);
  await expect(cluster.start()).rejects.toThrow("Check that it is mounted");
  await expect(whileStopped({ ...cluster, dataDir: cluster.filesDir }, async () => undefined)).rejects.toThrow("Stop them first");
  const findings = await checkCluster(readClusterOfCommand(cluster.env, []) ?? expect.fail());
  expect(findings).toContainEqual(expect.objectContaining({ check: "upgrade", status: "warning" }));
  expect(await cluster.query("SELECT version FROM cluster")).toEqual([{ version: 7 }]);
});

test("a gateway of 0.4.0 cannot start beside this version, and imports get their time", async () => {
  const cluster = await startTestCluster({ hasTables: false });
  const [database, released] = [connect(cluster.databaseUrl), { migrations: MIGRATIONS.slice(0, 14) }];
  await migrate(database, { migrations: MIGRATIONS.slice(0, 13) });
  await cluster.query(`
    INSERT INTO registry_sessions (tenant_id, id, name, agent_type, metadata, created_by, created_at, updated_at, epoch)
    VALUES ('acme', 'a', '', 'echo', '{}', 'ada', 0, 0, ''), ('other', 'b', '', 'echo', '{}', 'bob', 0, 0, '')`);
  await cluster.query(`
    INSERT INTO registry_journal (tenant_id, sequence, id, type, subject, time, actor, data)
    VALUES ('acme', 1, '1', 'session.imported', 'sessions/a', 7, '', '{}'), ('acme', 2, '2', 'session.imported', 'sessions/b', 8, '', '{}')`);
  await migrate(database);
  const times = await cluster.query("SELECT imported_at::integer FROM registry_sessions ORDER BY id");
  expect(times).toEqual([{ imported_at: 7 }, { imported_at: null }]);
  await expect(migrate(database, released)).rejects.toThrow("Use the newer version");
});
