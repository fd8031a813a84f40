import { spawnSync } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { testWith } from "../../scripts/test/needs.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { COMMAND, OWN_ROOT } from "./versions/installation.ts";

const test = testWith("user namespaces");
const DENIED = "the user with the ID 1000 has no permission for";

/** Runs a command that has to fail, as a user without the privileges of root. Returns its output. */
function failureOf(command: string, env: Record<string, string>): string {
  const args = ["--map-user=1000", process.execPath, join(OWN_ROOT, COMMAND), ...command.split(" ")];
  const options = { encoding: "utf8", timeout: 60_000, env: { PATH: process.env["PATH"], PORT: "0", ...env } } as const;
  const { status, stdout, stderr } = spawnSync("unshare", args, options);
  expect(status, stdout + stderr).toBe(1);
  expect(stdout + stderr).not.toMatch(/^\s+at |"stack"/m);
  return stdout + stderr;
}

test.each([
  "start",
  "doctor",
  "restart",
  "drain",
  "stop",
  "agent-host",
  "migrate",
  "operator list",
  "concordance --listen 127.0.0.1:0 --data-dir $",
])("%s names a data folder that it cannot write", async (command) => {
  const home = await temporaryFolder();
  const folder = join(home, "diminuendo");
  await mkdir(folder, 0o500);
  const output = failureOf(command.replace("$", folder), { DATA_DIR: folder, XDG_DATA_HOME: home });
  expect(output).toContain(`The folder ${folder} cannot be written: ${DENIED} ${folder}.`);
});

test("a start names a file in the way, a database of another user, and the shared folder of a cluster", async () => {
  const folder = await temporaryFolder();
  const [file, closed] = [join(folder, "platform.db"), join(folder, "closed")];
  await writeFile(file, "", { mode: 0o400 });
  await mkdir(closed, 0o500);
  expect(failureOf("start", { DATA_DIR: file })).toContain(`${file} is a file.`);
  expect(failureOf("start", { DATA_DIR: folder })).toContain(`${DENIED} ${file}.`);
  const cluster = { DATA_DIR: join(folder, "own"), DATABASE_URL: "postgres://127.0.0.1:1/none", FILES_DIR: join(closed, "files") };
  expect(failureOf("start", cluster)).toMatch(/closed\/files cannot be created: .*\n.*set FILES_DIR/);
});
