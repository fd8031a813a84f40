import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import { inTime } from "./config-errors.ts";

test("a pause of the process does not use up the time that the store has", async () => {
  const answer = inTime(
    delay(1).then(async () => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1001);
      await delay(1);
      return "answered";
    }),
    1000,
  );
  expect(await answer).toBe("answered");
  await expect(inTime(new Promise(() => undefined), 1)).rejects.toMatchObject({ code: "CONFIG_UNAVAILABLE" });
});
