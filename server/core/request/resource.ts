import { isDeepStrictEqual } from "node:util";
import { Backoff } from "../../../packages/async/backoff.ts";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import { isRecord } from "../util/objects.ts";
import { etagOf, includesEtag, type Version, withoutStates } from "./etag.ts";
import { GatewayError, invalidField } from "./gateway-error.ts";

/** The headers `If-Match` and `If-None-Match` of a write. */
export interface Preconditions {
  readonly ifMatch?: string | undefined;
  readonly ifNoneMatch?: string | undefined;
}

/** Maximum number of attempts of a change, and the delays between them. */
const MAX_ATTEMPTS = 50;
const DELAYS = { firstMs: 2, maxMs: 200 };

/** A precondition of the request is false. In contrast to a conflict in a store, another attempt cannot succeed. */
class PreconditionError extends GatewayError {}

/**
 * Returns the result of a lookup.
 *
 * @param noun name of the resource in the error, such as `webhook`
 * @throws GatewayError NOT_FOUND if there is none
 */
export function found<Resource>(resource: Resource | null | undefined, noun: string): Resource {
  if (resource == null) throw new GatewayError("NOT_FOUND", `The ${noun} does not exist.`);
  return resource;
}

/** Returns the response with a resource and its ETag. */
export function versioned<Body>(version: Version, body: Body) {
  return { status: 200, headers: { etag: etagOf(version) }, body } as const;
}

/** Returns the response with a new resource. @param path location below `/api/v1/` */
export function created<Body>(path: string, version: Version, body: Body) {
  return { status: 201, headers: { location: `/api/v1/${path}`, etag: etagOf(version) }, body } as const;
}

/** Whether a write has any precondition. */
export function hasPreconditions({ ifMatch, ifNoneMatch }: Preconditions): boolean {
  return ifMatch !== undefined || ifNoneMatch !== undefined;
}

/**
 * Checks the preconditions of a write in the order of RFC 9110 section 13.2.2. The write must be based on the same version: run both in
 * `retryOnConflict`, or in a queue that all writers use.
 *
 * @param version current version; null if the resource does not exist
 * @throws GatewayError VERSION_CONFLICT, PRECONDITION_FAILED
 */
export function checkPreconditions({ ifMatch, ifNoneMatch }: Preconditions, version: Version | null, noun: string): void {
  const isListed = (listed: string) => version !== null && includesEtag(withoutStates(listed), etagOf(version));
  if (ifMatch !== undefined && !isListed(ifMatch)) {
    const message = version === null ? `The ${noun} no longer exists.` : `The ${noun} changed in the meantime. Read again and retry.`;
    throw new PreconditionError("VERSION_CONFLICT", message);
  }
  if (ifNoneMatch !== undefined && isListed(ifNoneMatch)) {
    throw new PreconditionError("PRECONDITION_FAILED", `If-None-Match excludes the current version of the ${noun}. Nothing was changed.`);
  }
}

/**
 * Rejects a patch that tries to change a field which its endpoint cannot change. The current value passes, because clients send back what
 * they have read.
 *
 * @param remedies advice by the path of each such field, such as `source/ref`
 * @throws GatewayError INVALID_MESSAGE
 */
export function rejectFixedFields(patch: object, current: object, remedies: Readonly<Record<string, string>>): void {
  for (const [path, remedy] of Object.entries(remedies)) {
    const valueIn = (whole: unknown) => path.split("/").reduce((part, name) => (isRecord(part) ? part[name] : undefined), whole);
    const given = valueIn(patch);
    if (given === undefined || isDeepStrictEqual(given, valueIn(current) ?? null)) continue;
    throw invalidField(`/${path}`, "cannot be changed by this request", `This request cannot change ${path}. ${remedy}`);
  }
}

/**
 * Runs a change that reads a resource, checks it, and writes on the condition that it is unchanged. Runs it again if another writer, on
 * any gateway, came first. So no change is lost, and only `checkPreconditions` reports `VERSION_CONFLICT`.
 *
 * @throws GatewayError RATE_LIMITED if other writers always come first
 */
export async function retryOnConflict<Result>(change: () => Promise<Result>): Promise<Result> {
  const backoff = new Backoff(DELAYS);
  for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
    try {
      return await change();
    } catch (error) {
      if (!isWriteConflict(error)) throw error;
    }
    await backoff.wait();
  }
  throw new GatewayError("RATE_LIMITED", "Too many requests change this resource at once. Retry later.", { retryAfterMs: DELAYS.maxMs });
}

/** Whether a database or the configuration store has rejected a write because its condition was not met. */
export function isWriteConflict(error: unknown): boolean {
  if (error instanceof GatewayError) return error.code === "VERSION_CONFLICT" && !(error instanceof PreconditionError);
  return isConditionFailure(error);
}
