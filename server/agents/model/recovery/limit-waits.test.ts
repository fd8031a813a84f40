import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { ModelError } from "../requests/model-client.ts";
import { LimitWaits } from "./limit-waits.ts";

function overloaded(delayMs: number | null): ModelError {
  const failure = { code: "AGENT_UNAVAILABLE", message: "Overloaded. Reason: busy", summary: "Overloaded." } as const;
  return new ModelError({ ...failure, isTooLong: false, isRejected: false, limit: { reason: "overloaded", delayMs } });
}

test("a wait of the whole limit begins and can be stopped, and a longer one fails at once", async () => {
  const stopped = new AbortController();
  const run = (delayMs: number) =>
    new LimitWaits({ emit: () => stopped.abort() }, stopped.signal).run(() => Promise.reject(overloaded(delayMs)));
  await expect(run(LIMITS.modelRetryTime + 1)).rejects.toThrow("Try again in 11 min. Reason: busy");
  expect(stopped.signal.aborted).toBe(false);
  await expect(run(LIMITS.modelRetryTime)).rejects.toMatchObject({ name: "AbortError" });
});

test("the last attempt is made at the limit", async () => {
  const times = [0, LIMITS.modelRetryTime - 1, LIMITS.modelRetryTime];
  let attempts = 0;
  const waits = new LimitWaits({ emit: () => undefined }, new AbortController().signal, () => times[attempts++] ?? Number.NaN);
  await expect(waits.run(() => Promise.reject(overloaded(null)))).rejects.toThrow("has retried for 10 minutes");
  expect(attempts).toBe(3);
});
