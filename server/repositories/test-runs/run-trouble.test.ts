import { expect, test } from "vitest";
import { fakeDiskSpace } from "../../test/fixtures/disk-space.ts";
import { unlessDiskFull } from "./run-trouble.ts";

const REPORT = "cp: error writing 'a': No space left on device";

test.each([
  ["failed", "", 0, "disk_full"],
  ["timed_out", "", 0, "disk_full"],
  ["failed", REPORT, 0.5, "disk_full"],
  ["passed", REPORT, 0.5, "disk_full"],
  ["passed", "", 0, undefined],
  ["failed", "", 0.5, undefined],
  ["failed", REPORT, 50, undefined],
] as const)("a run that has %s with the output %j and %d free GiB has the cause %s", async (status, output, freeGiB, cause) => {
  fakeDiskSpace()(freeGiB);
  const result = await unlessDiskFull(".", { status, output });
  expect([result.status, result.cause]).toEqual([cause === undefined ? status : "error", cause]);
});
