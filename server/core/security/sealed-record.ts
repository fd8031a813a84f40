import type { SecretOwner } from "./sealed-secrets.ts";

/** A stored secret that can be re-encrypted. */
export interface SealedRecord {
  readonly owner: SecretOwner;
  /** The secret as `SealedSecrets` has encrypted it. */
  readonly sealed: string;
  /** Stores the secret in another encryption. Returns false if it was changed or deleted meanwhile. */
  replace(sealed: string): Promise<boolean>;
}

/** Reads the encrypted secrets of a tenant that are stored in one place. */
export type SealedRecords = (tenantId: string) => Promise<readonly SealedRecord[]>;
