import { join } from "node:path";
import { test } from "vitest";
import { GatewayProcess as ClientsGateway } from "../../clients/testing/gateway-process.ts";
import { NodeProcess } from "../../concordance/testing/node-process.ts";
import { ConcordanceProcess } from "../../server/test/fixtures/concordance-process.ts";
import { GatewayProcess } from "../../server/test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";

test("starts a server with every helper that tests have for it, and waits", async () => {
  const folder = await temporaryFolder();
  await GatewayProcess.start({ dataDir: join(folder, "gateway") });
  await ClientsGateway.start();
  await NodeProcess.start({ dataDir: join(folder, "node"), args: ["--bootstrap"] });
  await new ConcordanceProcess("n1", ["--bootstrap", "--data-dir", join(folder, "concordance")]).start();
  process.stdout.write("All are up.\n");
  await new Promise(() => undefined);
});
