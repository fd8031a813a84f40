import { expect, test } from "vitest";
import { startTestCluster } from "./testing/test-cluster.ts";

test("a gateway does not wait for a database that lacks the TLS of its URL", async () => {
  const cluster = await startTestCluster({ hasTables: false });
  await expect(cluster.start({ env: { DATABASE_URL: `${cluster.databaseUrl}?sslmode=verify-full` } })).rejects.toThrow(
    "PostgreSQL cannot be used: The server does not support SSL connections. Check DATABASE_URL.",
  );
});
