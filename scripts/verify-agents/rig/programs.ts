import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { commandLineOf, PROGRAMS, type Program } from "../../../server/agents/agent-programs.ts";

/** Folder of the package that pins the agents. */
const PACKAGE = fileURLToPath(new URL("../programs/", import.meta.url));

/** Packages of a lock file by their path. The path of the root package is empty. */
type Packages = Readonly<Record<string, { readonly version?: string; readonly optional?: boolean }>>;

/** Returns the absolute path of an installed file. @param path relative to `node_modules` */
export function programPath(path: string): string {
  return join(PACKAGE, "node_modules", path);
}

/** Returns the gateway's facts about an agent. @param name its vendor's command */
export function listedProgram(name: string): Program {
  const program = PROGRAMS.find(({ vendorCommand }) => vendorCommand === name);
  if (program === undefined) throw new Error(`The gateway lists no program ${name}.`);
  return program;
}

/** Returns the command line that runs an installed agent. */
export function installedCommand(name: string): { command: string; args: string[] } {
  const program = listedProgram(name);
  return commandLineOf(
    program,
    programPath(program.file?.replace("BUILD", `${process.platform}-${process.arch}`) ?? `.bin/${program.command}`),
  );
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
