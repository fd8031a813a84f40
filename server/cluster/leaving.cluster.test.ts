import { expect, onTestFinished, test, vi } from "vitest";
import { createLogger } from "../core/observability/logger.ts";
import { toGatewayError } from "../core/request/report-error.ts";
import { startCuttingProxy } from "./testing/cutting-proxy.ts";
import { startTestCluster } from "./testing/test-cluster.ts";

test("a gateway that leaves does not take its own mark for a takeover, nor a late request for a failure", async () => {
  const database = await startTestCluster();
  const gateway = await database.start();
  const { cluster } = gateway;
  const fenced = vi.fn();
  cluster.onFenced(fenced);
  const leave = cluster.membership.leave.bind(cluster.membership);
  cluster.membership.leave = async () => {
    await leave();
    // Like a read that was sent just before.
    await cluster.sync();
  };
  await gateway.close();
  expect(fenced).not.toHaveBeenCalled();
  expect(await database.query("SELECT gone FROM gateways")).toEqual([{ gone: true }]);

  const lines: string[] = [];
  const logger = createLogger("warn", { write: (line) => lines.push(line) });
  const late = await cluster.database.query("SELECT 1", []).catch((error: unknown) => toGatewayError(error, () => logger));
  expect(late).toMatchObject({ code: "OUTCOME_UNKNOWN" });
  expect(lines).toEqual([]);
});

test("a gateway that has lost the database finds out from another one that it is gone", async () => {
  const database = await startTestCluster();
  const proxy = await startCuttingProxy(database.databaseUrl);
  onTestFinished(() => proxy.close());
  await database.start();
  const gateway = await database.start({ env: { DATABASE_URL: proxy.url } });
  await gateway.app.opened;
  const { cluster } = gateway;
  const asked = vi.spyOn(cluster, "callWithin");
  proxy.cut();
  // As if TAKEOVER_TIME had passed.
  vi.spyOn(cluster.membership, "confirmedAt", "get").mockReturnValue(Number.NEGATIVE_INFINITY);
  await expect.poll(() => asked.mock.settledResults).toContainEqual({ type: "fulfilled", value: false });
  expect(cluster.hasLeft).toBe(false);
  await database.declareGone(gateway);
  await cluster.fence.closed;
});
