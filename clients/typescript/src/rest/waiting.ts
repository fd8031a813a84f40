/* Endpoints that take `Prefer: wait` respond with status 202 until their work has ended. */

/** Parameter with the header `Prefer`. */
export const PREFER = "prefer";
/** Minimum time between two requests for the same work, in ms. */
export const MIN_WAIT_MS = 1000;
/** Longest wait of one request, in seconds. Proxies often end a silent request after 30 or 60. */
const MAX_WAIT = 20;

/** Returns the preference of a client with a time limit for requests. */
export function waitPreference(timeoutMs: number): string {
  return `wait=${Math.min(Math.ceil(timeoutMs / 1500), MAX_WAIT)}`;
}

/** Returns the time for which a preference lets the gateway delay its response, in ms. */
export function preferredWaitMs(prefer: string | undefined): number {
  return Number(/\bwait\s*=\s*"?(\d+)/i.exec(prefer ?? "")?.[1] ?? 0) * 1000;
}
