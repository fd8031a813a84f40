import pg from "pg";
import { expect, onTestFinished, test } from "vitest";
import { BY_GATEWAY, eventEntry } from "../core/storage/journal-entry.ts";
import type { StoredChange } from "./change-log.ts";
import { READ_CHANGES } from "./change-log.ts";
import { startTestCluster } from "./testing/test-cluster.ts";

test("changes are removed once all gateways have applied them, and a new gateway starts after them", async () => {
  const cluster = await startTestCluster();
  const { cluster: gateway } = await cluster.start();
  for (const data of ["zqprivate", "last"]) await gateway.publish("test", data);
  const stored = () => cluster.query("SELECT FROM changes WHERE body LIKE '%zqprivate%'");
  expect(await stored()).toHaveLength(1);
  await gateway.sync();
  // Reports how far this gateway is.
  await gateway.membership.refresh();
  await gateway.tidy();
  expect(await stored()).toEqual([]);
  const { cluster: later } = await cluster.start();
  const heard = new Promise((resolve) => later.subscribe("test", resolve));
  await gateway.publish("test", "with \0 and \ud800");
  expect(await heard).toBe("with \0 and \ud800");
});

test("large changes are read a few at a time, and a sync waits for all of them", async () => {
  const cluster = await startTestCluster();
  const { cluster: gateway } = await cluster.start();
  const heard: number[] = [];
  gateway.subscribe<string>("large", ({ length }) => heard.push(length));
  const megabytes = 1024 * 1024;
  const body = JSON.stringify([{ kind: "news", topic: "large", data: "x".repeat(3 * megabytes) }]);
  const sql = "INSERT INTO changes (body) SELECT $1 FROM generate_series(1, 3) RETURNING number";
  const writer = new pg.Client(cluster.databaseUrl);
  await writer.connect();
  onTestFinished(() => writer.end());
  // Otherwise the gateway can commit a later row meanwhile, and fill the numbers of these as a gap.
  await writer.query("BEGIN; LOCK TABLE changes IN EXCLUSIVE MODE");
  const [first] = (await writer.query<{ number: string }>(sql, [body])).rows;
  await writer.query("COMMIT");
  await gateway.sync();
  expect(heard).toEqual(Array(3).fill(3 * megabytes));
  const page = await gateway.database.query<StoredChange>(READ_CHANGES, [gateway.id, Number(first?.number) - 1]);
  expect(page.filter((row) => row.body === body)).toHaveLength(2);
});

test("a reader waits for an earlier transaction that is still running, until its ROLLBACK or COMMIT", async () => {
  const cluster = await startTestCluster();
  const { cluster: gateway } = await cluster.start();
  const heard: string[] = [];
  gateway.subscribe<string>("slow", (data) => heard.push(data));
  const slow = new pg.Client(cluster.databaseUrl);
  await slow.connect();
  onTestFinished(() => slow.end());
  for (const [end, expected] of Object.entries({ ROLLBACK: [], COMMIT: ["COMMIT"] })) {
    await slow.query("BEGIN");
    await slow.query("INSERT INTO changes (body) VALUES ($1)", [
      JSON.stringify([{ kind: "news", topic: "slow", data: end }, { kind: "of a later version" }]),
    ]);
    const published = gateway.publish("later", null);
    const waiting = "SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'transactionid'";
    await expect.poll(() => cluster.query(waiting)).not.toEqual([]);
    await slow.query(end);
    await published;
    expect(heard).toEqual(expected);
  }
});

test("a gateway leaves if it cannot apply a change of access, and answers no request with the rights before", async () => {
  const cluster = await startTestCluster();
  const { cluster: gateway, app } = await cluster.start();
  await app.opened;
  const reason = new Promise((resolve) => gateway.onFenced(resolve));
  const unreadable = eventEntry(BY_GATEWAY, { type: "member.role_changed", subject: "members/bob", data: null as never });
  const entries = [{ kind: "notifications", tenantId: "acme", notifications: [unreadable.notification] }];
  await cluster.query("INSERT INTO changes (body) VALUES ($1)", [JSON.stringify(entries)]);
  await expect(gateway.sync()).rejects.toMatchObject({ failure: "away" });
  expect(await reason).toBe("a change of the cluster could not be applied");
});

test("a gateway leaves if the database has lost a change that it has applied", async () => {
  const cluster = await startTestCluster();
  const { cluster: gateway, app } = await cluster.start();
  await app.opened;
  await gateway.publish("test", null);
  const reason = new Promise((resolve) => gateway.onFenced(resolve));
  await cluster.query("DELETE FROM changes");
  expect(await reason).toBe("the database has lost changes that this gateway has applied");
  await expect(gateway.sync()).rejects.toMatchObject({ failure: "away" });
});
