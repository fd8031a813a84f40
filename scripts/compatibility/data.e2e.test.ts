import { test } from "vitest";
import { SettableClock } from "../../concordance/testing/settable-clock.ts";
import { GatewayProcess } from "../../server/test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { useSample } from "../test/sample.ts";
import { expectData } from "./expect-data.ts";
import { clockOffset, recordedValues, releasesWith, unpackFolder } from "./releases.ts";

/*
 * Opens the data folders of released versions, written by `record-release.ts`, and continues their sessions.
 */

/** The data of the released commits. The formats between them take turns. */
const OF_RELEASES = ["0.1.0", "registry-13", "0.2.0", "0.3.0"];
const others = (await releasesWith("expected.json")).filter((version) => !OF_RELEASES.includes(version));

test.each([...OF_RELEASES, ...useSample().oneIn(9, others)])("the data of %s opens whole, and its sessions continue", async (version) => {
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
