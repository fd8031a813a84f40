import { spawnSync } from "node:child_process";
import { readdir } from "node:fs/promises";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";

test("a killed command leaves no temporary files", async () => {
  const TMPDIR = await temporaryFolder();
  const script = `require("./temporary-files.ts").confineTemporaryFiles();
    fs.writeFileSync(os.tmpdir() + "/segment", "");
    process.kill(process.pid, "SIGKILL");`;
  expect(spawnSync(process.execPath, ["-e", script], { cwd: import.meta.dirname, env: { TMPDIR } }).signal).toBe("SIGKILL");
  await expect.poll(() => readdir(TMPDIR)).toEqual([]);
});
