import pg from "pg";
import { expect, onTestFinished, test } from "vitest";
import { startTestCluster } from "../testing/test-cluster.ts";
import { Database } from "./database.ts";

test("statements that were given up while they waited for a lock keep no connection of PostgreSQL", async () => {
  const { databaseUrl, query } = await startTestCluster();
  const holder = new pg.Client(databaseUrl);
  await holder.connect();
  onTestFinished(() => holder.end());
  await holder.query("SELECT pg_advisory_lock(1)");
  const database = new Database({ url: databaseUrl, name: "impatient", connections: 1 });
  onTestFinished(() => database.close());
  for (let attempt = 0; attempt < 3; attempt++)
    await expect(database.once("SELECT pg_advisory_lock(1)", [], 20)).rejects.toThrow("timeout");
  await expect.poll(() => query("SELECT FROM pg_stat_activity WHERE application_name = 'impatient'")).toEqual([]);
});

test("an error within a function does not quote the values of its statement", async () => {
  const database = new Database({ url: (await startTestCluster()).databaseUrl, name: "failing", connections: 1 });
  onTestFinished(() => database.close());
  const sql = "DO $$ BEGIN EXECUTE 'SELECT ''zqsecret'', 1 / 0'; END $$";
  const error = await database.once(sql).catch((error: unknown) => error);
  expect(error).toMatchObject({ code: "22012" });
  expect(JSON.stringify(error)).not.toContain("zqsecret");
});
