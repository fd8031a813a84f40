import { lstat, realpath } from "node:fs/promises";
import { homedir } from "node:os";
import { isAbsolute, join, relative, resolve, sep } from "node:path";
import { userEnvironment } from "../../agents/process/process-environment.ts";
import type { Command } from "../../agents/process/process-group.ts";
import type { Sandbox } from "../../agents/process/sandbox.ts";
import { VARIABLES } from "../../core/config/variable-definitions.ts";
import { configVariables, Git, type GitCall, OUTSIDE } from "../../sessions/git/git.ts";
import { cachedOutput } from "../../sessions/git/git-cache.ts";
import { NO_PROGRAMS, textOrNull } from "../git-commands.ts";
import { decidingPaths } from "./folder-check.ts";

/** Name and address for a commit. */
export interface Author {
  readonly name: string;
  readonly email: string;
}

/** A setting of git. The section and the name in its key are in lower case. */
export interface Setting {
  readonly key: string;
  readonly value: string;
  /** Path of the file that has it. */
  readonly file: string;
  /** Whether it comes from the folder's own configuration, or from a file which that includes. */
  readonly isLocal?: boolean;
}

/** Variables by which `Git` hides the settings of the machine and its user. */
const USER_SETTINGS = ["GIT_CONFIG_GLOBAL", "GIT_CONFIG_SYSTEM", "GIT_CONFIG_NOSYSTEM", "GIT_ATTR_NOSYSTEM", "XDG_CONFIG_HOME"];
/** Usual places of the machine's settings. */
const SYSTEM_FILES = ["/etc/gitconfig", "/usr/local/etc/gitconfig", "/opt/homebrew/etc/gitconfig"];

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

/** Starts git with the user's own settings and environment, for their hooks, keys and logins. Only for development mode. */
export function asUser(sandbox: Pick<Sandbox, "start">): Pick<Sandbox, "start"> {
  const user = userEnvironment(process.env);
  // A prompt in the terminal that has started the gateway would wait forever.
  const isInherited = (name: string) => (user !== null || !(name in VARIABLES)) && !/^(GPG_TTY|GIT_(DIR|WORK_TREE|INDEX_FILE))$/.test(name);
  return {
    start(command) {
      const inherited = Object.entries(user ?? process.env).filter(([name]) => isInherited(name));
      const given = Object.entries(command.env).filter(([name]) => ![...USER_SETTINGS, "LC_ALL", "GIT_ALLOW_PROTOCOL"].includes(name));
      return sandbox.start({ ...command, env: Object.fromEntries([...inherited, ...given]) as Command["env"] });
    },
  };
}

/** Runs a script of the shell with the environment that git gives to its own programs. */
export function runScript(git: Git, script: string, args: readonly string[], call: GitCall): ReturnType<Git["run"]> {
  return git.run(["-c", `alias.diminuendo-script=!run() { ${script}; }; run`, "diminuendo-script", ...args], call);
}

/**
 * Returns the settings that the user's git has in a folder, with those of its conditional includes. Later ones take precedence. To pass
 * them on to git, use `settingsOf`, which considers consent.
 */
export function folderSettings(folder: string): Promise<Setting[]> {
  return listSettings(userGit(folder, []), folder, globalFiles());
}

/** Returns the settings that the user's git has outside of any repository. */
export function globalSettings(): Promise<Setting[]> {
  return listSettings(userGit("/", []).with({ GIT_DIR: "/dev/null" }), "/", globalFiles(), false);
}

function globalFiles(): string[] {
  const { GIT_CONFIG_GLOBAL, GIT_CONFIG_SYSTEM, XDG_CONFIG_HOME } = process.env;
  const usual = [join(homedir(), ".gitconfig"), join(XDG_CONFIG_HOME || join(homedir(), ".config"), "git/config")];
  return [GIT_CONFIG_GLOBAL ?? usual, GIT_CONFIG_SYSTEM ?? SYSTEM_FILES].flat();
}

