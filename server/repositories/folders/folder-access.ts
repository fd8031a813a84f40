import { realpath, stat } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, isAbsolute, resolve, sep } from "node:path";
import type { Config } from "../../core/config/environment.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";

export interface FolderAccessOptions extends Pick<Config, "devMode" | "repositoryRoots"> {
  /** Folders with the gateway's own data. */
  readonly dataFolders: readonly string[];
  readonly isCluster: boolean;
}

/** Decides which folders of the machine a tenant may use. Resolves symlinks at each call, so do not keep the results. */
export class FolderAccess {
  readonly #options: FolderAccessOptions;

  constructor(options: FolderAccessOptions) {
    this.#options = options;
  }

  /**
   * Returns the real path of a folder whose files a tenant may use.
   *
   * @throws GatewayError FORBIDDEN; NOT_FOUND only where the tenant may look
   */
  async check(tenantId: string, path: string): Promise<string> {
    const real = await this.checkVisible(tenantId, path);
    if (!(await realPaths(this.#options.dataFolders)).some((data) => isWithin(real, data))) return real;
    throw new GatewayError("FORBIDDEN", "The folder contains the gateway's own data. Use another folder, or move DATA_DIR out of it.");
  }

  /** Like `check`, for listing a folder, which may then contain the gateway's data. */
  async checkVisible(tenantId: string, path: string): Promise<string> {
    const { devMode, dataFolders, isCluster } = this.#options;
    if (!isAbsolute(path) || path.includes("\0")) throw new GatewayError("NOT_FOUND", "The path of a folder must be absolute.");
    const real = await realpath(path).catch(() => null);
    // The response for a missing folder must not reveal what exists outside of the roots.
    const nearest = real ?? (await nearestExisting(resolve(path)));
    if (!devMode && !(await this.roots(tenantId)).some((root) => isWithin(root, nearest))) {
      throw new GatewayError("FORBIDDEN", "The tenant may not use this folder. The operator can permit it with REPOSITORY_ROOTS.");
    }
    if ((await realPaths(dataFolders)).some((data) => isWithin(data, nearest))) {
      throw new GatewayError("FORBIDDEN", "The folder is part of the gateway's own data. Use another folder.");
    }
    if (real !== null && (await stat(real).catch(() => null))?.isDirectory()) return real;
    const advice = isCluster ? " Every gateway of a cluster needs it at the same path; otherwise register the repository's URL." : "";
    throw new GatewayError("NOT_FOUND", `The folder does not exist on the gateway's machine, or the gateway may not read it.${advice}`);
  }

  /** Whether `checkVisible` accepts a folder, or would if it existed. */
  permits(tenantId: string, path: string): Promise<boolean> {
    return this.checkVisible(tenantId, path).then(
      () => true,
      (error: unknown) => error instanceof GatewayError && error.code === "NOT_FOUND",
    );
  }

  /** Returns the real paths of a tenant's roots that exist. In development mode without any, that is the home folder. */
  roots(tenantId: string): Promise<string[]> {
    const { devMode, repositoryRoots } = this.#options;
    const own = repositoryRoots.filter((root) => root.tenantId === null || root.tenantId === tenantId).map(({ path }) => path);
    return realPaths(devMode && own.length === 0 ? [homedir()] : own);
  }
}

async function realPaths(paths: readonly string[]): Promise<string[]> {
  const found = await Promise.all([...new Set(paths)].map((path) => realpath(path).catch(() => [])));
  return [...new Set(found.flat())];
}

async function nearestExisting(path: string): Promise<string> {
  return realpath(path).catch(() => (dirname(path) === path ? path : nearestExisting(dirname(path))));
}

function isWithin(folder: string, path: string): boolean {
  return path === folder || path.startsWith(folder.endsWith(sep) ? folder : folder + sep);
}
