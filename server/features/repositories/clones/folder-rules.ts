import { access, constants, readFile, stat } from "node:fs/promises";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { prependExclusions } from "../../../files/workspace/git-exclusions.ts";
import { statWorkspaceEntry } from "../../../files/workspace/workspace.ts";
import { folderHooksPath, userGit } from "../folders/user-git.ts";
import { addSections, readConfig } from "./clone-config.ts";
import { textOrNull } from "./git-data.ts";

/** Hooks that can reject a commit. */
const COMMIT_HOOKS = ["pre-commit", "commit-msg"];

/** Lets a clone run the hooks that its folder runs, if they are among its files and it names no others. */
export async function copyHooksPath(folder: string, clone: string): Promise<void> {
  const hooksPath = await folderHooksPath(folder).catch(() => null);
  if (hooksPath === null || (await namesHooks(clone))) return;
  const entry = await statWorkspaceEntry(clone, hooksPath).catch(() => null);
  if (entry?.isDirectory()) await addSections(clone, { core: { hooksPath } });
}

/** Returns a note if a folder checks its commits with hooks that a new clone lacks. */
export async function missingHooks(folder: string, clone: string): Promise<string[]> {
  const path = await textOrNull(userGit(folder, []), ["rev-parse", "--git-path", "hooks"]);
  if (path === null || (await namesHooks(clone))) return [];
  const checks = await Promise.allSettled(COMMIT_HOOKS.map((name) => access(resolve(folder, path, name), constants.X_OK)));
  const names = COMMIT_HOOKS.filter((_, index) => checks[index]?.status === "fulfilled");
  if (names.length === 0) return [];
  return [`Commits of this session skip the folder's untracked hooks: ${names.join(", ")}. A set-up command can install them.`];
}

/**
 * Lets a clone ignore what the user's git ignores in the folder without a `.gitignore`. The folder's settings can name any file, so call it
 * only for a folder of the gateway's own user.
 */
export async function copyIgnoreRules(folder: string, clone: string): Promise<void> {
  const git = userGit(folder, []);
  const [global, own] = await Promise.all([
    textOrNull(git, ["config", "--type=path", "--get", "core.excludesFile"]),
    textOrNull(git, ["rev-parse", "--git-path", "info/exclude"]),
  ]);
  const usual = join(process.env["XDG_CONFIG_HOME"] || join(homedir(), ".config"), "git", "ignore");
  // Later rules take precedence.
  const files = [global ?? usual, ...(own === null ? [] : [own])];
  await prependExclusions(clone, await Promise.all(files.map((file) => readRules(resolve(folder, file)))));
}

/** Like git, skips a file that cannot be read. */
async function readRules(file: string): Promise<Buffer> {
  const facts = await stat(file).catch(() => null);
  return (facts?.isFile() && facts.size <= LIMITS.fileBytes ? await readFile(file).catch(() => null) : null) ?? Buffer.alloc(0);
}

async function namesHooks(clone: string): Promise<boolean> {
  return /^\s*hookspath\s*=/im.test(await readConfig(clone));
}
