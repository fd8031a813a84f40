import { existsSync } from "node:fs";
import { realpath } from "node:fs/promises";
import { delimiter, dirname, join, resolve } from "node:path";
import { withFolder } from "../../files/workspace/workspace-path.ts";
import { findProgram } from "../agent-problems.ts";
import type { Environment } from "../process/process-environment.ts";
import type { AgentLaunchSettings } from "../runtime/agent-runtime.ts";
import { readHomeFile, setInHomeFile, writeHomeFile } from "./home-files.ts";
import { HOME_LINK, linkInHome } from "./home-tools.ts";
import { WRAPPERS, workspaceCacheEnvironment } from "./package-caches.ts";
import { withVirtualEnvironment } from "./virtual-environment.ts";

/** Folders of the home that installers use, by variable. uv's usual one can be a symlink to the read-only one of the gateway's user. */
const INSTALL_FOLDERS = { PNPM_HOME: ".local/share/pnpm", BUN_INSTALL: ".bun", GEM_HOME: ".gem", UV_TOOL_DIR: ".local/share/uv-tools" };
/** Folders of the home in which installers put commands. */
const COMMAND_FOLDERS = ".local/bin .cargo/bin go/bin .bun/bin .yarn/bin .gem/bin .local/share/pnpm .local/share/pnpm/bin".split(" ");

export type ToolSettings = Pick<AgentLaunchSettings, "activatesPython" | "home" | "isolation">;

/**
 * Lets the programs of a sandbox install tools into their home, and activates the workspace's environment of Python. The tools come last
 * on `PATH`, so that none replaces a program that the agent or a guard runs. Never use the result for the gateway's own programs.
 */
export async function withSessionTools(env: Environment, workspace: string, settings: ToolSettings): Promise<Environment> {
  const [{ home, isolation }, searchPath] = [settings, env["PATH"]];
  if (home === undefined || isolation === undefined || !searchPath || home.path.includes(delimiter)) {
    return withVirtualEnvironment(env, workspace, settings);
  }
  // The session's own programs can make this fail.
  await setPrefixes(home.path, isolation.launcher.kind === "bubblewrap" ? searchPath : null).catch(() => undefined);
  const wrappers = home.mounts.some(({ target }) => target === WRAPPERS) ? [WRAPPERS] : [];
  const isClone = isolation.inPlace === undefined && existsSync(join(workspace, ".git/HEAD"));
  const withTools = {
    ...Object.fromEntries(Object.entries(INSTALL_FOLDERS).map(([variable, folder]) => [variable, join(home.path, folder)])),
    // Debian's Python rejects even `--user` without it. The system's packages are read-only.
    PIP_BREAK_SYSTEM_PACKAGES: "1",
    ...env,
    ...(isClone && workspaceCacheEnvironment(resolve(workspace))),
    PATH: [...wrappers, searchPath, ...COMMAND_FOLDERS.map((folder) => join(home.path, folder))].join(delimiter),
  };
  return withVirtualEnvironment(withTools, workspace, settings);
}

/** @param searchPath null if the sandbox has the programs of an image */
async function setPrefixes(home: string, searchPath: string | null): Promise<void> {
  // Yarn 1 would use npm's prefix, and fail because that leads through a symlink.
  const yarnrc = (await readHomeFile(home, ".yarnrc")) ?? "";
  if (!/^prefix /m.test(yarnrc)) await writeHomeFile(home, ".yarnrc", `${yarnrc}\nprefix "~/.local"\n`);
  // nvm stops working if a variable has the prefix, or if a line starts with it.
  if (!(await setInHomeFile(home, ".npmrc", { " prefix": `${searchPath === null ? "~" : HOME_LINK}/.local` }))) return;
  // npx fails without this folder.
  await withFolder(home, ".local/lib", { createsFolders: true }, async () => undefined);
  // npm reads the machine's settings, such as its mirror, from below the prefix.
  const node = searchPath === null ? null : await findProgram("node", searchPath);
  await linkInHome(home, ".local/etc/npmrc", join(node === null ? "/usr/local/bin" : dirname(await realpath(node)), "../etc/npmrc"));
}
