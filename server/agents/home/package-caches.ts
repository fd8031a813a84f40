import { createHash, randomUUID } from "node:crypto";
import { constants, existsSync } from "node:fs";
import { cp, mkdir, readdir, rename, stat, utimes, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import type { AgentConfig } from "../../../generated/gateway/types.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { moveToWorkspace, removeFromWorkspace, statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { nullIfMissing, withFolder } from "../../files/workspace/workspace-path.ts";
import { managedProgramOf } from "../agent-programs.ts";
import type { Environment } from "../process/process-environment.ts";
import { readHomeFile, writeHomeFile } from "./home-files.ts";
import { linkInHome } from "./home-tools.ts";

/** Folders of a cache, by the variable that names them. */
const FOLDERS: Readonly<Environment> = {
  npm_config_cache: "npm",
  pnpm_config_store_dir: "pnpm",
  YARN_CACHE_FOLDER: "yarn",
  YARN_GLOBAL_FOLDER: "yarn-berry",
  COREPACK_HOME: "corepack",
  BUN_INSTALL_CACHE_DIR: "bun",
  PIP_CACHE_DIR: "pip",
  UV_CACHE_DIR: "uv",
  GOMODCACHE: "go",
};

/** Time without use after which a cache is removed, in ms. */
const UNUSED_MS = 30 * 86_400_000;
/** Makes backup programs skip a folder, see https://bford.info/cachedir/. */
const CACHE_TAG = "Signature: 8a477f597d28d172789f06886806bc55\n";

/** Users of a cache: the tenant's sessions, those of a person, or agents that delete conversations outside of a private home. */
export type CacheOwner = "shared" | "deletions" | { readonly userId: string };

/**
 * Caches of package managers. Whoever writes to one can change the programs of all sessions that use it. So each tenant has its own, and so
 * has each person for the sessions with a personal key or sign-in.
 */
export class PackageCaches {
  readonly #layout: Layout;
  readonly #now: () => number;
  /** Copies of installed programs that are being made, by their target. */
  readonly #copies = new Map<string, Promise<void>>();

  constructor(layout: Layout, now: () => number) {
    this.#layout = layout;
    this.#now = now;
  }

  /** Creates a cache unless it exists, and returns its folder. */
  async open(tenantId: string, owner: CacheOwner): Promise<string> {
    const name = typeof owner === "string" ? owner : createHash("sha256").update(owner.userId).digest("hex").slice(0, 32);
    const cache = join(this.#layout.tenantCaches(tenantId), name);
    const created = await mkdir(cache, { recursive: true, mode: 0o700 });
    if (created !== undefined) await writeFile(join(this.#layout.caches, "CACHEDIR.TAG"), CACHE_TAG);
    await utimes(cache, new Date(this.#now()), new Date(this.#now()));
    return cache;
  }

  /** Copies the program of an entry that `npx` has installed in the gateway's home to a cache that lacks it. */
  async copyInstalled(cache: string, entry: AgentConfig, gatewayHome: string): Promise<void> {
    const name = npxFolderOf(entry);
    if (name === undefined || managedProgramOf(entry) !== undefined) return;
    const [source, path] = [join(gatewayHome, ".npm/_npx", name), `npm/_npx/${name}`];
    const copy = async () => {
      if (!existsSync(source) || (await statWorkspaceEntry(cache, path)) !== null) return;
      // Beside the cache, where no session sees it.
      const temporary = `${cache}.${randomUUID()}`;
      try {
        await cp(source, temporary, { recursive: true, verbatimSymlinks: true, mode: constants.COPYFILE_FICLONE });
        await moveToWorkspace(cache, path, temporary);
      } finally {
        await removeTree(temporary);
      }
    };
    const key = join(cache, path);
    const running = this.#copies.get(key) ?? copy().finally(() => this.#copies.delete(key));
    this.#copies.set(key, running);
    await running;
  }

  /** Removes the caches of a tenant with which no agent has started for 30 days. */
  async sweep(tenantId: string): Promise<void> {
    const folder = this.#layout.tenantCaches(tenantId);
    for (const name of (await readdir(folder).catch(nullIfMissing)) ?? []) {
      if (this.#now() - (await stat(join(folder, name))).mtimeMs < UNUSED_MS) continue;
      // An agent that starts meanwhile must not find half of a cache.
      const removed = join(folder, randomUUID());
      await rename(join(folder, name), removed);
      await removeTree(removed);
    }
  }
}

/** Returns the variables that lead package managers to a cache. Pure. */
export function cacheEnvironment(cache: string, home: string): Environment {
  const folders = Object.entries(FOLDERS).map(([variable, folder]) => [variable, join(cache, folder)]);
  // npm would write its logs, which contain command lines, to the cache.
  return { ...Object.fromEntries(folders), npm_config_logs_dir: join(home, ".npm/_logs") };
}

/** Leads the package managers that have no variable for it to a cache. */
export async function linkCache(home: string, cache: string): Promise<void> {
  // Cargo's own variable would also share its credentials and settings. It needs its locks to share the registry.
  await withFolder(cache, "cargo/registry", { createsFolders: true }, async () => undefined);
  for (const name of ["registry", ".package-cache", ".package-cache-mutate"]) {
    await removeFromWorkspace(home, `.cargo/${name}`, "link", "none");
    await linkInHome(home, `.cargo/${name}`, join(cache, "cargo", name));
  }
}

/** Leads versions of pnpm that ignore its variable to a cache, and keeps their other settings. */
export async function setPnpmStore(home: string, cache: string): Promise<void> {
  const before = (await readHomeFile(home, ".config/pnpm/rc")) ?? "";
  const others = before.split("\n").filter((line) => line !== "" && !/^\s*store-dir\s*=/.test(line));
  const after = [...others, `store-dir=${join(cache, "pnpm")}\n`].join("\n");
  if (after !== before) await writeHomeFile(home, ".config/pnpm/rc", after);
}

/** Returns the name of the folder in which `npx` installs the packages of an entry; undefined for other entries. Pure. */
export function npxFolderOf(entry: AgentConfig): string | undefined {
  if (entry.runtime !== "acp" || basename(entry.command) !== "npx") return undefined;
  const args = (entry.args ?? []).flatMap((word) => (word.startsWith("--package=") ? ["-p", word.slice("--package=".length)] : [word]));
  const isPackage = (index: number) => ["-p", "--package"].includes(args[index - 1] ?? "");
  const program = args.findIndex((word, index) => !word.startsWith("-") && !isPackage(index));
  if (program < 0) return undefined;
  const named = args.slice(0, program).filter((_, index) => isPackage(index));
  const packages = named.length > 0 ? named.toSorted((left, right) => left.localeCompare(right, "en")) : [args[program]];
  return createHash("sha512").update(packages.join("\n")).digest("hex").slice(0, 16);
}
