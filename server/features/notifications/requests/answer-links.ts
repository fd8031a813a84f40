import type { EncryptionKeys } from "../../../core/security/encryption-keys.ts";
import { SignedTokens } from "../../../core/security/signed-tokens.ts";

/** The notification that a link answers. It belongs to one person, and is about one request. */
export interface AnswerTarget {
  readonly tenantId: string;
  readonly itemId: string;
}

/** Time for which a link is valid, in seconds. */
const VALID_SECONDS = 24 * 60 * 60;

/** Signs the links by which people answer a question without signing in. */
export class AnswerLinks {
  readonly #tokens: SignedTokens<AnswerTarget>;

  /** @param now returns the time in Unix milliseconds */
  constructor(keys: Pick<EncryptionKeys, "current" | "find">, now: () => number) {
    this.#tokens = new SignedTokens("answer", keys, now);
  }

  /** Returns the token of a link. */
  async sign({ tenantId, itemId }: AnswerTarget): Promise<string> {
    return (await this.#tokens.sign({ tenantId, itemId }, VALID_SECONDS)).token;
  }

  /** Returns what a link answers; null if the token is invalid or has expired. */
  async read(token: string): Promise<AnswerTarget | null> {
    const claims = await this.#tokens.read(token);
    return claims === null ? null : { tenantId: claims.tenantId, itemId: claims.itemId };
  }
}
