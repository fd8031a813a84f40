import { spawnSync } from "node:child_process";
import { statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** Folder of the package that pins the agents. */
const PACKAGE = fileURLToPath(new URL("../programs/", import.meta.url));

/** Returns the absolute path of an installed file. @param path relative to `node_modules` */
export function programPath(path: string): string {
  return join(PACKAGE, "node_modules", path);
}

/** Installs the agents, unless that was done after the last change of their lock file. Returns whether they are installed. */
export function installPrograms(): boolean {
  const changedAt = (path: string) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (changedAt(programPath(".package-lock.json")) >= changedAt(join(PACKAGE, "package-lock.json"))) return true;
  console.log("Installing the agents …");
  // Install scripts would run with a network. `--loglevel` overrides `npm run --silent`, which hides errors.
  return spawnSync("npm", ["ci", "--prefix", PACKAGE, "--ignore-scripts", "--loglevel=error"], { stdio: "inherit" }).status === 0;
}
