import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { testWith } from "../../scripts/test/needs.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";
import { ClockFile } from "./clock-file.ts";

const TIME = 1_700_000_000_000;

testWith("Linux")("the time is known after a restart of the node, but not after one of the machine", async () => {
  const folder = await temporaryFolder();
  let elapsed = 1_000;
  const clocks = { elapsed: () => elapsed, wall: () => 0 };
  expect(new ClockFile(folder, clocks).read()).toBeNull();
  await new ClockFile(folder, clocks).write(TIME);
  elapsed += 60_000;
  const read = () => new ClockFile(folder, clocks).read();
  expect(TIME + 60_000 - (read() ?? 0)).toBeGreaterThanOrEqual(0);
  expect(TIME + 60_000 - (read() ?? 0)).toBeLessThanOrEqual(10);
  const path = join(folder, "clock.json");
  const text = await readFile(path, "utf8");
  for (const unusable of [
    text.replace(/"boot":"./, '"boot":"-'),
    text.replace('"format":1', '"format":2'),
    text.slice(0, -5),
    "",
    "null",
    '{"boot":1}',
  ]) {
    await writeFile(path, unusable);
    expect(read()).toBeNull();
  }
});
