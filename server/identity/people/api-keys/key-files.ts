import { createHmac, randomBytes } from "node:crypto";
import { join } from "node:path";
import { ON_DISK, type SmallFiles } from "../../../core/util/small-files.ts";

const SECRET_BYTES = 32;

/**
 * Files about API keys that belong to no tenant: the secret by which keys are hashed, and for each key the tenant whose registry has it.
 * The hashes of a registry are worthless without the secret.
 */
export class KeyFiles {
  readonly #folder: string;
  readonly #files: SmallFiles;
  #secret: Promise<Buffer> | null = null;

  /** @param folder created with the first key */
  constructor(folder: string, files: SmallFiles = ON_DISK) {
    this.#files = files;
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
    return this.#files.read(this.#path(id));
  }

  /** Records the tenant of an API key. Call it before the key is stored, so that no stored key is unknown. */
  async add(id: string, tenantId: string): Promise<void> {
    await this.#files.write(this.#path(id), tenantId);
  }

  /** Removes a deleted API key. */
  async remove(id: string): Promise<void> {
    await this.#files.remove(this.#path(id));
  }

  /** Removes all API keys of a tenant. */
  async removeTenant(tenantId: string): Promise<void> {
    for (const id of await this.#files.list(join(this.#folder, "tenants"))) {
      if ((await this.tenantOf(id)) === tenantId) await this.remove(id);
    }
  }

  /** Reads the secret. Creates it with the first key. */
  async #readSecret(): Promise<Buffer> {
    const path = join(this.#folder, "secret");
    const stored = (await this.#files.read(path)) ?? (await this.#files.create(path, randomBytes(SECRET_BYTES).toString("base64")));
    const secret = Buffer.from(stored, "base64");
    if (secret.length !== SECRET_BYTES)
      throw new Error("The secret of the API keys is damaged. Restore the file, or delete it and all keys.");
    return secret;
  }

  #path(id: string): string {
    return join(this.#folder, "tenants", id);
  }
}
