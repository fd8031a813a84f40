/** Owner of a secret. A secret cannot be decrypted for another tenant or under another name. */
export interface SecretOwner {
  readonly tenantId: string;
  /** Path of the resource that the secret belongs to, unique within the tenant. */
  readonly name: string;
}

/** See `SealedSecrets`. */
interface Sealer {
  currentKeyId(): Promise<string>;
  keyIdOf(sealed: string): string | null;
  seal(owner: SecretOwner, secret: string): Promise<string>;
  open(owner: SecretOwner, sealed: string): Promise<string>;
}

/** A stored secret that can be re-encrypted. */
export interface SealedRecord {
  readonly owner: SecretOwner;
  /** The secret as `SealedSecrets` has encrypted it. */
  readonly sealed: string;
  /** Its keys, if they are not those of the other secrets. */
  readonly secrets?: Sealer;
  /** Stores the secret in another encryption. Returns false if it was changed or deleted meanwhile. */
  replace(sealed: string): Promise<boolean>;
}

/** Reads the encrypted secrets of a tenant that are stored in one place. */
export type SealedRecords = (tenantId: string) => Promise<readonly SealedRecord[]>;
