import { execFile } from "node:child_process";
import { stat } from "node:fs/promises";
import { promisify } from "node:util";
import { findProgram } from "../../agents/agent-problems.ts";
import { minimalEnvironment } from "../../agents/process/process-environment.ts";
import { isOlder } from "../../core/util/versions.ts";

/** The oldest git that the gateway supports. It is the first that merges without working files. */
export const MIN_GIT_VERSION = "2.38";
/** Maximum time for which git may take to print its version, in ms. */
const VERSION_MS = 10_000;

/** The last answer, and the file that has given it. An update of git applies without a restart. */
let known: { readonly stamp: string; readonly version: string } | undefined;

/** Returns the version of the machine's git, such as `2.39.5`; null if it is missing or does not run. */
export async function gitVersion(env: Readonly<NodeJS.ProcessEnv> = process.env): Promise<string | null> {
  const path = await findProgram("git", env["PATH"] ?? "");
  const facts = path === null ? null : await stat(path).catch(() => null);
  if (path === null || facts === null) return null;
  const stamp = [path, facts.ino, facts.ctimeMs].join();
  if (known?.stamp === stamp) return known.version;
  const options = { cwd: "/", env: minimalEnvironment(env), timeout: VERSION_MS };
  const { stdout } = await promisify(execFile)(path, ["--version"], options).catch(() => ({ stdout: "" }));
  const version = /^git version (\d+(\.\d+)+)/.exec(stdout)?.[1] ?? null;
  if (version !== null) known = { stamp, version };
  return version;
}

/** Returns why the machine's git is insufficient, and what to do; null if it suffices. */
export async function gitProblem(env?: Readonly<NodeJS.ProcessEnv>): Promise<string | null> {
  const version = await gitVersion(env);
  if (version === null) return `Git is not installed, or does not run. Install git ${MIN_GIT_VERSION} or newer.`;
  if (!isOlder(version, MIN_GIT_VERSION)) return null;
  return `Git ${version} is too old to land or merge work. Install git ${MIN_GIT_VERSION} or newer on the gateway's machine.`;
}
