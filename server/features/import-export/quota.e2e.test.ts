import { test } from "vitest";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { fillAndFreeQuota } from "./testing/quota-scenario.ts";
import { TransferClient } from "./testing/transfer-client.ts";

test("imported sessions and room history count against the quota, also after a kill", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder() });
  await fillAndFreeQuota(new TransferClient(gateway), async () => {
    await gateway.kill();
    await gateway.restart();
    return new TransferClient(gateway);
  });
});
