import { hash } from "node:crypto";

/**
 * Version of a resource: a counter or a hash. A resource with state that changes by itself appends a dot and that state, which reads
 * compare and writes ignore.
 */
export type Version = number | string;

/** An entity tag in a list, without the mark of weak tags. */
const TAG = /"([^"]*)"/g;
/** Suffix that Apache and Caddy add to the ETag of a response that they compress. */
const CODING = /-(?:br|deflate|gzip|zstd)$/;

/** Returns the ETag of a version of a resource. */
export function etagOf(version: Version): string {
  return `"${version}"`;
}

/** Returns a version that changes with a JSON value. */
export function hashVersion(value: unknown): string {
  return hash("sha256", JSON.stringify(value), "base64url").slice(0, 22);
}

/** Removes the state from each ETag of a list. See `Version`. */
export function withoutStates(listed: string): string {
  return listed.replace(TAG, (_, tag: string) => etagOf(tag.split(".", 1)[0] ?? ""));
}

/**
 * Whether a list of ETags, or `*`, matches a resource. Weak tags match, too, even for `If-Match`: the gateway sends only strong tags,
 * and a proxy that compresses a response marks them as weak or adds a suffix.
 *
 * @param listed value of `If-Match` or `If-None-Match`
 */
export function includesEtag(listed: string, etag: string): boolean {
  if (listed.trim() === "*") return true;
  return [...listed.matchAll(TAG)].some(([tag]) => tag === etag || `"${tag.slice(1, -1).replace(CODING, "")}"` === etag);
}
