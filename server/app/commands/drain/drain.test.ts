import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { lockFolder } from "../../../core/storage/data-folder/folder-lock.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { readProcess, recordProcess } from "../../gateway-process.ts";

const EXITED = JSON.stringify({ state: "exited", sessionIds: [] });
const FAILURE = { code: 1, output: expect.stringContaining("killed before it was drained") };
const SUCCESS = { code: 0, output: expect.stringContaining("has exited") };

test.each([
  ["is killed before it handles the signal", null, FAILURE],
  ["leaves its report empty on a full disk", "", FAILURE],
  ["reports its exit", EXITED, SUCCESS],
])("the drain of a gateway that %s", async (_, report, expected) => {
  const dataDir = await temporaryFolder();
  onTestFinished(lockFolder(dataDir));
  // The report of an earlier drain must not count.
  await writeFile(join(dataDir, "drain-report"), EXITED);
  const write = report === null ? "" : `fs.writeFileSync("drain-report", ${JSON.stringify(report)});`;
  const script = `process.on("SIGQUIT", () => { ${write} process.kill(process.pid, "SIGKILL") }); process.stdin.resume(); console.log()`;
  const gateway = spawn(process.execPath, ["-e", script], { cwd: dataDir });
  onTestFinished(() => void gateway.kill());
  await once(gateway.stdout, "data");
  await recordProcess(dataDir, { url: "http://127.0.0.1:1", version: "1.0.0" });
  const [, ...fields] = (await readProcess(dataDir))?.split(" ") ?? [];
  await writeFile(join(dataDir, "process"), [gateway.pid, ...fields].join(" "));

  const result = await new Promise((resolve) => {
    execFile(process.execPath, [join(import.meta.dirname, "main.ts")], { env: { DATA_DIR: dataDir } }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, output: stdout + stderr }),
    );
  });
  expect(result).toEqual(expected);
});
