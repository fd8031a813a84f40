import { expect, onTestFinished, test } from "vitest";
import { OWN_SCHEMA } from "../core/storage/database-pool.ts";
import { ADA, apiOf } from "../features/tenants/testing/test-tenants.ts";
import { migrateCopies } from "./changes/migrate-copies.ts";
import { Database } from "./database/database.ts";
import { MIGRATIONS, migrate } from "./database/schema.ts";
import { startTestCluster } from "./testing/test-cluster.ts";

const NEW_COLUMN = "ALTER TABLE journal ADD COLUMN newer TEXT";
const NEXT = [...MIGRATIONS, "ALTER TABLE gateways ADD COLUMN newer text; ALTER TABLE changes ADD COLUMN newer text"];

function connect(url: string): Database {
  const database = new Database({ url, name: "newer gateway", connections: 2 });
  onTestFinished(() => database.close());
  return database;
}

test("a gateway follows the changes of the next version and starts again beside it, but not beside the one after", async () => {
  const cluster = await startTestCluster();
  const start = () => cluster.start({ withTokens: true });
  const running = await start();
  const ada = apiOf(running.url, ADA);
  const { id, key } = (await ada("POST", "api-keys", { name: "CI", permissions: ["session:read"] })).body;
  const database = connect(cluster.databaseUrl);
  await migrate(database, { migrations: NEXT });
  const steps = { platform: [...OWN_SCHEMA.platform, NEW_COLUMN], registry: [...OWN_SCHEMA.registry, NEW_COLUMN] };
  const broken = { ...steps, registry: [...steps.registry, "ALTER TABLE api_keys ADD COLUMN newer TEXT CHECK (name <> 'CI')"] };
  await expect(migrateCopies(running.cluster.storage, broken)).rejects.toThrow("the registry of the tenant acme: CHECK constraint failed");
  await migrateCopies(running.cluster.storage, steps);
  await running.cluster.compact();
  const restarted = await start();
  const statuses = () => Promise.all([running, restarted].map(async ({ url }) => (await apiOf(url, key)("GET", "sessions")).status));
  expect(await statuses()).toEqual([200, 200]);
  await ada("PATCH", `api-keys/${id}`, { permissions: ["file:read"] });
  expect(await statuses()).toEqual([403, 403]);

  const statements = [
    { sql: "DELETE FROM api_keys WHERE id = ?", params: [id] },
    {
      sql: "INSERT INTO journal (id, type, subject, time, actor, correlation_id, address, data, change, newer) VALUES (?,?,?,?,?,?,?,?,?,?)",
      params: ["1", "api_key.deleted", `api-keys/${id}`, Date.now(), "user:ada", null, null, "{}", null, "yes"],
    },
  ];
  const change = { database: { kind: "registry", tenantId: "acme" }, statements };
  await cluster.query("INSERT INTO changes (body, newer) VALUES ($1, 'yes')", [JSON.stringify([{ kind: "change", change }])]);
  expect(await statuses()).toEqual([401, 401]);

  await migrate(database, { migrations: [...NEXT, "SELECT"] });
  await expect(start()).rejects.toThrow("Use the newer version of the program.");
});

test("a migration does not keep the gateways waiting while a backup reads the tables", async () => {
  const database = connect((await startTestCluster()).databaseUrl);
  await migrate(database);
  await database.transaction(async (backup) => {
    await backup("LOCK TABLE changes IN ACCESS SHARE MODE");
    await expect(migrate(database, { migrations: NEXT, attempts: 1 })).rejects.toThrow("pg_dump");
    expect(await database.query("SELECT version, (SELECT count(*) FROM gateways) FROM cluster")).toEqual([
      { version: MIGRATIONS.length, count: 0 },
    ]);
  });
  await migrate(database, { migrations: NEXT });
  expect(await database.query("SELECT newer FROM changes")).toEqual([]);
});
