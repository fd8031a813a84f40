/* Endpoints that take `Prefer: wait` respond with status 202 until their work has ended. */

/** Parameter with the header `Prefer`. */
export const PREFER = "prefer";
/** Minimum time between two requests for the same work, in ms. */
export const MIN_WAIT_MS = 1000;
/** Longest wait of one request, in seconds. Proxies often end a silent request after 30 or 60. */
const MAX_WAIT = 20;
/** The same for a caller who shows the progress. */
const PROGRESS_WAIT = 2;
/** Media type of a response with the progress of a slow request. */
export const PROGRESS_TYPE = "application/vnd.diminuendo.progress+json";

/** Returns the preference of a client with a time limit for requests. */
export function waitPreference(timeoutMs: number, showsProgress: boolean): string {
  return `wait=${Math.min(Math.ceil(timeoutMs / 1500), showsProgress ? PROGRESS_WAIT : MAX_WAIT)}`;
}

/** Returns the time for which a preference lets the gateway delay its response, in ms. */
export function preferredWaitMs(prefer: string | undefined): number {
  return Number(/\bwait\s*=\s*"?(\d+)/i.exec(prefer ?? "")?.[1] ?? 0) * 1000;
}
