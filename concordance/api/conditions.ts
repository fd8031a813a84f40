import { ConcordanceError } from "../errors.ts";

/** Conditions of a request for the version of an entry. The version of a missing entry is 0. */
export interface Conditions {
  /** Value of the header `If-Match`. */
  readonly ifMatch?: string | undefined;
  /** Value of the header `If-None-Match`. */
  readonly ifNoneMatch?: string | undefined;
  readonly cas?: number | undefined;
}

/** An entity tag of a list. It may contain commas. */
const TAG = /(W\/)?("[^"]*")/g;

/** Returns the `ETag` of a version of an entry. */
export function etagOf(version: number): string {
  return `"${version}"`;
}

/** Whether a request has conditions in its headers. */
export function hasPreconditions({ ifMatch, ifNoneMatch }: Conditions): boolean {
  return ifMatch !== undefined || ifNoneMatch !== undefined;
}

/**
 * Returns the error for a version that does not meet the conditions, or null if it meets all of them. `If-Match` compares strongly and
 * `If-None-Match` weakly (RFC 9110, section 8.8.3.2).
 */
export function unmetCondition({ ifMatch, ifNoneMatch, cas }: Conditions, version: number): ConcordanceError | null {
  if (ifMatch !== undefined && !includesVersion(ifMatch, version, true)) return preconditionFailed("If-Match", version);
  if (ifNoneMatch !== undefined && includesVersion(ifNoneMatch, version, false)) return preconditionFailed("If-None-Match", version);
  return cas === undefined || cas === version ? null : casConflict(version);
}

/** Whether a list of tags, or `*`, includes the version of an entry. Never includes a missing entry. */
export function includesVersion(listed: string, version: number, isStrong: boolean): boolean {
  if (version === 0) return false;
  if (listed.trim() === "*") return true;
  const etag = etagOf(version);
  return [...listed.matchAll(TAG)].some(([, weak, tag]) => tag === etag && !(isStrong && weak !== undefined));
}

/** @param operation index of the operation in a batch */
export function casConflict(currentVersion: number, operation?: number): ConcordanceError {
  const message = `The entry has version ${currentVersion}, which does not match the condition. Nothing was changed.`;
  return new ConcordanceError("CAS_CONFLICT", message, operation === undefined ? { currentVersion } : { currentVersion, operation });
}

function preconditionFailed(header: string, currentVersion: number): ConcordanceError {
  const found = currentVersion === 0 ? "The entry does not exist" : `The entry has the ETag ${etagOf(currentVersion)}`;
  return new ConcordanceError("PRECONDITION_FAILED", `${found}, which does not match ${header}. Nothing was changed.`, { currentVersion });
}
