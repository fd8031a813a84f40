import { isAbsolute, relative, resolve, sep } from "node:path";
import type { Command } from "../../../agents/process/process-group.ts";
import { configVariables, Git, NO_HOOKS, OUTSIDE } from "../../../sessions/git/git.ts";

/** Name and address for a commit. */
export interface Author {
  readonly name: string;
  readonly email: string;
}

/** Variables by which `Git` hides the settings of the machine and its user. */
const USER_SETTINGS = ["GIT_CONFIG_GLOBAL", "GIT_CONFIG_NOSYSTEM", "GIT_ATTR_NOSYSTEM", "XDG_CONFIG_HOME"];

/** Settings under which git starts no program but the user's own filters, and does nothing but what it was asked for. */
export const NO_PROGRAMS = [
  ...NO_HOOKS,
  ["core.safecrlf", "false"],
  ["submodule.recurse", "false"],
  ["maintenance.auto", "false"],
  ["gc.auto", "0"],
] as const;

/**
 * Returns git on a user's folder with the user's own settings, so that line endings and filters give the files that their git would.
 * Before it writes files of a session, check them with `expectNoNewFilters`.
 */
export function userGit(folder: string, settings: readonly (readonly string[])[] = NO_PROGRAMS): Git {
  const start = (command: Command) => {
    const env = { ...command.env };
    for (const name of USER_SETTINGS) {
      const value = process.env[name];
      if (value === undefined) delete env[name];
      else env[name] = value;
    }
    return OUTSIDE.start({ ...command, env });
  };
  // With an explicit repository, git neither looks in the folders above nor follows `core.worktree`.
  const place = { GIT_DIR: resolve(folder, ".git"), GIT_WORK_TREE: folder, GIT_ALLOW_PROTOCOL: "none" };
  return new Git({ start }, folder, { ...place, ...configVariables(settings) });
}

/** Returns the identity that the user's git has in a folder; null if it is incomplete. */
export async function folderAuthor(folder: string): Promise<Author | null> {
  const [name, email] = await Promise.all([setting(folder, ["user.name"]), setting(folder, ["user.email"])]);
  return name === "" || email === "" ? null : { name, email };
}

/** Returns `core.hooksPath` of a folder, relative to it; null unless it names one of its subfolders. */
export async function folderHooksPath(folder: string): Promise<string | null> {
  const path = relative(folder, resolve(folder, await setting(folder, ["--type=path", "core.hooksPath"])));
  return path === "" || isAbsolute(path) || path.split(sep)[0] === ".." ? null : path.split(sep).join("/");
}

/** Returns the variables that make somebody the author and committer. Pure. */
export function authorVariables({ name, email }: Author): Record<string, string> {
  return { GIT_AUTHOR_NAME: name, GIT_AUTHOR_EMAIL: email, GIT_COMMITTER_NAME: name, GIT_COMMITTER_EMAIL: email };
}

async function setting(folder: string, args: readonly string[]): Promise<string> {
  const { output } = await userGit(folder, []).run(["config", "--get", ...args]);
  return output.toString().trim();
}
