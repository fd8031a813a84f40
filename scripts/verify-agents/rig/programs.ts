import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** Folder of the package that pins the agents. */
const PACKAGE = fileURLToPath(new URL("../programs/", import.meta.url));

/** Packages of a lock file by their path. The path of the root package is empty. */
type Packages = Readonly<Record<string, { readonly version?: string; readonly optional?: boolean }>>;

/** Returns the absolute path of an installed file. @param path relative to `node_modules` */
export function programPath(path: string): string {
  return join(PACKAGE, "node_modules", path);
}

/** Returns the version of a package that is installed for the checks. */
export function pinnedVersion(name: string): string | undefined {
  return readPackages(join(PACKAGE, "package-lock.json"))[`node_modules/${name}`]?.version;
}

/** Installs the agents, unless the locked versions are there. Returns whether they are installed. */
export function installPrograms(): boolean {
  // npm writes this file at the end of an installation.
  const installed = programPath(".package-lock.json");
  if (existsSync(installed) && matchesLock(readPackages(installed), readPackages(join(PACKAGE, "package-lock.json")))) return true;
  console.log("Installing the agents …");
  // Install scripts would run with a network. `--loglevel` overrides `npm run --silent`, which hides errors.
  return spawnSync("npm", ["ci", "--prefix", PACKAGE, "--ignore-scripts", "--loglevel=error"], { stdio: "inherit" }).status === 0;
}

/** Whether each locked package is installed in its version. Optional ones may be missing, because most are for other platforms. */
export function matchesLock(installed: Packages, locked: Packages): boolean {
  return Object.entries(locked).every(([path, { version, optional = false }]) =>
    installed[path] === undefined ? optional || path === "" : installed[path].version === version,
  );
}

function readPackages(lockfile: string): Packages {
  return (JSON.parse(readFileSync(lockfile, "utf8")) as { packages: Packages }).packages;
}
