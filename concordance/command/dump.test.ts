import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { runCommand } from "../testing/command.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";

const HEAD = { clusterId: "kept", revision: 9, clock: 5, compactedTo: 3, records: 2 };
const SET = {
  op: "set",
  namespace: "t",
  key: "k",
  value: '"a\u2028b"',
  version: 4,
  revision: 2,
  position: 0,
  updatedBy: "ada",
  updatedAt: 1,
};
const RECORDS = [
  { ...SET, expiresAt: null },
  { ...SET, op: "delete", value: null, version: 5, revision: 9, expiresAt: null },
];

const textOf = (items: readonly unknown[]) => items.map((item) => `${JSON.stringify(item).replace("\u2028", "\\u2028")}\n`).join("");
const load = (folder: string, items: readonly unknown[]) =>
  runCommand(["load", "--data-dir", folder, "--node-id", "one", "--listen", "127.0.0.1:4100"], { input: textOf(items) });

test("a loaded node has exactly the dump, and an incomplete or disordered dump creates nothing", async () => {
  const folder = join(await temporaryFolder(), "node");
  const items = [{ ...HEAD, compactedTo: 1 }, ...RECORDS];
  const [cut, disordered] = await Promise.all([load(folder, items.slice(0, 2)), load(folder, [HEAD, ...RECORDS.toReversed()])]);
  expect(cut).toMatchObject({ code: 1, stderr: expect.stringContaining("not a complete dump") });
  expect(disordered).toMatchObject({ code: 1, stderr: expect.stringContaining("Line 3 of the input") });
  expect(existsSync(folder)).toBe(false);
  expect(await load(folder, items)).toMatchObject({ code: 0 });
  expect(await runCommand(["dump", "--data-dir", folder])).toMatchObject({ code: 0, stdout: textOf(items) });
});
