import type { DialogueError } from "./dialogue-error.ts";

/** Delay up to which the backoff grows, in ms. */
export const MAX_DELAY_MS = 5000;

/** Codes of failures that end without any change by the client. */
const TEMPORARY = new Set([
  "RATE_LIMITED",
  "AUTH_RATE_LIMITED",
  "CONFIG_UNAVAILABLE",
  "OWNER_UNAVAILABLE",
  "UPSTREAM_TIMEOUT",
  "SHUTTING_DOWN",
]);

/** Whether a later attempt may succeed. @param request name of the request, or `connect` */
export function isTemporary({ code }: DialogueError, request: string): boolean {
  // An event may itself be the cause of an internal error, and would hold up the later ones.
  return TEMPORARY.has(code) || (code === "INTERNAL" && request !== "trigger");
}

/**
 * Returns the delay before the next attempt, in ms. It is reduced by up to half at random, so that clients do not retry all at once.
 *
 * @param retries number of earlier retries
 */
export function retryDelay({ retryAfterMs = 0 }: DialogueError, retries: number, firstMs: number): number {
  return retryAfterMs + Math.min(Math.max(firstMs, 1) * 2 ** retries, MAX_DELAY_MS) * (1 - Math.random() / 2);
}
