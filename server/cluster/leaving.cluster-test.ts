import { expect, test, vi } from "vitest";
import { startTestCluster } from "./testing/test-cluster.ts";

test("a gateway that leaves does not take its own mark for a takeover", async () => {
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
});
