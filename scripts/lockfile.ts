import { readFile, writeFile } from "node:fs/promises";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";

/*
 * Corrects the lock files after `npm install`, so that `npm ci` works on any machine:
 *
 * - Adds `gypfile: false` to better-sqlite3, which ships its binaries. Without it, npm 10 tries to compile the package, which
 *   requires Python and a compiler.
 * - Gives each package its address in npm's default registry, which npm maps to the configured one. Without an address, npm first
 *   downloads the metadata of all versions of the package.
 */

/** Lock files of the root and of the packages that are installed separately, relative to the root. */
export const LOCKFILES = [
  "package-lock.json",
  "clients/typescript/runtimes/package-lock.json",
  "conformance/documents/package-lock.json",
  "scripts/verify-agents/programs/package-lock.json",
];
/** Packages with a `binding.gyp` that must not be compiled. */
const PREBUILT = ["better-sqlite3"];
const DEFAULT_REGISTRY = "https://registry.npmjs.org";

interface LockedPackage {
  /** Name in the registry, if the package is installed under another one. */
  name?: string;
  version?: string;
  resolved?: string;
  gypfile?: boolean;
  inBundle?: boolean;
  [field: string]: unknown;
}

interface Lockfile {
  packages: Record<string, LockedPackage>;
}

/** Returns the corrected lock file. */
export function mend(text: string): string {
  const lockfile = JSON.parse(text) as Lockfile;
  for (const [path, locked] of Object.entries(lockfile.packages)) {
    if (PREBUILT.some((name) => path.endsWith(`node_modules/${name}`))) locked.gypfile = false;
    if (isFromRegistry(path, locked)) lockfile.packages[path] = withDefaultAddress(path, locked);
  }
  return `${JSON.stringify(lockfile, null, 2)}\n`;
}

function isFromRegistry(path: string, { resolved, inBundle }: LockedPackage): boolean {
  return path.includes("node_modules/") && inBundle !== true && (resolved === undefined || /^https?:/.test(resolved));
}

/** Keeps npm's order of fields, so that `npm install` does not move them. */
function withDefaultAddress(path: string, { name, version, resolved: _resolved, ...fields }: LockedPackage): Record<string, unknown> {
  const published = name ?? path.replace(/^.*node_modules\//, "");
  return { name, version, resolved: `${DEFAULT_REGISTRY}/${published}/-/${basename(published)}-${version}.tgz`, ...fields };
}

/** Returns optional packages for other platforms that the lock file lacks. `npm ci` would fail without them. */
export function missingOptionals(text: string): string[] {
  const { packages } = JSON.parse(text) as { packages: Record<string, { optionalDependencies?: Record<string, string> }> };
  const names = Object.values(packages).flatMap(({ optionalDependencies = {} }) => Object.keys(optionalDependencies));
  return names.filter((name) => !Object.keys(packages).some((path) => path.endsWith(`node_modules/${name}`)));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  for (const path of LOCKFILES) {
    const file = new URL(`../${path}`, import.meta.url);
    const text = await readFile(file, "utf8");
    if (mend(text) !== text) await writeFile(file, mend(text));
  }
}
