import { expect, test } from "vitest";
import { RateLimits, RULES } from "./rate-limits.ts";

test("an address has its number of requests in each window, and every response says what is left", async () => {
  let now = 1000;
  const limits = new RateLimits(() => now);
  const ask = async (key: string) => {
    let isAllowed = false;
    const { headers } = await limits.reported(async () => {
      isAllowed = (await limits.consume(key, { window: 60, max: 2 })).allowed;
      return new Response();
    });
    return [isAllowed, headers.get("ratelimit")];
  };
  expect(await ask("a")).toEqual([true, '"auth";r=1;t=60']);
  now += 59_999;
  expect(await ask("a")).toEqual([true, '"auth";r=0;t=1']);
  expect(await ask("a")).toEqual([false, '"auth";r=0;t=1']);
  expect(await ask("b")).toEqual([true, '"auth";r=1;t=60']);
  now += 1;
  expect(await ask("a")).toEqual([true, '"auth";r=1;t=60']);
  const { headers } = await limits.reported(async () => new Response());
  expect(headers.get("ratelimit")).toBeNull();
});

test("a successful check of a password does not count, because many people may share an address", async () => {
  const limits = new RateLimits(() => 1000);
  const rule = RULES["/sign-in/email"] as { window: number; max: number };
  const check = async (status: number) => {
    const { headers } = await limits.reported(async () => {
      const { allowed } = await limits.consume("a", rule);
      return new Response(null, { status: allowed ? status : 429 });
    });
    return headers.get("ratelimit");
  };
  for (let count = 0; count < 2 * rule.max; count++) expect(await check(200)).toBe('"auth";r=10;t=60');
  for (let left = rule.max - 1; left >= 0; left--) expect(await check(401)).toBe(`"auth";r=${left};t=60`);
  expect(await check(200)).toBe('"auth";r=0;t=60');
  expect(await check(200)).toBe('"auth";r=0;t=60');
});
