import { randomUUID } from "node:crypto";
import type { KeyRing } from "../../../core/config/environment.ts";
import { EncryptionKeys } from "../../../core/security/encryption-keys.ts";
import { SealedSecrets } from "../../../core/security/sealed-secrets.ts";
import type { Query } from "../../database/database.ts";
import { isCopied, isSealed, tenantOf } from "./key-paths.ts";

/** A row of the table `key_files`. */
export interface KeyRow {
  readonly path: string;
  readonly version: string;
  readonly content: string;
}

/** A row that is not a file. Gateways that start together find out by it whether they have the same key. */
export const KEY_CHECK = "key-check";
/** Encrypts in dev mode without `ENCRYPTION_KEYS`, and protects nothing. No configured key can have this ID. */
const DEVELOPMENT_KEY = { id: "(development)", value: Buffer.alloc(32).toString("base64") };

const ROWS = `
  SELECT path, version, content FROM key_files
  WHERE NOT EXISTS (SELECT FROM registries WHERE registries.tenant_id = key_files.tenant_id AND is_purged)`;

/** Returns a path, and the bounds of the paths below it. */
export function treeOf(path: string): [string, string, string] {
  return [path, `${path}/`, `${path}0`];
}

/** Returns the values of all columns, in their order. */
export function columnsOf({ path, version, content }: KeyRow): string[] {
  return [path, tenantOf(path), version, String(isSealed(path)), String(isCopied(path)), content];
}

/** Reads, encrypts and decrypts key files. Those of purged tenants count as removed. */
export class KeyRows {
  readonly #query: Query;
  readonly secrets: SealedSecrets;
  readonly #lostKeys: readonly string[];

  constructor(query: Query, { encryptionKeys, lostEncryptionKeys }: KeyRing) {
    this.#query = query;
    this.secrets = new SealedSecrets(new EncryptionKeys([...encryptionKeys, DEVELOPMENT_KEY], ""));
    this.#lostKeys = lostEncryptionKeys;
  }

  all(): Promise<KeyRow[]> {
    return this.#query(ROWS);
  }

  copied(): Promise<KeyRow[]> {
    return this.#query(`${ROWS} AND is_copied`);
  }

  sealedOf(tenantId: string): Promise<KeyRow[]> {
    return this.#query(`${ROWS} AND tenant_id = $1 AND is_sealed`, [tenantId]);
  }

  /** Returns the row of a file, or those of a folder. */
  at(path: string): Promise<KeyRow[]> {
    return this.#query(`${ROWS} AND (path = $1 OR path > $2 AND path < $3)`, treeOf(path));
  }

  /** Returns null if there is no such file. Otherwise like `open`. */
  async read(path: string): Promise<string | null> {
    const [row] = await this.#query<KeyRow>(`${ROWS} AND path = $1`, [path]);
    return row === undefined ? null : this.open(row);
  }

  /** Returns a new version of a file. */
  async seal(path: string, text: string): Promise<KeyRow> {
    const content = isSealed(path) ? await this.secrets.seal({ tenantId: tenantOf(path), name: path }, text) : text;
    return { path, version: randomUUID(), content };
  }

  /** Returns the text of a file; null if its key is lost. @throws SealedSecretError */
  async open({ path, content }: KeyRow): Promise<string | null> {
    if (!isSealed(path)) return content;
    return this.secrets.open({ tenantId: tenantOf(path), name: path }, content).catch((error: unknown) => {
      if (this.#lostKeys.includes(this.secrets.keyIdOf(content) ?? "")) return null;
      throw error;
    });
  }
}
