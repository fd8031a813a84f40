import { randomBytes } from "node:crypto";
import type { EncryptionKey } from "../config/environment.ts";
import { ON_DISK, type SmallFiles } from "../util/small-files.ts";

const KEY_BYTES = 32;

/** Keys for stored secrets: those of the operator, else one in a file that is created with the first secret. */
export class EncryptionKeys {
  readonly #configured: readonly EncryptionKey[];
  readonly #file: string;
  readonly #files: Pick<SmallFiles, "read" | "create">;
  #creating: Promise<EncryptionKey> | null = null;

  /** @param configured keys of the operator. The first one encrypts */
  constructor(configured: readonly EncryptionKey[], file: string, files: Pick<SmallFiles, "read" | "create"> = ON_DISK) {
    this.#files = files;
    this.#configured = configured;
    this.#file = file;
  }

  /** Returns the key that encrypts new secrets. */
  async current(): Promise<EncryptionKey> {
    const [first] = this.#configured;
    if (first !== undefined) return first;
    this.#creating ??= this.#readOrCreate().finally(() => {
      this.#creating = null;
    });
    return this.#creating;
  }

  /** Finds the key of a secret. The file counts also after the operator has configured keys. Returns null if there is none. */
  async find(id: string): Promise<EncryptionKey | null> {
    const configured = this.#configured.find((key) => key.id === id);
    if (configured !== undefined) return configured;
    const stored = await this.#read();
    return stored?.id === id ? stored : null;
  }

  async #readOrCreate(): Promise<EncryptionKey> {
    const stored = await this.#read();
    if (stored !== null) return stored;
    const key = { id: `file-${randomBytes(4).toString("hex")}`, value: randomBytes(KEY_BYTES).toString("base64") };
    return this.#parse(await this.#files.create(this.#file, `${key.id}:${key.value}\n`));
  }

  async #read(): Promise<EncryptionKey | null> {
    const text = await this.#files.read(this.#file);
    return text === null ? null : this.#parse(text);
  }

  #parse(text: string): EncryptionKey {
    const [id = "", value = ""] = text.trim().split(":");
    if (Buffer.from(value, "base64").length !== KEY_BYTES) throw new Error(`${this.#file} is damaged. Restore it from a backup.`);
    return { id, value };
  }
}
