import { createHash, hash, randomBytes, timingSafeEqual } from "node:crypto";

/** Returns a token that nobody can guess. Store only its hash. */
export function newToken(): string {
  return randomBytes(32).toString("base64url");
}

/** Returns the hash by which a token is stored. A plain one suffices, because the token is random and long. */
export function hashOfToken(token: string): string {
  return createHash("sha256").update(token).digest("base64url");
}

/** Compares secrets in constant time. It compares their hashes, so that the time does not reveal whether their lengths are equal. */
export function isSameSecret(given: string, expected: string): boolean {
  return timingSafeEqual(hash("sha256", given, "buffer"), hash("sha256", expected, "buffer"));
}
