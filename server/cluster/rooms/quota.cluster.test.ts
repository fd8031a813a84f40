import { test } from "vitest";
import { fillAndFreeQuota } from "../../features/import-export/testing/quota-scenario.ts";
import { TransferClient } from "../../features/import-export/testing/transfer-client.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

test("imported sessions and room history count against the quota, also after their gateway was killed", async () => {
  const cluster = await startTestCluster();
  const killed = await cluster.spawn();
  await fillAndFreeQuota(new TransferClient(killed), async () => {
    await killed.kill();
    await cluster.declareGone(killed);
    return new TransferClient(await cluster.start());
  });
});
