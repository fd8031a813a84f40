import type { EndpointResponse } from "./endpoint-client.ts";

/** Number of failures in a row after which an endpoint enters a cooldown. */
export const FAILURES_BEFORE_REST = 5;
/** Duration of the first rest, in ms. Each failure after a rest doubles it. */
export const FIRST_COOLDOWN_MS = 60_000;
export const MAX_COOLDOWN_MS = 3_600_000;
/** Time without a success after which a webhook is disabled, in ms. */
export const FAILING_MS = 3 * 86_400_000;
/** Longest time for which an endpoint can ask for a rest, in ms. */
export const MAX_RETRY_AFTER_MS = 86_400_000;

const GONE = 410;

/** Failures of an endpoint since its last success. Times are in Unix milliseconds. */
export interface EndpointHealth {
  /** Number of failures in a row. */
  readonly failures: number;
  /** Time of the first one; null if there is none. */
  readonly failingSince: number | null;
  /** Time before which nothing is sent; null if there is none. */
  readonly cooldownUntil: number | null;
}

/** Reason for which the gateway disables a webhook. */
export type DisabledReason = "gone" | "failing";

/** Returns the health of an endpoint after a failed request, and whether its webhook has to be disabled. Pure. */
export function afterFailure(
  health: EndpointHealth,
  { at, status, retryAt }: EndpointResponse,
  now: number,
): EndpointHealth & { disabled: DisabledReason | null } {
  const failingSince = health.failingSince ?? at;
  const disabled = status === GONE ? "gone" : now - failingSince >= FAILING_MS ? "failing" : null;
  // Of the requests that were on their way when the rest began, none makes it longer.
  const isCounted = health.cooldownUntil === null || at >= health.cooldownUntil;
  const failures = health.failures + (isCounted ? 1 : 0);
  const doublings = failures - FAILURES_BEFORE_REST;
  const rest = isCounted && doublings >= 0 ? now + Math.min(MAX_COOLDOWN_MS, FIRST_COOLDOWN_MS * 2 ** doublings) : 0;
  const asked = retryAt === null ? 0 : Math.min(retryAt, now + MAX_RETRY_AFTER_MS);
  const cooldownUntil = Math.max(health.cooldownUntil ?? 0, rest, asked);
  return { failures, failingSince, cooldownUntil: cooldownUntil === 0 ? null : cooldownUntil, disabled };
}
