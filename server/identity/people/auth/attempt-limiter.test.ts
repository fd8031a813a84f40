import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { AttemptLimiter } from "./attempt-limiter.ts";

const MAX_ATTEMPTS = LIMITS.authenticationAttempts;
const WRONG = new GatewayError("AUTH_FAILED", "wrong");
const UPSTREAM = new GatewayError("UPSTREAM_TIMEOUT", "upstream");

/** A limiter with its own clock, and attempts that end as they are told to. */
function limiter() {
  const clock = { now: 1000 };
  const limiter = new AttemptLimiter(() => clock.now);
  const attempt = async (outcome: "right" | "wrong" | "upstream", address = "a"): Promise<string> => {
    const run = async () => {
      await new Promise(setImmediate);
      if (outcome !== "right") throw outcome === "wrong" ? WRONG : UPSTREAM;
      return "right";
    };
    return limiter
      .run(address, run)
      .catch((error: { code?: string; message: string; data?: { retryAfterMs?: number } }) =>
        error.code !== "AUTH_RATE_LIMITED" ? error.message : `${error.code} ${error.data?.retryAfterMs}`,
      );
  };
  return { clock, attempt };
}

test("as many attempts as the limit says may fail, the next failure is told how long to wait, and a valid credential passes", async () => {
  const { clock, attempt } = limiter();
  for (let count = 0; count < MAX_ATTEMPTS; count++) {
    clock.now += 10;
    expect(await attempt("wrong")).toBe("wrong");
  }
  clock.now += 10;
  const wait = LIMITS.authenticationWindow - 10 * MAX_ATTEMPTS;
  expect(await attempt("wrong")).toBe(`AUTH_RATE_LIMITED ${wait}`);
  expect(await attempt("right")).toBe("right");
  clock.now += wait - 1;
  expect(await attempt("wrong")).toBe("AUTH_RATE_LIMITED 1");
  clock.now += 1;
  expect(await attempt("wrong")).toBe("wrong");
  expect(await attempt("wrong")).toBe(`AUTH_RATE_LIMITED ${10}`);
});

test("attempts that succeed, or fail through no fault of the address, do not count", async () => {
  const { attempt } = limiter();
  for (let count = 0; count < 5 * MAX_ATTEMPTS; count++)
    expect(await attempt(count % 2 === 0 ? "right" : "upstream")).not.toContain("RATE");
  for (let count = 0; count < MAX_ATTEMPTS - 1; count++) await attempt("wrong");
  expect(await attempt("right")).toBe("right");
  expect(await attempt("wrong")).toBe("wrong");
  expect(await attempt("wrong")).toContain("AUTH_RATE_LIMITED");
});

test("other addresses are heard whatever one of them does", async () => {
  const { attempt } = limiter();
  for (let count = 0; count <= MAX_ATTEMPTS; count++) await attempt("wrong", "a");
  expect(await attempt("wrong", "a")).toContain("AUTH_RATE_LIMITED");
  expect(await attempt("wrong", "b")).toBe("wrong");
});

test("of 50 guesses at once all beyond the limit are told to wait", async () => {
  const { attempt } = limiter();
  const answers = await Promise.all(Array.from({ length: 50 }, () => attempt("wrong")));
  expect(answers.filter((answer) => answer === "wrong")).toHaveLength(MAX_ATTEMPTS);
  expect(answers.filter((answer) => answer.startsWith("AUTH_RATE_LIMITED"))).toHaveLength(50 - MAX_ATTEMPTS);
});

test("of 50 people who share an address all are let in at once, however many have failed", async () => {
  const { attempt } = limiter();
  for (let count = 0; count <= MAX_ATTEMPTS; count++) await attempt("wrong");
  const answers = await Promise.all(Array.from({ length: 50 }, () => attempt("right")));
  expect(answers).toEqual(Array.from({ length: 50 }, () => "right"));
});

test("whatever comes in whatever order, never more faults count within a window than the limit says", async () => {
  const step = fc.record({
    wait: fc.nat({ max: LIMITS.authenticationWindow / 4 }),
    outcomes: fc.array(fc.constantFrom("right", "wrong", "upstream"), { maxLength: 30 }),
  });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 12 }), async (steps) => {
      const { clock, attempt } = limiter();
      const faults: number[] = [];
      for (const { wait, outcomes } of steps) {
        clock.now += wait;
        const answers = await Promise.all(outcomes.map((outcome) => attempt(outcome)));
        expect(answers.filter((answer) => answer === "right")).toEqual(outcomes.filter((outcome) => outcome === "right"));
        for (const answer of answers) if (answer === "wrong") faults.push(clock.now);
        const recent = faults.filter((time) => clock.now - time < LIMITS.authenticationWindow);
        expect(recent.length).toBeLessThanOrEqual(MAX_ATTEMPTS);
        const refused = answers.filter((answer) => answer.startsWith("AUTH_RATE_LIMITED"));
        if (refused.length > 0) expect(recent).toHaveLength(MAX_ATTEMPTS);
      }
    }),
    { numRuns: 50 },
  );
});

test("failures count on other gateways from their beginning, and at most 50 in a second are shared", async () => {
  const wall = vi.spyOn(Date, "now").mockReturnValue(50_000);
  let now = 0;
  const [publish, subscribe] = [vi.fn(), vi.fn()];
  const [here, there] = [new AttemptLimiter(() => now, stub({ publish, subscribe })), new AttemptLimiter(() => 7, stub({ subscribe }))];
  const fail = (limiter: AttemptLimiter, address: string) =>
    limiter.run(address, () => Promise.reject(WRONG)).catch((error: unknown) => error);
  for (let count = 0; count < MAX_ATTEMPTS; count++) await fail(here, "a");
  wall.mockReturnValue(50_300);
  for (const [, failure] of publish.mock.calls) subscribe.mock.lastCall?.[1](failure);
  expect(await fail(there, "a")).toMatchObject({ data: { retryAfterMs: LIMITS.authenticationWindow - 300 } });
  now = 999;
  for (let count = 0; count < 50; count++) await fail(here, `b${count}`);
  expect(publish).toHaveBeenCalledTimes(50);
  now = 1000;
  await fail(here, "c");
  expect(publish).toHaveBeenCalledTimes(51);
});
