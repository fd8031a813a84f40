import { hkdfSync } from "node:crypto";
import { errors, jwtVerify, SignJWT } from "jose";
import type { EncryptionKey } from "../config/environment.ts";
import type { EncryptionKeys } from "./encryption-keys.ts";

const ALGORITHM = "HS256";
const KEY_BYTES = 32;

/** Signs the tokens of links that work without signing in. Their claims can be read by anybody, but not changed. */
export class SignedTokens<Claims extends object> {
  readonly #audience: string;
  readonly #keys: Pick<EncryptionKeys, "current" | "find">;
  readonly #now: () => number;

  /**
   * @param audience kind of the links. Each kind has its own keys
   * @param now returns the time in Unix milliseconds
   */
  constructor(audience: string, keys: Pick<EncryptionKeys, "current" | "find">, now: () => number) {
    this.#audience = audience;
    this.#keys = keys;
    this.#now = now;
  }

  /** Returns a token, and its expiry in Unix milliseconds. */
  async sign(claims: Claims, validSeconds: number): Promise<{ token: string; expiresAt: number }> {
    const key = await this.#keys.current();
    const expiry = Math.floor(this.#now() / 1000) + validSeconds;
    const token = await new SignJWT({ ...(claims as object) })
      .setProtectedHeader({ alg: ALGORITHM, kid: key.id })
      .setAudience(this.#audience)
      .setExpirationTime(expiry)
      .sign(this.#signingKey(key));
    return { token, expiresAt: expiry * 1000 };
  }

  /** Returns the claims of a token; null if it is invalid or has expired. */
  async read(token: string): Promise<Claims | null> {
    const keyOf = async ({ kid = "" }: { readonly kid?: string | undefined }) => {
      const key = await this.#keys.find(kid);
      if (key === null) throw new errors.JWSInvalid("The key is unknown.");
      return this.#signingKey(key);
    };
    try {
      const options = { algorithms: [ALGORITHM], audience: this.#audience, currentDate: new Date(this.#now()) };
      return (await jwtVerify<Claims>(token, keyOf, options)).payload;
    } catch (error) {
      if (error instanceof errors.JOSEError) return null;
      throw error;
    }
  }

  #signingKey({ value }: EncryptionKey): Uint8Array {
    return new Uint8Array(hkdfSync("sha256", Buffer.from(value, "base64"), "", `diminuendo/${this.#audience}-links`, KEY_BYTES));
  }
}
