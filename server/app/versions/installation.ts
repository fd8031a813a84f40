const { existsSync, realpathSync } = process.getBuiltinModule("node:fs");
const { dirname, join } = process.getBuiltinModule("node:path");
const { fileURLToPath } = process.getBuiltinModule("node:url");

/*
 * An installation is the checkout or package that the operator has installed. `diminuendo upgrade` adds later versions to its folder
 * `versions`, and turns its entry files into symlinks to `versions/current`. No other file moves, because running processes load them by
 * their paths. A version is named by its root: the folder with `clients/cli/diminuendo.js`.
 */

const ADDED = /^((.+)\/versions\/\d{14}-[0-9a-f]{12})(\/node_modules\/diminuendo)?$/;
const CODE = dirname(fileURLToPath(new URL("../../../package.json", import.meta.url)));

export const COMMAND = "clients/cli/diminuendo.js";
/** Root of the running version. */
export const OWN_ROOT = isCheckout(CODE) ? CODE : dirname(CODE);

export function isCheckout(root: string): boolean {
  return existsSync(join(root, "server/main.ts"));
}

export function installationOf(root: string): string {
  return ADDED.exec(root)?.[2] ?? root;
}

/** Returns the entry of `versions` that has a version; null for the installation's own. */
export function folderOf(root: string): string | null {
  return ADDED.exec(root)?.[1] ?? null;
}

/** Returns the root to which a symlink leads; null if there is none. `fallback` exists only while an upgrade is unfinished. */
export function linkedVersion(installation: string, name: "current" | "fallback"): string | null {
  const link = join(installation, "versions", name);
  return existsSync(link) ? realpathSync.native(link) : null;
}

/** Returns the files by which users, supervisors and restarting gateways start a version. */
export function entriesOf(root: string): { command: string; check: string; gateway: string } {
  return {
    command: join(root, COMMAND),
    check: fileIn(root, "server/app/commands/check-config/main.ts"),
    gateway: fileIn(root, "server/serve.js"),
  };
}

/** Returns the path at which an entry file is kept while a symlink replaces it. */
export function originalOf(entry: string): string {
  return entry.replace(/\.\w+$/, ".original$&");
}

/** Returns the Node.js of a version. A checkout has its own. */
export function nodeOf(root: string): string {
  const own = join(root, "node_modules/node/bin/node");
  return existsSync(own) ? realpathSync(own) : process.execPath;
}

function fileIn(root: string, source: string): string {
  return isCheckout(root) ? join(root, source) : join(root, "dist", source.replace(/\.ts$/, ".js"));
}
