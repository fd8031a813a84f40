import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { listProc, processRow, processTable, processTableSync, readProc } from "./process-table.ts";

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
