import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { checkGit } from "../../app/commands/doctor/check-git.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { Landings } from "../../repositories/landings/landings.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { runsConfiguredHooks } from "./configured-hooks.ts";
import { MIN_GIT_VERSION } from "./git-version.ts";

/** Returns a folder whose `git` prints a version. */
async function gitOf(version: string, given?: string): Promise<string> {
  const folder = given ?? (await temporaryFolder());
  await rm(join(folder, "git"), { force: true });
  await writeFile(join(folder, "git"), `#!/bin/sh\necho 'git version ${version}'\n`, { mode: 0o755 });
  return folder;
}

test.each([
  ["2.9.5", "failed", false],
  ["2.34.1", "failed", false],
  ["2.38.0", "ok", false],
  ["2.39.5 (Apple Git-154)", "ok", false],
  ["2.54.0.rc1", "ok", true],
  ["3.0.0", "ok", true],
  ["unknown", "failed", true],
])("git %s is %s for the doctor, and runs configured hooks: %s", async (version, status, hasHooks) => {
  vi.stubEnv("PATH", await gitOf(version));
  onTestFinished(() => void vi.unstubAllEnvs());
  expect([(await checkGit(process.env)).status, await runsConfiguredHooks()]).toEqual([status, hasHooks]);
});

test("a landing does not start with an old git, whose update applies without a restart", async () => {
  const folder = await gitOf("2.34.1");
  vi.stubEnv("PATH", folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  const session = { record: { id: "id" }, assertChangeable() {} };
  await expect(new Landings(stub({})).start(stub({ session }), stub({}))).rejects.toThrow(/^Git 2\.34\.1 is too old.* git 2\.38 or newer/);
  await gitOf("2.43.10", folder);
  expect(await checkGit(process.env)).toMatchObject({ status: "ok", message: "Git 2.43.10 is installed." });
});

test("the README names the oldest git", async () => {
  expect(await readFile(new URL("../../../README.md", import.meta.url), "utf8")).toContain(`git ${MIN_GIT_VERSION} or newer`);
});
