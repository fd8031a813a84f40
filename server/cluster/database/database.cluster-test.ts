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
