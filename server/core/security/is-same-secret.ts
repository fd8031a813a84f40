import { hash, timingSafeEqual } from "node:crypto";

/** Compares secrets in constant time. It compares their hashes, so that the time does not reveal whether their lengths are equal. */
export function isSameSecret(given: string, expected: string): boolean {
  return timingSafeEqual(hash("sha256", given, "buffer"), hash("sha256", expected, "buffer"));
}
