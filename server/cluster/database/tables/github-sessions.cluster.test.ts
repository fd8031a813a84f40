import { randomUUID } from "node:crypto";
import { expect, onTestFinished, test } from "vitest";
import { expectConverted, formerRows, SERVERS } from "../../../repositories/testing/github-sessions.ts";
import { JOIN } from "../../membership/membership.ts";
import { startTestCluster } from "../../testing/test-cluster.ts";
import { Database } from "../database.ts";
import { MIGRATIONS, migrate, needsStop, pendingMigrations } from "../schema.ts";
import { SCOPE_SETTING } from "./scopes.ts";

/** The migrations of the last release whose sessions could lack a registered repository. */
const OLDER = { migrations: MIGRATIONS.slice(0, 14) };

test("the sessions of each tenant are converted once the older gateways have stopped, and those cannot start again", async () => {
  const cluster = await startTestCluster({ hasTables: false });
  const connect = (name: string) => {
    const database = new Database({ url: cluster.databaseUrl, name, connections: 2 });
    onTestFinished(() => database.close());
    return database;
  };
  const id = randomUUID();
  const [database, older] = [connect("newer gateway"), connect(`diminuendo ${id}`)];
  const inTenant = (at: number, sql: string) =>
    database.transaction(async (query) => {
      await query("SELECT set_config($1, $2, true)", [SCOPE_SETTING, `tenant-${at}`]);
      return query<Record<string, unknown>>(sql);
    });
  await migrate(database, OLDER);
  for (const [at, [url]] of SERVERS.entries()) await inTenant(at, `DO $$ BEGIN ${formerRows(url)} END $$`);

  expect(needsStop(await pendingMigrations(database.query))).toBe(true);
  await older.query(JOIN, [id, "http://older.invalid", "0.4.0", 1]);
  await expect(migrate(database)).rejects.toThrow("stop all of them");
  expect(await database.query("SELECT version FROM cluster")).toEqual([{ version: 14 }]);
  await older.close();

  await migrate(database);
  expect(needsStop(await pendingMigrations(database.query))).toBe(false);
  for (const [at, [, server]] of SERVERS.entries()) await expectConverted(server, (sql) => inTenant(at, sql));
  await expect(migrate(database, OLDER)).rejects.toThrow("Use the newer version");
});
