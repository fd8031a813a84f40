import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { createRepository, git } from "../../../test/fixtures/git-repository.ts";
import { folderServers, listServer, omittedServers } from "./folder-servers.ts";

test("a remote whose name cannot be part of a URL is left out, and named", async () => {
  const location = await createRepository();
  for (const name of ["team/ada", "origin"]) await git(location, "remote", "add", name, "/shop.git");
  expect((await folderServers({ location, isOwn: true })).map(({ name }) => name)).toEqual(["origin"]);
  expect(await omittedServers(location)).toEqual([expect.stringMatching(/: team\/ada\.$/)]);
});

test("a login that hangs ends at the time limit", async () => {
  const folder = await createRepository();
  await git(folder, "config", "core.sshCommand", "touch started; read line #");
  await git(folder, "config", "ssh.variant", "simple");
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const listing = listServer({ location: folder }, "origin", "work.invalid:shop.git", []).catch(String);
  await vi.waitUntil(() => existsSync(join(folder, "started")), { timeout: 10_000 });
  vi.advanceTimersByTime(20_000);
  vi.useRealTimers();
  expect(await listing).toContain("The remote origin cannot be reached: It has not answered within 20 seconds.");
});
