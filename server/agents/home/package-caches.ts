import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readdir, stat, utimes, writeFile } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeAside } from "../../core/storage/data-folder/remove-tree.ts";
import { removeFromWorkspace, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { nullIfMissing, nullIfOutside, withFolder } from "../../files/workspace/workspace-path.ts";
import type { Mount } from "../process/isolation.ts";
import type { Environment } from "../process/process-environment.ts";
import { setInHomeFile } from "./home-files.ts";
import { linkInHome } from "./home-tools.ts";

/** Downloads to which the `.cache` of a home has symlinks. */
const LINKED = ["npm/_cacache", "pip/http", "pip/http-v2"];
/** Folders that sessions share. Their package managers compare each file with its hash before they use it. */
export const SHARED_PARTS: readonly string[] = [...LINKED, "pnpm"];

/**
 * Folders in the `.cache` of a home, by the variable that names them. Their package managers run edited files without noticing. Go and
 * Cargo check even an archive only when they download it, and Yarn only if a lockfile has its hash.
 */
const PRIVATE_FOLDERS: Readonly<Environment> = {
  npm_config_cache: "npm",
  YARN_CACHE_FOLDER: "yarn",
  YARN_GLOBAL_FOLDER: "yarn-berry",
  COREPACK_HOME: "corepack",
  BUN_INSTALL_CACHE_DIR: "bun",
  PIP_CACHE_DIR: "pip",
  UV_CACHE_DIR: "uv",
  GOMODCACHE: "go",
};

/** Folder of a clone with the caches from which packages are installed as hard links. These cannot cross the mounts of a sandbox. */
export const WORKSPACE_CACHE = ".git/.cache";

/** Read-only folder of a sandbox that comes first on `PATH`. */
export const WRAPPERS = "/.diminuendo/bin";
/** Corepack puts its commands beside itself, and has no variable for another folder. */
const COREPACK = `#!/bin/sh
PATH=$(printf %s "$PATH" | sed 's|${WRAPPERS}|/nonexistent|g')
case "$*" in
  *--install-directory*) ;;
  enable* | disable*) mkdir -p "$HOME/.local/bin"; set -- "$@" --install-directory "$HOME/.local/bin" ;;
esac
exec corepack "$@"
`;

/** Prefix of the caches that only the gateway writes. */
const PROGRAMS = "programs-";
/** Prefix of the caches with a saved set-up. */
const SETUP = "setup-";
/** Time for which a saved set-up is valid, in ms. Without a lockfile, a later installation can find newer packages. */
export const SAVED_SETUP_MS = 86_400_000;
/** Time without use after which a cache is removed, in ms. */
const UNUSED_MS = 30 * 86_400_000;
/** Makes backup programs skip a folder, see https://bford.info/cachedir/. */
const CACHE_TAG = "Signature: 8a477f597d28d172789f06886806bc55\n";

/**
 * Users of a cache: the tenant's sessions or those of a person. With `programsOf`, any texts name one that sessions only read. With
 * `setupOf`, it has a saved set-up.
 */
export type CacheOwner =
  | "shared"
  | { readonly userId: string }
  | { readonly programsOf: readonly string[] }
  | { readonly setupOf: readonly [userId: string, repository: string] };

/**
 * Caches of package managers. Whoever writes to one can forge the index with the hashes. So each tenant has its own, and so has each person
 * for the sessions with a personal key or sign-in.
 */
export class PackageCaches {
  readonly #layout: Layout;
  readonly #now: () => number;

  constructor(layout: Layout, now: () => number) {
    this.#layout = layout;
    this.#now = now;
  }

  pathOf(tenantId: string, owner: CacheOwner): string {
    return resolve(this.#layout.tenantCaches(tenantId), nameOf(owner));
  }

  /** Creates a cache unless it exists, and returns its folder. */
  async open(tenantId: string, owner: CacheOwner): Promise<string> {
    const cache = this.pathOf(tenantId, owner);
    const created = await mkdir(cache, { recursive: true, mode: 0o700 });
    if (created !== undefined) await writeFile(join(this.#layout.caches, "CACHEDIR.TAG"), CACHE_TAG);
    await utimes(cache, new Date(this.#now()), new Date(this.#now()));
    return cache;
  }

  /** Returns the mount of `WRAPPERS`. */
  async wrappers(tenantId: string): Promise<Mount> {
    const source = await this.open(tenantId, { programsOf: [COREPACK] });
    if (!existsSync(join(source, "corepack"))) await writeWorkspaceFile(source, "corepack", COREPACK, 0o700);
    return { source, target: WRAPPERS, isWritable: false };
  }

  /** Removes the caches of a tenant with which no agent has started for 30 days, and its expired set-ups. */
  async sweep(tenantId: string): Promise<void> {
    const folder = this.#layout.tenantCaches(tenantId);
    for (const name of (await readdir(folder).catch(nullIfMissing)) ?? []) {
      if (this.#now() - (await stat(join(folder, name))).mtimeMs < (name.startsWith(SETUP) ? SAVED_SETUP_MS : UNUSED_MS)) continue;
      await removeAside(join(folder, name));
    }
  }
}

function nameOf(owner: CacheOwner): string {
  const hash = (text: string) => createHash("sha256").update(text).digest("hex").slice(0, 32);
  if (owner === "shared") return owner;
  if ("setupOf" in owner) return SETUP + hash(JSON.stringify(owner.setupOf));
  return "userId" in owner ? hash(owner.userId) : PROGRAMS + hash(JSON.stringify(owner.programsOf));
}

/** Whether sessions use a part of a cache. Earlier versions have shared further ones. Pure. */
export function isUsedPart(cache: string, path: string): boolean {
  return [PROGRAMS, SETUP].some((prefix) => basename(cache).startsWith(prefix)) || SHARED_PARTS.includes(path);
}

/** A hard link would carry an edit in `node_modules` to other sessions. Results of builds and the virtual store have no published hash. */
function pnpmSettings(cache: string): Environment {
  return {
    "store-dir": join(cache, "pnpm"),
    "package-import-method": "clone-or-copy",
    "verify-store-integrity": "true",
    "side-effects-cache": "false",
    "enable-global-virtual-store": "false",
  };
}

/** Returns the variables that lead package managers to their caches. Pure. */
export function cacheEnvironment(cache: string, home: string): Environment {
  return Object.fromEntries([
    ...Object.entries(PRIVATE_FOLDERS).map(([variable, folder]) => [variable, join(home, ".cache", folder)]),
    ...Object.entries(pnpmSettings(cache)).map(([name, value]) => [`pnpm_config_${name.replaceAll("-", "_")}`, value]),
  ]);
}

/** Returns the variables that lead to `WORKSPACE_CACHE`. Pure. */
export function workspaceCacheEnvironment(workspace: string): Environment {
  return { UV_CACHE_DIR: join(workspace, WORKSPACE_CACHE, "uv"), BUN_INSTALL_CACHE_DIR: join(workspace, WORKSPACE_CACHE, "bun") };
}

/** Creates the folders to which homes have symlinks. Package managers fail at a symlink without a target. */
export async function createLinkedParts(cache: string): Promise<void> {
  for (const path of LINKED) await withFolder(cache, path, { createsFolders: true }, async () => undefined);
}

/** Gives a home its symlinks to a cache. */
export async function linkCache(home: string, cache: string): Promise<void> {
  if (cache !== resolve(home, ".cache")) for (const path of LINKED) await linkInHome(home, `.cache/${path}`, join(cache, path));
}

/** Removes the symlinks of `linkCache`, and those by which earlier versions have shared Cargo's sources. */
export async function unlinkCache(home: string): Promise<void> {
  const paths = [".cargo/registry", ".cargo/.package-cache", ".cargo/.package-cache-mutate", ...LINKED.map((path) => `.cache/${path}`)];
  for (const path of paths) await removeFromWorkspace(home, path, "link", "none").catch(nullIfOutside);
}

/** Configures the versions of pnpm that ignore its variables. */
export async function setPnpmStore(home: string, cache: string): Promise<void> {
  await setInHomeFile(home, ".config/pnpm/rc", pnpmSettings(cache));
}
