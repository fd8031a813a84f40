import { expect, test } from "vitest";
import type { EndpointResponse } from "./endpoint-client.ts";
import {
  afterFailure,
  type EndpointHealth,
  FAILING_MS,
  FAILURES_BEFORE_REST,
  FIRST_COOLDOWN_MS,
  MAX_COOLDOWN_MS,
  MAX_RETRY_AFTER_MS,
} from "./endpoint-health.ts";

const HEALTHY: EndpointHealth = { failures: 0, failingSince: null, cooldownUntil: null };
const failure = (at: number, fields: Partial<EndpointResponse> = {}): EndpointResponse => {
  return { at, durationMs: 10, status: 500, error: "failed", response: "", retryAt: null, ...fields };
};

test("an endpoint enters a cooldown after five failures in a row, each time twice as long, up to an hour", () => {
  let health: EndpointHealth = HEALTHY;
  let now = 1000;
  const rests: (number | null)[] = [];
  for (let count = 0; count < FAILURES_BEFORE_REST + 8; count++) {
    health = afterFailure(health, failure(now), now);
    rests.push(health.cooldownUntil === null ? null : health.cooldownUntil - now);
    now = health.cooldownUntil ?? now + 1;
  }
  const minutes = [1, 2, 4, 8, 16, 32, 60, 60, 60];
  expect(rests).toEqual([null, null, null, null, ...minutes.map((count) => count * FIRST_COOLDOWN_MS)]);
  expect(rests.at(-1)).toBe(MAX_COOLDOWN_MS);
  expect(health.failingSince).toBe(1000);
});

test("requests that were on their way when a rest began do not make it longer", () => {
  const resting = afterFailure({ failures: 4, failingSince: 1, cooldownUntil: null }, failure(1000), 2000);
  expect(resting.cooldownUntil).toBe(2000 + FIRST_COOLDOWN_MS);
  expect(afterFailure(resting, failure(1500), 3000)).toMatchObject({ failures: 5, cooldownUntil: resting.cooldownUntil });
});

test("an endpoint can ask for a rest of up to a day", () => {
  expect(afterFailure(HEALTHY, failure(1000, { retryAt: 61_000 }), 1000)).toMatchObject({ failures: 1, cooldownUntil: 61_000 });
  expect(afterFailure(HEALTHY, failure(1000, { retryAt: 10 ** 12 }), 1000).cooldownUntil).toBe(1000 + MAX_RETRY_AFTER_MS);
});

test("a webhook is disabled when its endpoint is gone, or has failed for three days", () => {
  expect(afterFailure(HEALTHY, failure(1000, { status: 410 }), 1000).disabled).toBe("gone");
  const failing = { ...HEALTHY, failures: 1, failingSince: 1000 };
  expect(afterFailure(failing, failure(5000), 1000 + FAILING_MS - 1).disabled).toBeNull();
  expect(afterFailure(failing, failure(5000), 1000 + FAILING_MS).disabled).toBe("failing");
});
