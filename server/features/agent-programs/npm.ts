import { existsSync } from "node:fs";
import { access, constants, rm, writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { untilAborted } from "../../../packages/async/timeout.ts";
import { findProgram } from "../../agents/agent-problems.ts";
import { type Environment, minimalEnvironment, userEnvironment, withGatewayNetwork } from "../../agents/process/process-environment.ts";
import { startBySpawner } from "../../agents/sandbox/runner/spawner.ts";
import { readIfExists } from "../../core/util/files.ts";

/** Options of every command. Without them, npm takes over a minute to report that it is offline. */
const COMMON = ["--no-workspaces", "--no-update-notifier", "--fetch-retry-mintimeout=1000", "--fetch-retry-maxtimeout=3000"];
/** Options that override the user's settings. Install scripts would run outside of any sandbox. */
const INSTALL = ["--ignore-scripts", "--bin-links", "--install-strategy=hoisted", "--no-global", "--no-audit"];
/** Options that omit the vendor's program, which is an optional package, and the peers of its SDK, which the adapter does not load. */
const ADAPTER_ONLY = ["--omit=optional", "--legacy-peer-deps"];
/** Folder for npm's cache and logs, if it cannot write its usual one. */
const OWN_CACHE = "npm-cache";
/** Maximum size of npm's part of an error message, in lines and in UTF-16 units. */
const REASON_LINES = 4;
const REASON_UNITS = 280;
/** Credentials and path of a URL. Some registries have their token in the path. */
const URL_DETAILS = /(?<=:\/\/)(?:[^\s/]*@)?([^\s/@]*)\S*/g;

type LockedPackages = Readonly<Record<string, { readonly optionalDependencies?: object }>>;

/** Returns the path of npm: in `PATH`, else beside Node.js. Null if there is none. */
export function findNpm(searchPath = ""): Promise<string | null> {
  return findProgram("npm", searchPathOf(searchPath));
}

function searchPathOf(given = ""): string {
  return [given, dirname(process.execPath)].filter((part) => part !== "").join(delimiter);
}

/**
 * Installs packages in an empty folder.
 *
 * @param downloaded called for each package that npm has fetched
 * @throws Error with the reason
 */
export async function installPackage(
  specs: readonly string[],
  folder: string,
  signal: AbortSignal,
  downloaded: () => void,
  isAdapterOnly: boolean,
): Promise<void> {
  let damage: string | undefined;
  const extent = isAdapterOnly ? ADAPTER_ONLY : ["--include=optional"];
  await runNpm(["install", ...specs, ...INSTALL, ...extent, "--no-package-lock", "--loglevel=http"], folder, signal, (line) => {
    if (/^npm http .*\.tgz/.test(line)) downloaded();
    // On a full disk, npm only warns of the files that it could not write.
    else if (line.includes("TAR_ENTRY_ERROR")) damage ??= line;
  });
  if (damage !== undefined) throw new Error(damage);
  const lockFile = join(folder, "node_modules/.package-lock.json");
  const { packages = {} } = JSON.parse((await readIfExists(lockFile)) ?? "{}") as { packages?: LockedPackages };
  const missing = isAdapterOnly ? undefined : missingBinary(folder, packages);
  if (missing !== undefined) throw new Error(`npm could not download ${missing}.`);
  // They have the URLs of the operator's registry, and sandboxes can read them.
  await rm(lockFile, { force: true });
  await rm(join(folder, OWN_CACHE), { recursive: true, force: true });
}

/** Returns a package for this platform that is not installed. They are optional, so npm succeeds although their download has failed. */
function missingBinary(folder: string, packages: LockedPackages): string | undefined {
  for (const [path, { optionalDependencies = {} }] of Object.entries(packages)) {
    const names = Object.keys(optionalDependencies).filter((name) => name.includes(`-${process.platform}-${process.arch}`));
    const isInstalled = (name: string) => ["", path].some((parent) => existsSync(join(folder, parent, "node_modules", name)));
    if (names.length > 0 && !names.some(isInstalled)) return names[0];
  }
  return undefined;
}

/**
 * Asks the registry for the newest version of a package.
 *
 * @param folder an empty folder
 * @throws Error with the reason
 */
export async function readLatestVersion(packageName: string, folder: string, signal: AbortSignal): Promise<string> {
  return (await runNpm(["view", `${packageName}@latest`, "version", "--no-json", "--loglevel=error"], folder, signal)).trim();
}

/** Runs npm with the settings of the gateway's user, and returns its output. @throws Error with the reason */
async function runNpm(args: readonly string[], cwd: string, signal: AbortSignal, readLine?: (line: string) => void): Promise<string> {
  const command = await findNpm(process.env["PATH"]);
  if (command === null) throw new Error("The gateway's machine has no npm.");
  // Otherwise npm takes a folder above for the project, and reads its `.npmrc`.
  await writeFile(join(cwd, "package.json"), "{}\n");
  const [{ LastOutput }, { readStderr }] = await Promise.all([
    import("../../agents/acp/program/last-output.ts"),
    import("../../agents/acp/program/run-program.ts"),
  ]);
  const errors = new LastOutput((line) => line.replace(URL_DETAILS, "$1").replace(/^npm (error|ERR!) /, ""));
  // The home of a service or a container is often missing or read-only.
  const cache = await access(homedir(), constants.W_OK).then(
    () => [],
    () => [`--cache=${join(cwd, OWN_CACHE)}`],
  );
  const npm = await startBySpawner({ command, args: [...args, ...COMMON, ...cache], cwd, env: npmEnvironment(), shell: false });
  npm.stdin.end();
  let count = 0;
  const reading = readStderr(npm.stderr, (line) => {
    readLine?.(line);
    // The first lines have the cause, and general advice follows.
    if (!/^npm (http|warn|notice)/i.test(line) && count++ < REASON_LINES) errors.push(line, 0);
  });
  const [{ exitCode }, output] = await untilAborted(Promise.all([npm.ended, text(npm.stdout), reading]), signal).finally(() => npm.kill());
  if (exitCode !== 0) throw new Error(`npm failed: ${errors.summarize(REASON_UNITS) || "it gave no reason."}`);
  return output;
}

/** Returns all variables of the gateway's user, because an `.npmrc` can name any of them, for example for its token. */
function npmEnvironment(): Environment {
  const all = userEnvironment(process.env) ?? minimalEnvironment(process.env, Object.keys(process.env));
  return withGatewayNetwork({ NODE_USE_SYSTEM_CA: "1", ...all, PATH: searchPathOf(all["PATH"]), NO_COLOR: "1" }, process.env);
}
