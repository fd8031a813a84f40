import { createHash, randomBytes } from "node:crypto";

/** Returns a token that nobody can guess. Store only its hash. */
export function newToken(): string {
  return randomBytes(32).toString("base64url");
}

/** Returns the hash by which a token is stored. A plain one suffices, because the token is random and long. */
export function hashOfToken(token: string): string {
  return createHash("sha256").update(token).digest("base64url");
}
