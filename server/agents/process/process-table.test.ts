import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import {
  isInSnapshot,
  listProc,
  parsePs,
  processRow,
  processSnapshot,
  processTable,
  processTableSync,
  readProc,
  withDescendants,
} from "./process-table.ts";

testWith("Linux")("files and folders whose size a program controls are read up to a bound", async () => {
  const folder = await temporaryFolder();
  await writeFile(join(folder, "long"), "x".repeat(2 ** 21));
  expect(readProc(`self/root${folder}/long`)).toHaveLength(2 ** 20);
  expect(readProc(`self/root${folder}/missing`)).toBe("");
  expect(listProc("self/fd", 2)).toEqual(["0", "1"]);
});

testWith("Linux")("both tables have the row of a process", async () => {
  const { state: _state, ...row } = (await processRow(process.pid)) ?? expect.unreachable();
  expect(row).toMatchObject({ id: process.pid, parent: process.ppid });
  expect(row.startTime).toBeGreaterThan(0);
  for (const table of [await processTable(), processTableSync()]) expect(table).toContainEqual(expect.objectContaining(row));
});

test("a snapshot has the processes of its time, but no later one that has reused an ID", async () => {
  const snapshot = await processSnapshot();
  const { startTime } = (await processRow(process.pid)) ?? expect.unreachable();
  expect(await isInSnapshot(snapshot, process.pid)).toBe(true);
  expect(await isInSnapshot({ ...snapshot, ids: new Set() }, process.pid)).toBe(false);
  expect(await isInSnapshot({ ...snapshot, time: startTime - 1 }, process.pid)).toBe(false);
});

test("the output of ps on macOS gives environments, descendants and members of groups", () => {
  const table = parsePs(`    1     0     1 Ss   Mon Jan  6 09:00:00 2025     /sbin/launchd
  500     1   500 Ss+  Tue Jan 14 10:01:02 2025     /Applications/My App/agent HOME=/Users/ada MARK=1
  501   500   501 Z    Tue Jan 14 10:01:03 2025     <defunct>
  502     1   500 S    Tue Jan 14 10:01:04 2025     next-server (v15)
`);
  expect(table[1]).toMatchObject({ id: 500, parent: 1, state: "S", startTime: new Date(2025, 0, 14, 10, 1, 2).getTime() });
  expect(table[1]?.words).toContain("MARK=1");
  expect([...withDescendants(table, [500])]).toEqual([500, 501, 502]);
});
