import { expect, test } from "vitest";
import { Backoff } from "./backoff.ts";

test("delays double up to the maximum, are shortened by at most a half, and start again after a reset", () => {
  const backoff = new Backoff({ firstMs: 100, maxMs: 500 });
  for (let round = 0; round < 20; round++, backoff.reset()) {
    for (const ms of [100, 200, 400, 500, 500]) expect(backoff.next()).toSatisfy((delay: number) => delay >= 0.5 * ms && delay <= ms);
  }
});

test("a signal ends the wait", async () => {
  const controller = new AbortController();
  const waiting = new Backoff({ firstMs: 3_600_000, maxMs: 3_600_000 }).wait({ signal: controller.signal });
  controller.abort();
  await expect(waiting).rejects.toMatchObject({ name: "AbortError" });
});
