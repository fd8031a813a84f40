import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import pg from "pg";
import { expect, onTestFinished, test } from "vitest";
import { stoppedClock } from "../../../scripts/test/clock.ts";
import { startTestCluster } from "../testing/test-cluster.ts";
import { Database, leftCluster } from "./database.ts";

test("statements that were given up while they waited for a lock keep no connection of PostgreSQL", async () => {
  const { databaseUrl, query } = await startTestCluster({ hasTables: false });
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
  const database = new Database({ url: (await startTestCluster({ hasTables: false })).databaseUrl, name: "failing", connections: 1 });
  onTestFinished(() => database.close());
  const sql = "DO $$ BEGIN EXECUTE 'SELECT ''zqsecret'', 1 / 0'; END $$";
  const error = await database.once(sql).catch((error: unknown) => error);
  expect(error).toMatchObject({ code: "22012" });
  expect(JSON.stringify(error)).not.toContain("zqsecret");
});

function connect(url: string, connections: number, connectMs: number): Database {
  const database = new Database({ url, name: "test", connections, connectMs });
  onTestFinished(() => database.close());
  return database;
}

/** Runs a statement 60 times at once, half of them in transactions. */
function burst(database: Database, sql: string): Promise<{ pid: number }[]>[] {
  return Array.from({ length: 60 }, (_, index) => (index % 2 === 0 ? database.once(sql) : database.transaction((query) => query(sql))));
}

test("a burst larger than the pool waits for longer than the time limit of connecting", async () => {
  const database = connect((await startTestCluster({ hasTables: false })).databaseUrl, 2, 1000);
  // `query` repeats an attempt to connect that a busy machine has delayed.
  await Promise.all([database.query("SELECT"), database.query("SELECT")]);
  stoppedClock();
  const answers = await Promise.all(burst(database, "SELECT pg_backend_pid() AS pid, pg_sleep(0.05)"));
  expect(new Set(answers.flat().map(({ pid }) => pid)).size).toBe(2);
});

test("a burst fails with the first attempt to connect to a server that does not answer", async () => {
  const silent = createServer((socket) => socket.resume()).listen(0, "127.0.0.1");
  onTestFinished(() => void silent.close());
  await once(silent, "listening");
  const database = connect(`postgres://test@127.0.0.1:${(silent.address() as AddressInfo).port}/test`, 1, 50);
  const errors = await Promise.all(Array.from({ length: 60 }, () => database.transaction(async () => null).catch((error) => error)));
  expect([...new Set(errors)]).toMatchObject([{ name: "ConnectError", source: "network" }]);
});

test("a statement stops waiting when all connections hang, and a transaction when the database is closed", async () => {
  const database = connect((await startTestCluster({ hasTables: false })).databaseUrl, 1, 1000);
  await database.query("SELECT");
  await database.transaction(async () => {
    await expect(database.once("SELECT")).rejects.toThrow("no connection has become free");
    expect(await database.query("SELECT 1 AS one")).toEqual([{ one: 1 }]);
  });
  await database.transaction(async () => {
    const waiting = database.transaction(async () => null);
    database.close();
    await expect(waiting).rejects.toThrow(leftCluster().message);
  });
});
