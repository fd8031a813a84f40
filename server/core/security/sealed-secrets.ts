import { hkdfSync } from "node:crypto";
import { decodeProtectedHeader, errors, FlattenedEncrypt, type FlattenedJWE, flattenedDecrypt } from "jose";
import type { EncryptionKey } from "../config/environment.ts";
import type { SecretOwner } from "../util/sealed-record.ts";
import type { EncryptionKeys } from "./encryption-keys.ts";

/** A stored secret cannot be decrypted. */
export class SealedSecretError extends Error {
  override readonly name = "SealedSecretError";
}

const ALGORITHMS = { alg: "dir", enc: "A256GCM" } as const;
const KEY_BYTES = 32;

/** Encrypts secrets that the gateway has to read again, with a key of their tenant. */
export class SealedSecrets {
  readonly #keys: EncryptionKeys;

  constructor(keys: EncryptionKeys) {
    this.#keys = keys;
  }

  /** Returns the ID of the key that encrypts new secrets. */
  async currentKeyId(): Promise<string> {
    return (await this.#keys.current()).id;
  }

  /** Returns the ID of the key of an encrypted secret; null if the text is damaged. */
  keyIdOf(sealed: string): string | null {
    try {
      return decodeProtectedHeader(JSON.parse(sealed) as FlattenedJWE).kid ?? null;
    } catch {
      return null;
    }
  }

  /** Encrypts a secret. Returns text that can be stored: a JSON Web Encryption without its associated data. */
  async seal(owner: SecretOwner, secret: string): Promise<string> {
    const key = await this.#keys.current();
    const { aad: _rebuilt, ...sealed } = await new FlattenedEncrypt(new TextEncoder().encode(secret))
      .setProtectedHeader({ ...ALGORITHMS, kid: key.id })
      .setAdditionalAuthenticatedData(associatedData(owner))
      .encrypt(keyOfTenant(key, owner.tenantId));
    return JSON.stringify(sealed);
  }

  /** Decrypts a secret. @throws SealedSecretError */
  async open(owner: SecretOwner, sealed: string): Promise<string> {
    const getKey = async ({ kid = "" }: { readonly kid?: string } = {}) => {
      const key = await this.#keys.find(kid);
      if (key !== null) return keyOfTenant(key, owner.tenantId);
      throw new SealedSecretError(`${owner.name} is encrypted with the key "${kid}", which is missing. Add it to ENCRYPTION_KEYS.`);
    };
    try {
      const jwe = { ...(JSON.parse(sealed) as FlattenedJWE), aad: Buffer.from(associatedData(owner)).toString("base64url") };
      const { plaintext } = await flattenedDecrypt(jwe, getKey, {
        keyManagementAlgorithms: [ALGORITHMS.alg],
        contentEncryptionAlgorithms: [ALGORITHMS.enc],
      });
      return new TextDecoder().decode(plaintext);
    } catch (error) {
      if (!(error instanceof errors.JOSEError || error instanceof SyntaxError)) throw error;
      throw new SealedSecretError(`The secret of ${owner.name} cannot be decrypted. Store it again.`);
    }
  }
}

function keyOfTenant({ value }: EncryptionKey, tenantId: string): Uint8Array {
  return new Uint8Array(hkdfSync("sha256", Buffer.from(value, "base64"), "", `diminuendo/credentials/${tenantId}`, KEY_BYTES));
}

function associatedData({ tenantId, name }: SecretOwner): Uint8Array {
  return new TextEncoder().encode(JSON.stringify([tenantId, name]));
}
