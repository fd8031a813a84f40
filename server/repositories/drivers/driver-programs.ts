import { homedir, tmpdir } from "node:os";
import { findProgram } from "../../agents/agent-problems.ts";
import { Installations, SCRIPT } from "../../agents/sandbox/mounts/installations.ts";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import type { Setting } from "../folders/user-git.ts";

const COMMAND_KEY = /\.(clean|smudge|process|driver)$/;
/** Start of a command that runs a module of Python, as that of nbstripout does. */
const PYTHON_MODULE = /^\S*python[\d.]*"? -m /;
const ABSOLUTE_PATH = /(?<=")\/[^"]+(?=")|(?<=')\/[^']+(?=')|(?<=^|\s)\/[^\s"';|&()<>]+/g;

/** Writes out the user's home in a command, because a sandbox has another one. */
export function withUserHome(setting: Setting): Setting {
  const home = homedir();
  if (!COMMAND_KEY.test(setting.key) || !/^[\w/.@+-]+$/.test(home)) return setting;
  const value = setting.value.replace(/(?<=^|\s)~(?=\/)|\$HOME(?=\/)|\$\{HOME\}/g, home);
  return { ...setting, value: process.platform === "linux" && PYTHON_MODULE.test(value) ? `${userPackages()}${value}` : value };
}

/** Returns the variable by which Python finds the packages of `pip install --user`, as the start of a command. */
function userPackages(): string {
  return `PYTHONUSERBASE=${homedir()}/.local `;
}

/**
 * Returns the programs and scripts that commands name by an absolute path, with their installations, such as an environment of Python.
 * Other files may be keys that have nothing to do with the repository.
 *
 * @param folder the user's folder, which is never shown as a whole
 */
export async function programPaths(settings: readonly Setting[], folder: string): Promise<string[]> {
  const isTooWide = (path: string) => [homedir(), tmpdir(), folder].some((wide) => isWithin(path, wide));
  const installations = new Installations([homedir()], isTooWide);
  const named = settings.flatMap(({ key, value }) => (COMMAND_KEY.test(key) ? (value.match(ABSOLUTE_PATH) ?? []) : []));
  const paths = settings.some(({ value }) => value.startsWith(userPackages())) ? [`${homedir()}/.local/lib`] : [];
  for (const path of new Set(named)) {
    if (SCRIPT.test(path) || (await findProgram(path, "")) !== null) paths.push(...(await installations.ofProgram(path)));
  }
  return [...new Set(paths)].filter((path) => !isTooWide(path));
}
