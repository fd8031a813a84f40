import { cp, lstat, realpath } from "node:fs/promises";
import { join, relative, sep } from "node:path";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";

/** Entries of a data folder that a cluster has in its shared folder. */
const SHARED = ["sessions", "tenants", "api-keys", "encryption-keys", "sandbox-defaults", "podium"];
/** Databases and parked events, directly in the folder of a session or tenant. A workspace may have files with such names. */
const LOCAL = /^(sessions|tenants)\/[^/]+\/[^/]+\.(db|db-wal|db-shm|journal)$/;

/** Copies everything but the databases between a data folder and a shared folder. Skips sockets and pipes, and keeps links as they are. */
export async function copyFiles(from: string, to: string): Promise<void> {
  for (const name of SHARED) {
    // An operator may have put one of these on another disk.
    const source = await realpath(join(from, name)).catch(nullIfMissing);
    if (source === null) continue;
    const filter = async (path: string) => {
      const facts = await lstat(path);
      const isLocal = LOCAL.test(join(name, relative(source, path)).replaceAll(sep, "/"));
      return !isLocal && (facts.isFile() || facts.isDirectory() || facts.isSymbolicLink());
    };
    await cp(source, join(to, name), { recursive: true, verbatimSymlinks: true, preserveTimestamps: true, filter });
  }
}
