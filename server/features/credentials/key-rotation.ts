import type { SealedRecord, SealedRecords } from "../../core/security/sealed-record.ts";
import { SealedSecretError, type SealedSecrets } from "../../core/security/sealed-secrets.ts";

/** A secret that cannot be decrypted, and so keeps its key. */
export interface UnreadableSecret {
  readonly tenantId: string;
  /** Path of the resource. */
  readonly subject: string;
  /** Names the missing key. */
  readonly message: string;
}

/** Result of a rotation. */
export interface RotationResult {
  /** Number of secrets that were re-encrypted. */
  readonly reencrypted: number;
  readonly unreadable: readonly UnreadableSecret[];
}

/** Number of passes over the secrets of a tenant. Only a secret that changes all the time needs more than two. */
const MAX_PASSES = 10;

/**
 * Encrypts stored secrets with the current key while they are in use. Each secret is replaced by itself, and only if nobody has changed it,
 * so that a rotation can be interrupted and repeated at any time.
 */
export class KeyRotation {
  readonly #secrets: SealedSecrets;
  readonly #sources: readonly SealedRecords[];

  /** @param sources all places with encrypted secrets */
  constructor(secrets: SealedSecrets, sources: readonly SealedRecords[]) {
    this.#secrets = secrets;
    this.#sources = sources;
  }

  /** Returns the ID of the current key. */
  currentKeyId(): Promise<string> {
    return this.#secrets.currentKeyId();
  }

  /**
   * Encrypts all secrets of a tenant that have another key than the current one.
   *
   * @param signal ends the rotation after the secret that is being replaced
   */
  async rotate(tenantId: string, signal: AbortSignal): Promise<RotationResult> {
    const unreadable = new Map<string, UnreadableSecret>();
    let reencrypted = 0;
    for (const source of this.#sources) {
      for (let pass = 0; pass < MAX_PASSES; pass += 1) {
        const old = (await this.#outdated(await source(tenantId))).filter(({ owner }) => !unreadable.has(owner.name));
        if (old.length === 0) break;
        for (const record of old) {
          signal.throwIfAborted();
          try {
            if (await record.replace(await this.#reencrypt(record))) reencrypted += 1;
          } catch (error) {
            if (!(error instanceof SealedSecretError)) throw error;
            unreadable.set(record.owner.name, { tenantId, subject: record.owner.name, message: error.message });
          }
        }
      }
    }
    return { reencrypted, unreadable: [...unreadable.values()] };
  }

  async #outdated(records: readonly SealedRecord[]): Promise<SealedRecord[]> {
    const keyId = await this.#secrets.currentKeyId();
    return records.filter(({ sealed }) => this.#secrets.keyIdOf(sealed) !== keyId);
  }

  async #reencrypt({ owner, sealed }: SealedRecord): Promise<string> {
    return this.#secrets.seal(owner, await this.#secrets.open(owner, sealed));
  }
}
