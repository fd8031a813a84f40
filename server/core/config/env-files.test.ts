import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { envFilesOf, withoutPipes } from "./env-files.ts";

test("a restarted process does not read a pipe again, but knows its path", async () => {
  const pipe = join(await temporaryFolder(), "variables");
  execFileSync("mkfifo", [pipe]);
  const kept = ["--env-file", process.execPath, "--no-warnings"];
  const next = withoutPipes({ execArgv: ["--env-file-if-exists", pipe, ...kept, `--env-file=${pipe}-deleted`], env: { PORT: "1" } });
  expect(next).toMatchObject({ execArgv: kept, env: { PORT: "1" } });
  expect(envFilesOf(withoutPipes(next))).toEqual([process.execPath, pipe, `${pipe}-deleted`]);
});
