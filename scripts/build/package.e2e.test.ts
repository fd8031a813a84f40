import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { oldNode } from "../../clients/cli/testing/old-node.ts";
import { ownVersion } from "../../server/core/util/own-version.ts";
import { testWith } from "../test/needs.ts";
import { InstalledPackage } from "./testing/installed-package.ts";
import { expectUsable } from "./testing/use-package.ts";

const installed = await InstalledPackage.make();
const OLD = oldNode();

afterAll(() => installed[Symbol.asyncDispose]());

test("every command of the installed package works", async () => {
  await expectUsable(installed, process.execPath);
});

test("the command opens a repository, and the page gets its script", async () => {
  const [cwd, HOME] = [join(installed.project, "repository"), join(installed.project, "home")];
  const env = { PATH: "/usr/bin:/bin", HOME, BROWSER: "none", DIMINUENDO_PORT: "0" };
  const run = (word: string) => spawnSync(process.execPath, [installed.command("diminuendo"), word], { cwd, env, encoding: "utf8" });
  spawnSync("git", ["init", "-q", cwd]);
  onTestFinished(() => void run("stop"));
  const { stdout, stderr, status } = run("--no-sandbox");
  expect([status, stderr]).toEqual([0, ""]);
  const page = /^Open (\S+)/m.exec(stdout)?.[1] ?? "";
  const script = /src="([^"]+\.js)"/.exec(await (await fetch(page, { headers: { accept: "text/html" } })).text())?.[1] ?? "";
  expect((await fetch(new URL(script, page))).headers.get("content-type")).toContain("javascript");
});

test("start explains its options, and rejects others", () => {
  const run = (...args: string[]) => spawnSync(process.execPath, [installed.command("diminuendo"), "start", ...args], { encoding: "utf8" });
  expect(run("--help")).toMatchObject({ status: 0, stdout: expect.stringContaining("AGENTS_FILE") });
  expect(run("--prt", "0")).toMatchObject({ status: 2, stderr: expect.stringContaining("'--prt'") });
});

testWith("an old Node.js").each(["diminuendo", "diminuendo-conformance"])("%s explains in one line that Node.js is too old", (name) => {
  const { status, stdout, stderr } = spawnSync(OLD ?? "", [installed.command(name), "chat"], { encoding: "utf8" });
  expect({ status, stdout }).toEqual({ status: 1, stdout: "" });
  expect(stderr).toMatch(/^\S+ needs Node\.js 26 or newer, and this is v\d+\.\d+\.\d+\. Put a newer one .*\n$/);
});

test("--version prints the version", () => {
  const result = spawnSync(process.execPath, [installed.command("diminuendo"), "--version"], { encoding: "utf8" });
  expect(result).toMatchObject({ status: 0, stdout: `${ownVersion()}\n` });
});
