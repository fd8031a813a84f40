import { GatewayError } from "./gateway-error.ts";

/** An entity tag in a list, without the mark of weak tags. */
const TAG = /"([^"]*)"/g;
/** Suffix that Apache and Caddy add to the ETag of a response that they compress. */
const CODING = /-(?:br|deflate|gzip|zstd)$/;

/** Returns the ETag of a version of a resource. */
export function etagOf(version: number): string {
  return `"${version}"`;
}

/** Whether `If-Match` requires a certain version. `*` does not. */
export function isConditional(ifMatch: string | undefined): ifMatch is string {
  return ifMatch !== undefined && ifMatch.trim() !== "*";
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

/**
 * Checks that `If-Match` matches the current version of a resource.
 *
 * @param etag ETag of the current version
 * @param resource name for the error message, for example `The session`
 * @throws GatewayError VERSION_CONFLICT
 */
export function checkIfMatch(ifMatch: string | undefined, etag: string, resource: string): void {
  if (ifMatch === undefined || includesEtag(ifMatch, etag)) return;
  throw new GatewayError("VERSION_CONFLICT", `${resource} changed in the meantime. Read again and retry.`);
}
