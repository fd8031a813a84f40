import { hash } from "node:crypto";
import { LRUCache } from "lru-cache";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { Claims } from "../../../core/request/membership.ts";

interface Entry {
  claims: Claims;
  /** Unix milliseconds. */
  until: number;
}

/**
 * Cache of verified tokens by their SHA-256 hash. Entries live until the token expires, at most `tokenCacheTime`. If it is full, the
 * oldest entry is removed.
 */
export class TokenCache {
  readonly #entries = new LRUCache<string, Entry>({ max: LIMITS.tokenCacheSize });

  get size(): number {
    return this.#entries.size;
  }

  /** @param now Unix milliseconds */
  get(token: string, now: number): Claims | undefined {
    const key = tokenHash(token);
    const entry = this.#entries.peek(key);
    if (entry === undefined) return undefined;
    if (now < entry.until) return entry.claims;
    this.#entries.delete(key);
    return undefined;
  }

  /** @param now Unix milliseconds */
  set(token: string, claims: Claims, now: number): void {
    const until = Math.min(claims.expiresAt ?? Number.POSITIVE_INFINITY, now + LIMITS.tokenCacheTime);
    this.#entries.set(tokenHash(token), { claims, until });
  }

  /**
   * Removes expired entries.
   *
   * @param now Unix milliseconds
   */
  sweep(now: number): void {
    for (const [key, { until }] of [...this.#entries]) if (until <= now) this.#entries.delete(key);
  }
}

function tokenHash(token: string): string {
  return hash("sha256", token, "base64");
}
