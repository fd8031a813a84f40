import { existsSync } from "node:fs";
import { realpath } from "node:fs/promises";
import { delimiter, join } from "node:path";
import type { Environment } from "../process/process-environment.ts";
import { readHomeFile } from "./home-files.ts";

/** Usual folders of a project's environment of Python. */
const FOLDERS = [".venv", "venv"];

/**
 * Activates the workspace's environment of Python, if the session asks for that. One that does not exist yet is only put on the `PATH`,
 * because tools fail if `VIRTUAL_ENV` names a missing folder. Use the result only for programs of the session's own sandbox.
 */
export async function withVirtualEnvironment(
  env: Environment,
  workspace: string,
  { activatesPython }: { readonly activatesPython?: boolean | undefined },
): Promise<Environment> {
  const root = activatesPython ? await realpath(workspace).catch(() => null) : null;
  if (root === null || root.includes(delimiter) || !env["PATH"]) return env;
  const missing: string[] = [];
  const activated = (folders: string[]) => ({ ...env, PATH: [...folders.map((one) => join(one, "bin")), env["PATH"]].join(delimiter) });
  for (const name of FOLDERS) {
    const folder = join(root, name);
    // One that was committed or copied names another folder. Its programs must not replace those of the user.
    const script = await readHomeFile(root, `${name}/bin/activate`).catch(() => null);
    if (script?.includes(folder)) return { ...activated([folder]), VIRTUAL_ENV: folder };
    if (!existsSync(folder)) missing.push(folder);
  }
  return activated(missing);
}
