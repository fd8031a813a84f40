import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { Git } from "../../sessions/git/git.ts";
import { settleFiles } from "../../sessions/git/testing/settle-files.ts";
import { createRepository, git } from "../../test/fixtures/git-repository.ts";
import { listUncommitted } from "./folder-git.ts";
import { folderSettings, settingValue } from "./user-git.ts";

async function userFolder(): Promise<string> {
  const folder = await createRepository({ ".gitattributes": "*.txt filter=mark\n", "a.txt": "one\n" });
  vi.stubEnv("HOME", dirname(folder)).stubEnv("GIT_CONFIG_GLOBAL", undefined).stubEnv("GIT_CONFIG_SYSTEM", "/dev/null");
  onTestFinished(() => void vi.unstubAllEnvs());
  return folder;
}

test("unchanged settings are read once", async () => {
  const folder = await userFolder();
  await settleFiles();
  using read = vi.spyOn(Git.prototype, "read");
  const [settings] = await Promise.all([folderSettings(folder), folderSettings(folder)]);
  expect(await folderSettings(folder)).toEqual(settings);
  expect(read).toHaveBeenCalledOnce();
});

test.for([
  ["the folder's settings", ".git/config", "status", "."],
  ["new global settings", "../.gitconfig", "status", "."],
  ["a new included file", "../included", "config include.path ../../included", "."],
  ["the worktree's settings", ".git/config.worktree", "config extensions.worktreeConfig true", "."],
  ["the settings of the main worktree", ".git/config", "worktree add ../linked", "../linked"],
] as const)("a filter that is added to %s is noticed, and does not run", async ([, file, preparation, used]) => {
  const main = await userFolder();
  await git(main, ...preparation.split(" "));
  const [folder, mark] = [join(main, used), join(main, "../mark")];
  await writeFile(join(folder, "a.txt"), "two\n");
  const readFilter = async () => {
    await settleFiles();
    expect(await listUncommitted(folder, new AbortController().signal)).toEqual(["a.txt"]);
    return settingValue(await folderSettings(folder), "filter.mark.clean");
  };
  expect(await readFilter()).toBeUndefined();
  await writeFile(join(main, file), `[filter "mark"]\nclean = tee ${mark}\n`, { flag: "a" });
  expect(await readFilter()).toBe(`tee ${mark}`);
  expect(existsSync(mark)).toBe(false);
});
