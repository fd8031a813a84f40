import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { testWith } from "../../scripts/test/needs.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";
import { ClockFile } from "./clock-file.ts";

const TIME = 1_700_000_000_000;

testWith("Linux")("the time is known after a restart of the node, but not after one of the machine", async () => {
  const folder = await temporaryFolder();
  const read = () => new ClockFile(folder).read();
  expect(read()).toBeNull();
  await new ClockFile(folder).write({ offset: TIME, trusted: null });
  expect(read()).toMatchObject({ offset: TIME - 10, trusted: null });
  const path = join(folder, "clock.json");
  const text = await readFile(path, "utf8");
  // As version 0.2.0 writes it.
  await writeFile(path, text.replace(',"trusted":null', ""));
  expect([read()?.offset, read()?.trusted]).toEqual([TIME - 10, undefined]);
  for (const unusable of [
    text.replace("null", '"text"'),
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
