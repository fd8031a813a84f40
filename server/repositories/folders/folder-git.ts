import { homedir } from "node:os";
import { join } from "node:path";
import type { Command } from "../../agents/process/process-group.ts";
import { nullIfOutside } from "../../files/workspace/workspace-path.ts";
import { decodePath, Git, GitError, NO_HOOKS, OUTSIDE, splitBytes } from "../../sessions/git/git.ts";
import { readHead } from "../../sessions/git/read-head.ts";
import { listSettings } from "./user-git.ts";

type Setting = readonly [key: string, value: string];

/** Settings by which git neither runs programs that a folder names nor maintains its `.git`. */
const PASSIVE: readonly Setting[] = [
  ...NO_HOOKS,
  ["core.alternateRefsCommand", "true"],
  ["core.splitIndex", "false"],
  ["core.untrackedCache", "false"],
  ["gc.auto", "0"],
  ["maintenance.auto", "false"],
  ["submodule.recurse", "false"],
  ["fetch.recurseSubmodules", "false"],
  ["diff.ignoreSubmodules", "dirty"],
  ["log.showSignature", "false"],
  ["merge.verifySignatures", "false"],
];
/** Commands that use neither filters nor ignore rules, so that those of the folder need not be looked up. */
const WITHOUT_FILES = new Set(["for-each-ref", "merge-base", "rev-list", "rev-parse", "show-ref", "symbolic-ref"]);

/**
 * Returns git on a user's folder. It runs none of the folder's hooks, filters and monitors, and commands that only read leave it unchanged.
 * It ignores the files that the user's own git ignores. Settings given with `-c` take precedence.
 */
export function folderGit(folder: string): Git {
  let settings: Promise<Setting[]> | undefined;
  const start = async (command: Command) => {
    if (!WITHOUT_FILES.has(command.args[0] ?? "")) settings ??= settingsOf(folder);
    const env = { ...command.env };
    let count = Number(env["GIT_CONFIG_COUNT"] ?? 0);
    for (const [key, value] of (await settings) ?? PASSIVE) {
      env[`GIT_CONFIG_KEY_${count}`] = key;
      env[`GIT_CONFIG_VALUE_${count++}`] = value;
    }
    return OUTSIDE.start({ ...command, env: { ...env, GIT_CONFIG_COUNT: String(count) } });
  };
  return new Git({ start }, folder, { GIT_NO_LAZY_FETCH: "1", GIT_ALLOW_PROTOCOL: "none" });
}

/** Returns the paths of the files of a folder that differ from its HEAD or are untracked; null if it has no working files. */
export async function listUncommitted(folder: string, signal: AbortSignal): Promise<string[] | null> {
  const args = ["status", "--porcelain", "-z", "--no-renames", "--untracked-files=all", "--ignore-submodules=dirty"];
  const { exitCode, output } = await folderGit(folder).run(args, { signal });
  // A file that was removed only from the index is listed twice.
  const paths = splitBytes(output, "\0").map(decodePath);
  return exitCode === 0 ? [...new Set(paths.map((entry) => entry.slice(3)))] : null;
}

/** Reads the branch that is checked out in a folder, and its commit, without git. Returns null if that needs git, as in a worktree. */
export async function readCheckedOut(folder: string): Promise<{ branch: string; head: string } | null> {
  const { branch, commit } = (await readHead(folder).catch(nullIfOutside)) ?? {};
  return branch && commit ? { branch, head: commit } : null;
}

async function settingsOf(folder: string): Promise<Setting[]> {
  const global = join(homedir(), ".gitconfig");
  const all = await listSettings(Git.outside(folder, { GIT_CONFIG_GLOBAL: global }), folder, [global]);
  const found = all.filter(({ key }) => /^(filter\..*|hook\..*\.event|core\.(excludesfile|autocrlf))$/s.test(key));
  // Such a name cannot be passed to git, so its program would stay on.
  if (found.some(({ key }) => key.includes("\uFFFD"))) throw new GitError("The name of a filter or hook of the folder is not UTF-8.");
  return [...PASSIVE, ...found.map(({ key, value }): Setting => [key, key.startsWith("core.") ? value : ""])];
}
