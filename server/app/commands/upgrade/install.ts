import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdir, readFile, rm } from "node:fs/promises";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { HAS_PROC } from "../../../../packages/network/system-programs.ts";
import { processIds, readProc } from "../../../agents/process/process-table.ts";
import { namesIn } from "../../../core/util/files.ts";
import { folderOf, isCheckout, linkedVersion } from "../../versions/installation.ts";
import { CommandFailure } from "../command-failure.ts";

/** A version that can be installed. */
export interface Source {
  /** Prefix of its commit, or of the hash of its archive. */
  readonly hash: string;
  /** Installs it in a new folder, and returns its root. */
  install(folder: string): Promise<string>;
}

const HASH_LENGTH = 12;
const NPM_OPTIONS = ["--no-audit", "--no-fund"];

/** Finds a revision for a checkout, by default its upstream branch, or an archive for a package. @throws CommandFailure */
export async function findSource(installation: string, name: string | undefined): Promise<Source> {
  if (!isCheckout(installation)) return findArchive(resolve(name ?? ""));
  const git = (...args: string[]) => run(installation, "git", ...args);
  const find = (revision: string) => git("rev-parse", "--verify", "--end-of-options", `${revision}^{commit}`).catch(() => null);
  await git("fetch", "--all", "--tags");
  const commit = name === undefined ? await find("@{upstream}") : ((await find(`origin/${name}`)) ?? (await find(name)));
  if (commit === null) throw new CommandFailure(`The checkout has no ${name ?? "upstream branch"}. Name a tag, a branch or a commit.`);
  const install = async (folder: string) => {
    await git("worktree", "add", "--detach", folder, commit);
    await run(folder, "npm", "ci", "--include=dev", ...NPM_OPTIONS);
    return folder;
  };
  return { hash: commit.slice(0, HASH_LENGTH), install };
}

async function findArchive(archive: string): Promise<Source> {
  const content = await readFile(archive).catch(() => null);
  if (content === null) throw new CommandFailure("This installation is a package. Name the archive of the new version.");
  const install = async (folder: string) => {
    await mkdir(folder);
    await run(folder, "npm", "install", "--prefix", folder, ...NPM_OPTIONS, archive);
    return join(folder, "node_modules/diminuendo");
  };
  return { hash: createHash("sha256").update(content).digest("hex").slice(0, HASH_LENGTH), install };
}

/** Removes the added versions that no symlink names and no process runs. An agent host has its path as an argument. */
export async function removeUnused(installation: string): Promise<void> {
  const commands = HAS_PROC
    ? (await processIds()).map((id) => readProc(`${id}/cmdline`))
    : [await run(installation, "ps", "-axww", "-o", "args=")];
  const used = [...commands, linkedVersion(installation, "current"), linkedVersion(installation, "fallback")].join();
  const versions = join(installation, "versions");
  for (const name of await namesIn(versions)) {
    const folder = folderOf(join(versions, name));
    if (folder === null || used.includes(folder)) continue;
    // The npm of an interrupted command may still write to it. The next upgrade tries again.
    await rm(folder, { recursive: true, force: true }).catch(() => undefined);
    if (isCheckout(installation)) await run(installation, "git", "worktree", "remove", "--force", folder).catch(() => undefined);
  }
}

async function run(cwd: string, program: string, ...args: string[]): Promise<string> {
  try {
    return (await promisify(execFile)(program, args, { cwd, maxBuffer: Number.POSITIVE_INFINITY })).stdout.trim();
  } catch (error) {
    const { stderr, message } = error as Error & { stderr?: string };
    throw new CommandFailure(`${program} ${args[0]} has failed:\n${stderr?.trim() || message}`);
  }
}
