import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { symlink } from "node:fs/promises";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { removeFromWorkspace } from "../../files/workspace/workspace.ts";
import { isWithin, nullIfOutside, withEntry } from "../../files/workspace/workspace-path.ts";
import type { Isolation } from "../process/isolation.ts";
import { minimalEnvironment } from "../process/process-environment.ts";
import { toolchainsOf } from "../process/toolchains.ts";
import { readHomeFile, writeHomeFile } from "./home-files.ts";

/** Installations that the programs on `PATH` look for in the home. */
const INSTALLATIONS = [
  ...[".asdf", ".volta", ".nvm", ".fnm", ".nodenv", ".pyenv", ".rbenv", ".rvm", ".goenv", ".jenv", ".sdkman", ".rustup", ".proto"],
  ...[".cargo/bin", ".bun/bin", ".local/bin", ".local/lib", ".local/share/mise", ".local/share/fnm", ".local/share/uv"],
];

/** Settings of the gateway's user for tools. Some contain secrets. */
const TOOL_SETTINGS = [
  ...[".tool-versions", ".config/mise", ".local/state/mise", ".cargo/env", ".cargo/config.toml", ".config/pip", ".config/uv", ".pip"],
  ...[".yarnrc", ".yarnrc.yml", ".m2/settings.xml", ".config/git", ".git-credentials", ".netrc", ".ssh", ".gnupg", ".config/gh"],
  ...[".bunfig.toml", ".config/pypoetry", ".condarc", ".mambarc", ".config/go/env", ".gemrc", ".bundle/config"],
  ...[".m2/settings-security.xml", ".gradle/gradle.properties", ".gradle/init.gradle", ".gradle/init.gradle.kts", ".gradle/init.d"],
  ...[".docker", ".config/containers", ".local/share/containers", ".kube", ".aws", ".azure", ".config/gcloud"],
];

/** macOS finds the login keychain through `HOME`. Git, `gh` and Docker keep their logins in it, and so do some agents. */
export const KEYCHAINS = "Library/Keychains";

/** Symlink to the home in a sandbox of bubblewrap. npm masks the session's ID in the paths that it prints, as in `npm root -g`. */
export const HOME_LINK = "/.diminuendo/home";

const DEFAULT_AUTHOR = { name: "Diminuendo", email: "agent@diminuendo.invalid" };
/** Maximum time for which git may read its settings, in ms. */
const GIT_MS = 5_000;

/**
 * Lets the tools of the gateway's user work with a private home. Without a sandbox they find their installations and settings. In a sandbox
 * they find the installations that are visible there, and git finds the author.
 *
 * @param gateway the gateway's environment
 */
export async function linkTools(
  home: string,
  gatewayHome: string,
  isolation: Pick<Isolation, "read"> | undefined,
  gateway: Readonly<NodeJS.ProcessEnv>,
): Promise<void> {
  const searched = gateway["PATH"]?.split(delimiter) ?? [];
  const readable = [...searched, ...searched.flatMap(toolchainsOf), ...(isolation?.read ?? [])];
  // Programs install into a `bin` or `lib`, which a symlink to a read-only folder would prevent.
  const isVisible = (path: string) => !/\/(bin|lib)$/.test(path) && readable.some((one) => isWithin(join(gatewayHome, path), one));
  const wanted = isolation === undefined ? [...INSTALLATIONS, ...TOOL_SETTINGS] : INSTALLATIONS.filter(isVisible);
  for (const path of wanted) if (existsSync(join(gatewayHome, path))) await linkInHome(home, path, join(gatewayHome, path));
  const original = join(gatewayHome, ".gitconfig");
  const settings = isolation === undefined ? section("include", [["path", original]]) : section("user", await gitAuthor(gateway));
  await writeHomeFile(home, ".gitconfig", settings);
}

/** Removes the symlinks of `linkTools` and to `KEYCHAINS`, and the use of `HOME_LINK`. */
export async function unlinkTools(home: string): Promise<void> {
  for (const path of [...INSTALLATIONS, ...TOOL_SETTINGS, KEYCHAINS])
    await removeFromWorkspace(home, path, "link", "none").catch(nullIfOutside);
  const npmrc = await readHomeFile(home, ".npmrc");
  if (npmrc?.includes(HOME_LINK)) await writeHomeFile(home, ".npmrc", npmrc.replaceAll(HOME_LINK, "~"));
}

/** Creates a symlink in a home, unless the path exists. */
export async function linkInHome(home: string, path: string, target: string): Promise<void> {
  await withEntry(home, path, { follows: "none", createsFolders: true }, async ({ location, facts }) => {
    if (facts === null) await symlink(target, location);
  });
}

/** Returns the name and the email address in the global settings of git, or defaults without which git does not commit. */
async function gitAuthor(gateway: Readonly<NodeJS.ProcessEnv>): Promise<string[][]> {
  const args = ["config", "--global", "--includes", "--null", "--get-regexp", String.raw`^user\.(name|email)$`];
  const options = { cwd: "/", env: minimalEnvironment(gateway, ["XDG_CONFIG_HOME"]), timeout: GIT_MS };
  const { stdout } = await promisify(execFile)("git", args, options).catch(() => ({ stdout: "" }));
  const found = [...stdout.matchAll(/user\.(name|email)\n([^\0]*)\0/g)].map((match) => match.slice(1));
  return Object.entries({ ...DEFAULT_AUTHOR, ...Object.fromEntries(found) });
}

function section(name: string, settings: readonly (readonly string[])[]): string {
  return [`[${name}]\n`, ...settings.map(([key, value]) => `\t${key} = ${JSON.stringify(value)}\n`)].join("");
}
