import { test } from "vitest";
import { SettableClock } from "../../concordance/testing/settable-clock.ts";
import { GatewayProcess } from "../../server/test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { expectData } from "./expect-data.ts";
import { clockOffset, recordedValues, releasesWith, unpackFolder } from "./releases.ts";

/*
 * Opens the data folders of released versions, written by `record-release.ts`, and continues their sessions.
 */

test.each(await releasesWith("expected.json"))("the data of %s opens whole, and its sessions continue", async (version) => {
  const dataDir = await temporaryFolder();
  unpackFolder(version, "folder", dataDir);
  const expected = await recordedValues(version);
  const clock = new SettableClock(await temporaryFolder(), "gateway");
  clock.set(clockOffset(expected));
  const gateway = await GatewayProcess.start({ dataDir, env: clock.env });
  await expectData(gateway.url, expected);
});

test("uploads from before files could expire are still there today", async () => {
  const dataDir = await temporaryFolder();
  unpackFolder("registry-6", "folder", dataDir);
  await expectData((await GatewayProcess.start({ dataDir })).url, await recordedValues("registry-6"));
});
