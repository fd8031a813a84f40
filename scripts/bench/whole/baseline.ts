import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

/** Commits of the releases that rows are compared with. */
export const RELEASES = { "0.2.0": "de662984dcbabe41450e677deab483fc7b4f6746", "0.3.0": "c1ac43d0f17804c5c2f73034b58c2cba4a9ff251" };
/** Outside of the checkout, because Node.js does not run TypeScript below `node_modules`. */
const CACHE = join(process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache"), "diminuendo", "bench");

const run = promisify(execFile);

/** Returns the baseline of a row. Its targets are ratios to that release, so change them together. Pure. */
export function releaseOf(row: string): keyof typeof RELEASES {
  return ["start", "repository", "large-repository"].includes(row) ? "0.3.0" : "0.2.0";
}

/**
 * Installs a commit, unless an earlier call has, and returns its folder.
 *
 * @throws Error if the repository lacks the commit, or the installation fails
 */
export async function installCommit(repository: string, commit: string, cache = CACHE): Promise<string> {
  const folder = join(cache, commit);
  const marker = join(folder, ".installed");
  if (existsSync(marker)) return folder;
  await run("git", ["cat-file", "-e", commit], { cwd: repository }).catch(() => {
    throw new Error(`The Git history lacks ${commit.slice(0, 8)}. Run "git fetch --unshallow", or name a checkout with --baseline.`);
  });
  console.error(`Installing ${commit.slice(0, 8)} in ${folder} …`);
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  const archive = join(folder, "sources.tar");
  await run("git", ["archive", "--output", archive, commit], { cwd: repository });
  await run("tar", ["-xf", archive], { cwd: folder });
  await rm(archive);
  await run("npm", ["ci", "--include=dev", "--no-audit", "--no-fund"], { cwd: folder });
  await writeFile(marker, "");
  return folder;
}
