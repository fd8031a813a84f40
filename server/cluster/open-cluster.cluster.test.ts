import { expect, test } from "vitest";
import { startTestCluster } from "./testing/test-cluster.ts";

test("a gateway does not wait for a database that lacks the TLS of its URL", async () => {
  const cluster = await startTestCluster({ hasTables: false });
  await expect(cluster.start({ env: { DATABASE_URL: `${cluster.databaseUrl}?sslmode=verify-full` } })).rejects.toThrow(
    "PostgreSQL cannot be used: The server does not support SSL connections. Check DATABASE_URL.",
  );
});

test("a gateway joins only with the keys of the stored secrets, through all steps of a rotation", async () => {
  const cluster = await startTestCluster();
  const key = (id: string, fill: number) => `${id}:${Buffer.alloc(32, fill).toString("base64")}`;
  const [old, next] = [key("old", 1), key("next", 2)];
  const start = (...keys: string[]) => cluster.start({ env: { ENCRYPTION_KEYS: keys.join() } });
  const first = await start(old, next);
  await first.request("PUT", "/api/v1/credentials/TOKEN", { body: { value: "a secret value" } });
  await expect(start(next)).rejects.toThrow('The key "old" is missing; credentials/TOKEN of the tenant dev needs it.');
  await expect(start(key("old", 3))).rejects.toThrow('The key "old" has another value');
  expect(await cluster.query("SELECT FROM gateways")).toHaveLength(1);

  await first.close();
  const second = await start(next, old);
  await second.request("PUT", "/api/v1/mcp-servers/docs", { body: { command: "docs" } });
  await expect(start(old)).rejects.toThrow('The key "next" is missing; mcp-servers/');
  expect(await (await second.request("POST", "/api/v1/credentials/rotate", { body: {} })).json()).toMatchObject({ reencrypted: 1 });
  await start(next);
  await cluster.start({ env: { LOST_ENCRYPTION_KEYS: "next" } });
});
