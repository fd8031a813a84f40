import { realpathSync } from "node:fs";
import { basename, delimiter, dirname, isAbsolute, join } from "node:path";
import { HOME_FOLDER_VARIABLES } from "../../../agents/home/home-plan.ts";
import type { Environment } from "../../../agents/process/process-environment.ts";
import { ancestry } from "../../../agents/sandbox/mounts/installations.ts";
import type { Env } from "../../../core/config/variables.ts";
import { isWithin } from "../../../files/workspace/workspace-path.ts";
import { FOLDER_LIST, withoutRecordedChanges } from "./recorded-changes.ts";

/** Variables that describe the starting shell and the programs around it, and are wrong for any other process. */
const SHELL_STATE = [
  /^(_|PWD|OLDPWD|SHLVL|PS1|COLUMNS|LINES|DIMINUENDO_\w+)$/,
  /^(TERM_PROGRAM(_VERSION)?|I?TERM_SESSION_ID|TMUX(_PANE)?|STY|ZELLIJ(_PANE_ID|_SESSION_NAME)?|VSCODE_(INJECTION|SHELL_\w+))$/,
  /^GIT_(DIR|WORK_TREE|COMMON_DIR|INDEX_FILE|OBJECT_DIRECTORY|ALTERNATE_OBJECT_DIRECTORIES|NAMESPACE|PREFIX)$/,
  // Some agents do not start inside of another one.
  /^(CLAUDECODE|CLAUDE_(PROJECT_DIR|ENV_FILE|CODE_(ENTRYPOINT|SSE_PORT|SESSION_ID|CHILD_SESSION))|ENABLE_IDE_INTEGRATION)$/,
  /^(CODEX_(THREAD_ID|CI|SANDBOX\w*)|GEMINI_CLI(_IN_SHELL|_IDE_\w+)?|OPENCODE(_PID)?|CURSOR_AGENT|AI_AGENT)$/,
  /^(DIRENV_(DIFF|DIR|FILE|WATCHES)|__MISE_\w+|BUNDLER_ORIG_\w+|_OLD_(VIRTUAL|FISH)_\w+|VIRTUAL_ENV_PROMPT)$/,
  /^((POETRY|PIPENV|HATCH_ENV)_ACTIVE|UV_RUN_RECURSION_DEPTH)$/,
];
/** Variables that npm, pnpm, Yarn and Bun set for a script. They include the settings of its project. */
const OF_SCRIPT = /^(npm_.+|INIT_CWD|PROJECT_CWD|NODE|COLOR|BERRY_BIN_FOLDER|PNPM_(SCRIPT_SRC_DIR|PACKAGE_NAME))$/;
/** Settings that npm passes to a script only if the user has set them. */
const NPM_MIRROR = /^npm_config_(registry|(https_)?proxy|cafile|strict_ssl)$/;
const OF_CONDA_ENVIRONMENT = /^(CONDA_(PREFIX(_\d+)?|STACKED_\d+|DEFAULT_ENV|SHLVL|PROMPT_MODIFIER)|PIXI_(PROJECT|ENVIRONMENT|IN)_\w+)$/;
/** Folders of the user's settings, which may be the repository. */
const SETTINGS_FOLDERS = [...HOME_FOLDER_VARIABLES, "ZDOTDIR", "GNUPGHOME", "GIT_CONFIG_GLOBAL", "SSH_AUTH_SOCK"];

export interface ShellEnvironment {
  /** The user's variables, as outside of any project. */
  readonly environment: Environment;
  /** Names of the variables of a project that were removed or changed. */
  readonly changed: readonly string[];
}

/**
 * Removes from the environment of a shell what belongs to its project, because programs in a clone would otherwise use the files of the
 * user's folder.
 *
 * @param repository real path of the folder in which the shell is
 */
