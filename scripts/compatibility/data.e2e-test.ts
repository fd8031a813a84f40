import { cp } from "node:fs/promises";
import { test } from "vitest";
import { GatewayProcess } from "../../server/test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { expectData } from "./expect-data.ts";
import { RELEASED, releasesWith } from "./releases.ts";

/*
 * Opens the data folders of released versions, written by `record-release.ts`, and continues their sessions.
 */

test.each(await releasesWith("expected.json"))("the data of %s opens whole, and its sessions continue", async (version) => {
  const dataDir = await temporaryFolder();
  await cp(new URL(`${version}/folder/`, RELEASED), dataDir, { recursive: true });
  const gateway = await GatewayProcess.start({ dataDir });
  await expectData(gateway.url, version);
});
