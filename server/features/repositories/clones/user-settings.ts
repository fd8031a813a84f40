import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { folderGit } from "../origins/folder-git.ts";
import { textOrNull } from "./git-data.ts";

/** Returns a setting as the gateway's user has it in a folder: that of the repository, else the global one; null if there is none. */
export async function userSetting(folder: string, key: string): Promise<string | null> {
  const { HOME = homedir(), XDG_CONFIG_HOME, GIT_CONFIG_GLOBAL } = process.env;
  const usual = [join(HOME, ".gitconfig"), join(XDG_CONFIG_HOME || join(HOME, ".config"), "git", "config")];
  const files = (GIT_CONFIG_GLOBAL ? [GIT_CONFIG_GLOBAL] : usual).filter((file) => existsSync(file));
  const args = ["config", "--get", key];
  for (const file of files.length === 0 ? ["/dev/null"] : files) {
    const value = await textOrNull(folderGit(folder).with({ GIT_CONFIG_GLOBAL: file }), args);
    if (value) return value;
  }
  return null;
}