export function withoutProject(shell: Env, repository: string): ShellEnvironment {
  const given = Object.fromEntries(Object.entries(shell).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])));
  const { HOME = "/", VIRTUAL_ENV, BERRY_BIN_FOLDER, NIX_BUILD_TOP = "" } = given;
  // The temporary folder of a shell of Nix can end with that shell.
  const ofNix = /^.*?\/nix-shell[.-][^/]+/.exec(NIX_BUILD_TOP)?.[0];
  const env = withBaseOfConda(withoutRecordedChanges(given, repository));
  const roots = [...pathsOf(repository, given), VIRTUAL_ENV, BERRY_BIN_FOLDER, ofNix, ...condaEnvironments(given)];
  // Images of containers name the system's folder as an environment.
  const isNarrow = (root: string) => isAbsolute(root) && !isWithin(root, HOME) && !/^\/(usr(\/local)?)?\/?$/.test(root);
  const mentionsProject = mentionTest(roots.filter((root) => root !== undefined).filter(isNarrow));
  const isOfProject = (folder: string) => mentionsProject(folder) || isPackageFolder(folder, repository, given);
  const isState = (name: string) => SHELL_STATE.some((pattern) => pattern.test(name)) || isOfScript(name, given);
  const environment: Environment = {};
  for (const [name, value] of Object.entries(env)) {
    if (isState(name) || selectsPython(name, given)) continue;
    if (FOLDER_LIST.test(name)) {
      const folders = value.split(delimiter).filter((folder) => !isOfProject(folder));
      if (folders.length > 0) environment[name] = folders.join(delimiter);
    } else if (SETTINGS_FOLDERS.includes(name) || !mentionsProject(value)) environment[name] = value;
  }
  return { environment, changed: Object.keys(given).filter((name) => !isState(name) && environment[name] !== given[name]) };
}

/** Returns a folder, and the other paths by which variables reach it through symlinks. */
function pathsOf(folder: string, env: Environment): string[] {
  const named = Object.values(env).flatMap((value) => value.split(delimiter).filter((path) => isAbsolute(path)));
  const leadsThere = (path: string) => {
    try {
      return realpathSync.native(path) === folder;
    } catch {
      return false;
    }
  };
  return [folder, ...[...new Set(named.flatMap(ancestry))].filter(leadsThere)];
}

/** Returns a test of whether a text names a path in one of the folders, also in an option or a URL. */
function mentionTest(folders: readonly string[]): (text: string) => boolean {
  const forms = folders.map((folder) => folder.replace(/\/+$/, "")).flatMap((folder) => [folder, folder.replaceAll(" ", "%20")]);
  const escaped = forms.map((form) => form.replace(/[^\w/]/g, "\\$&"));
  const pattern = new RegExp(String.raw`(^|[^\w.-]|(^|\s)-[A-Za-z]+)(${escaped.join("|")})($|[/\s:;,"'])`);
  return (text) => folders.length > 0 && pattern.test(text);
}

function isOfScript(name: string, env: Environment): boolean {
  if (env["npm_execpath"] === undefined || !OF_SCRIPT.test(name)) return false;
  return !(NPM_MIRROR.test(name) && env["npm_config_user_agent"]?.startsWith("npm/"));
}

/** Whether a folder has the packages of a workspace around the repository, or a package manager has added it for a script. */
function isPackageFolder(folder: string, repository: string, env: Environment): boolean {
  const owner = /^(\/.*?)\/?node_modules\/\.bin\/?$/.exec(folder)?.[1];
  if (env["npm_execpath"] === undefined) return owner !== undefined && owner !== env["HOME"] && isWithin(owner, repository);
  const projects = [repository, env["npm_config_local_prefix"] ?? repository];
  return /\/_npx\/|\/node-gyp-bin$/.test(folder) || (owner !== undefined && projects.flatMap(ancestry).includes(owner));
}

/** Whether a variable makes tools use the activated environment of Python, or the same one for every clone. */
function selectsPython(name: string, env: Environment): boolean {
  if (name === "UV_PROJECT_ENVIRONMENT") return isAbsolute(env[name] ?? "");
  if (name === "PYENV_VERSION" || name === "PYENV_ACTIVATE_SHELL") return env["PYENV_ACTIVATE_SHELL"] !== undefined;
  return OF_CONDA_ENVIRONMENT.test(name) && condaEnvironments(env).length > 0;
}

/** Returns the folder of conda itself, which is a toolchain. */
function baseOfConda({ CONDA_EXE, CONDA_PREFIX, CONDA_DEFAULT_ENV }: Environment): string | undefined {
  return CONDA_DEFAULT_ENV === "base" ? CONDA_PREFIX : CONDA_EXE && dirname(dirname(CONDA_EXE));
}

/** Returns the folders of the activated environments of conda, without its base. */
function condaEnvironments(env: Environment): string[] {
  return Object.entries(env).flatMap(([name, folder]) =>
    /^CONDA_PREFIX(_\d+)?$/.test(name) && folder !== baseOfConda(env) ? [folder] : [],
  );
}

/** Puts the base of conda back on the `PATH`, if an activation has replaced it. */
function withBaseOfConda(env: Environment): Environment {
  const { CONDA_PREFIX, CONDA_PREFIX_1: base, PATH = "" } = env;
  if (base === undefined || base !== baseOfConda(env)) return env;
  const restored = (folder: string) => (basename(folder) === "bin" && dirname(folder) === CONDA_PREFIX ? join(base, "bin") : folder);
  return { ...env, PATH: PATH.split(delimiter).map(restored).join(delimiter) };
}
