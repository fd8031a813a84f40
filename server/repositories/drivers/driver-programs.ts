import { homedir, tmpdir } from "node:os";
import { findProgram } from "../../agents/agent-problems.ts";
import { Installations, SCRIPT } from "../../agents/sandbox/mounts/installations.ts";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import type { Setting } from "../folders/user-git.ts";

const COMMAND_KEY = /\.(clean|smudge|process|driver)$/;
const ABSOLUTE_PATH = /(?<=")\/[^"]+(?=")|(?<=')\/[^']+(?=')|(?<=^|\s)\/[^\s"';|&()<>]+/g;

/** Writes out the user's home in a command, because a sandbox has another one. */
export function withUserHome(setting: Setting): Setting {
  const home = homedir();
  if (!COMMAND_KEY.test(setting.key) || !/^[\w/.@+-]+$/.test(home)) return setting;
  return { ...setting, value: setting.value.replace(/(?<=^|\s)~(?=\/)|\$HOME(?=\/)|\$\{HOME\}/g, home) };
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
  const paths: string[] = [];
  for (const path of new Set(named)) {
    if (SCRIPT.test(path) || (await findProgram(path, "")) !== null) paths.push(...(await installations.ofProgram(path)));
  }
  return [...new Set(paths)].filter((path) => !isTooWide(path));
}
