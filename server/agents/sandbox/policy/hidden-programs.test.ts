import { realpath, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { hasHiddenProgram } from "./hidden-programs.ts";

test("a program or script in a hidden folder counts, and other arguments do not", async () => {
  const data = await realpath(await temporaryFolder());
  for (const name of ["coder", "coder.js", "coder.log"]) await writeFile(join(data, name), "", { mode: 0o755 });
  const isHidden = (command: string, ...args: string[]) => hasHiddenProgram({ runtime: "acp", command, args }, data, [data]);
  expect(await isHidden("coder")).toBe(true);
  expect(await isHidden(process.execPath, join(data, "coder.js"))).toBe(true);
  expect(await isHidden(process.execPath, "--log", join(data, "coder.log"))).toBe(false);
});
