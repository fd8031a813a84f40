import { execFile } from "node:child_process";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, expect, test } from "vitest";
import { InstalledPackage } from "../scripts/build/testing/installed-package.ts";

const ROOT = fileURLToPath(new URL("../", import.meta.url));
const run = promisify(execFile);

/** Installs the package in a separate project. */
const installed = await InstalledPackage.make("conformance");
const COMMAND = installed.command("diminuendo-conformance");

afterAll(() => installed[Symbol.asyncDispose]());

test("the package that is published checks a server, its agent included, from a project of somebody else", async () => {
  const start = `"${process.execPath}" "${ROOT}server/main.ts"`;
  const args = ["--start", start, "--only", "gateway/connection/ping", "--only", "gateway/turns/scripted", "--report", "json"];
  const { stdout } = await run(COMMAND, args, {
    cwd: installed.project,
    env: { PATH: `${dirname(process.execPath)}:${process.env["PATH"]}` },
  });
  expect(JSON.parse(stdout)).toMatchObject({ passed: 2, failed: 0 });
});

test("it says how it is used, and a wrong command is one", async () => {
  expect((await run(process.execPath, [COMMAND, "--help"])).stdout).toContain("Usage: diminuendo-conformance");
  await expect(run(process.execPath, [COMMAND, "--speed"])).rejects.toMatchObject({ code: 2, stdout: "" });
});

test("a server that does not answer is reported as such, and no rule is blamed", async () => {
  const args = ["--url", "http://127.0.0.1:9", "--token", "t", "--only", "gateway/connection/ping", "--report", "json"];
  const failure = { code: 2, stdout: "", stderr: expect.stringContaining("Cannot reach http://127.0.0.1:9") };
  await expect(run(process.execPath, [COMMAND, ...args])).rejects.toMatchObject(failure);
});
