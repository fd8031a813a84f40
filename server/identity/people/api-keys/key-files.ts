import { createHmac, randomBytes } from "node:crypto";
import { mkdir, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { createFileOnce, replaceFile } from "../../../core/util/durable-files.ts";
import { readIfExists, syncUpTo } from "../../../core/util/files.ts";
import { nullIfMissing } from "../../../files/workspace/workspace-path.ts";

const SECRET_BYTES = 32;

/**
 * Files about API keys that belong to no tenant: the secret by which keys are hashed, and for each key the tenant whose registry has it.
 * The hashes of a registry are worthless without the secret.
 */
export class KeyFiles {
  readonly #folder: string;
  #secret: Promise<Buffer> | null = null;

  /** @param folder created with the first key */
  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Returns the hash by which an API key is stored. */
  async hash(text: string): Promise<string> {
    this.#secret ??= this.#readSecret().catch((error: unknown) => {
      this.#secret = null;
      throw error;
    });
    return createHmac("sha256", await this.#secret)
      .update(text)
      .digest("base64");
  }

  /** Returns the tenant of an API key; null if there is no such key. */
  tenantOf(id: string): Promise<string | null> {
    return readIfExists(this.#path(id));
  }

  /** Records the tenant of an API key. Call it before the key is stored, so that no stored key is unknown. */
  async add(id: string, tenantId: string): Promise<void> {
    await replaceFile(this.#path(id), tenantId);
    await syncUpTo(join(this.#folder, "tenants"), join(this.#folder, ".."));
  }

  /** Removes a deleted API key. */
  async remove(id: string): Promise<void> {
    await rm(this.#path(id), { force: true });
  }

  /** Removes all API keys of a tenant. */
  async removeTenant(tenantId: string): Promise<void> {
    for (const id of (await readdir(join(this.#folder, "tenants")).catch(nullIfMissing)) ?? []) {
      if ((await this.tenantOf(id)) === tenantId) await this.remove(id);
    }
  }

  /** Reads the secret. Creates it with the first key. */
  async #readSecret(): Promise<Buffer> {
    await mkdir(join(this.#folder, "tenants"), { recursive: true, mode: 0o700 });
    const path = join(this.#folder, "secret");
    const stored = (await readIfExists(path)) ?? (await createFileOnce(path, randomBytes(SECRET_BYTES).toString("base64")));
    const secret = Buffer.from(stored, "base64");
    if (secret.length !== SECRET_BYTES)
      throw new Error("The secret of the API keys is damaged. Restore the file, or delete it and all keys.");
    return secret;
  }

  #path(id: string): string {
    return join(this.#folder, "tenants", id);
  }
}
