import { cp } from "node:fs/promises";
import { onTestFinished, test } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { expectData } from "./expect-data.ts";
import { CHECKOUT, startGateway } from "./gateway.ts";
import { RELEASED, releasesWith } from "./releases.ts";

/*
 * Opens the data folders of released versions, written by `record-release.ts`, and continues their sessions.
 */

test.each(await releasesWith("expected.json"))("the data of %s opens whole, and its sessions continue", async (version) => {
  const dataDir = await temporaryFolder();
  await cp(new URL(`${version}/folder/`, RELEASED), dataDir, { recursive: true });
  const gateway = await startGateway(CHECKOUT, dataDir);
  onTestFinished(() => gateway.end("SIGKILL"));
  await expectData(gateway.url, version);
});
