import { LRUCache } from "lru-cache";
import { expect, test } from "vitest";
import { cached } from "./cached.ts";

test("calls that overlap get the same cached value", async () => {
  const cache = new LRUCache<string, number>({ max: 1 });
  expect(await Promise.all([cached(cache, "a", () => 1), cached(cache, "a", () => 2)])).toEqual([1, 1]);
  expect(await cached(cache, "a", () => expect.unreachable())).toBe(1);
});