/**
 * Returns all settings that a git has in a folder. Runs it only if their files have changed, or if they have further sources, as with an
 * include or a linked worktree.
 *
 * @param outer the files outside of the folder that this git reads if they exist; null always runs git
 * @param isRepository false if the folder has no settings of its own
 */
export async function listSettings(git: Git, folder: string, outer: readonly string[] | null, isRepository = true): Promise<Setting[]> {
  const files = outer && [...decidingPaths(folder), ...outer].map((file) => resolve(folder, file));
  const listed = String(await cachedOutput(git, ["config", "--list", "-z", "--show-scope", "--show-origin"], files));
  const records = [...listed.matchAll(/(\w+)\0(?:file:)?([^\0]*)\0([^\n\0]*)(?:\n([^\0]*))?\0/gy)];
  const settings = records.map(([, scope, file = "", key = "", value = "true"]) => ({
    key,
    value,
    file,
    isLocal: scope === "local" || scope === "worktree",
  }));
  const isCovered = ({ key, file }: Setting) => !key.startsWith("include") && files?.includes(resolve(folder, file));
  const isCurrent = files === null || ((!isRepository || settings.some(({ isLocal }) => isLocal)) && settings.every(isCovered));
  return isCurrent ? settings : listSettings(git, folder, null);
}

/** Returns the git directory that a folder shares with its linked worktrees. @throws GitError */
export async function commonGitFolder(folder: string): Promise<string> {
  const [config, link] = await Promise.all(["config", "commondir"].map((name) => lstat(join(folder, ".git", name)).catch(() => null)));
  if (config && !link) return realpath(join(folder, ".git"));
  return userGit(folder, []).text(["rev-parse", "--path-format=absolute", "--git-common-dir"]);
}

/** Returns the value that counts. Pure. */
export function settingValue(settings: readonly Setting[], key: string): string | undefined {
  return settings.findLast((setting) => setting.key === key)?.value;
}

/** Returns a setting of a folder that names a path, as git expands it; null if it is not set. @param settings see `folderSettings` */
export async function settingPath(folder: string, settings: readonly Setting[], key: string): Promise<string | null> {
  const value = settingValue(settings, key.toLowerCase());
  if (value === undefined || !/^[~%:]/.test(value)) return value ?? null;
  return textOrNull(userGit(folder, [[key, value]]), ["config", "--type=path", "--get", key]);
}

/** Whether a setting has another value than false. Pure. */
export function isEnabled(settings: readonly Setting[], key: string): boolean {
  return !/^(false|no|off|0|)$/i.test(settingValue(settings, key) ?? "");
}

/** Returns the identity that the user's git has in a folder; null if it is incomplete. */
export async function folderAuthor(folder: string): Promise<Author | null> {
  const settings = await folderSettings(folder);
  const [name = "", email = ""] = ["name", "email"].map(
    (part) => settingValue(settings, `author.${part}`) || settingValue(settings, `user.${part}`),
  );
  return name === "" || email === "" ? null : { name, email };
}

/** Returns `core.hooksPath` of a folder, relative to it; null unless it names one of its subfolders. */
export async function folderHooksPath(folder: string): Promise<string | null> {
  const path = await settingPath(folder, await folderSettings(folder), "core.hooksPath");
  return path === null ? null : workingPath(folder, path);
}

/** Returns a path relative to a folder; null unless it is among its working files. Follows no symlink. Pure. */
export function workingPath(folder: string, given: string): string | null {
  const path = relative(folder, resolve(folder, given));
  return isAbsolute(path) || ["", "..", ".git"].includes(path.split(sep)[0] ?? "") ? null : path.split(sep).join("/");
}

/** Returns the variables that make somebody the author and committer. Pure. */
export function authorVariables({ name, email }: Author): Record<string, string> {
  return { GIT_AUTHOR_NAME: name, GIT_AUTHOR_EMAIL: email, GIT_COMMITTER_NAME: name, GIT_COMMITTER_EMAIL: email };
}
