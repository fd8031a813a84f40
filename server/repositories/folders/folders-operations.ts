import { lstat, readdir } from "node:fs/promises";
import { join } from "node:path";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { listed, pageByKey } from "../../core/request/paging.ts";
import type { FolderAccess } from "./folder-access.ts";

/** REST endpoint by which people choose a folder. */
export class FoldersOperations implements rest.FoldersOperations<Call> {
  readonly #access: FolderAccess;

  constructor(access: FolderAccess) {
    this.#access = access;
  }

  async list({ path, ...page }: rest.FoldersListInput, { membership: { tenantId } }: Call) {
    const paths = path === undefined ? await this.#access.roots(tenantId) : await this.#foldersIn(tenantId, path);
    return listed(
      pageByKey(page, paths, (each) => each),
      async (each) => ({ path: each, isRepository: await isRepository(each) }),
    );
  }

  /** Omits `.git`, and symlinks that lead to no folder of the tenant. */
  async #foldersIn(tenantId: string, given: string): Promise<string[]> {
    const folder = await this.#access.checkVisible(tenantId, given);
    const entries = await readdir(folder, { withFileTypes: true }).catch(() => {
      throw new GatewayError("FORBIDDEN", "The gateway may not read this folder.");
    });
    const paths: string[] = [];
    for (const entry of entries) {
      const path = join(folder, entry.name);
      const isVisible = entry.isSymbolicLink() ? await this.#access.checkVisible(tenantId, path).catch(() => false) : entry.isDirectory();
      if (isVisible && entry.name !== ".git") paths.push(path);
    }
    return paths;
  }
}

/** Whether a folder has a `.git`, or looks like a bare repository. */
async function isRepository(folder: string): Promise<boolean> {
  const has = async (name: string) => (await lstat(join(folder, name)).catch(() => null)) !== null;
  return (await has(".git")) || ((await has("HEAD")) && (await has("objects")) && (await has("refs")));
}
