import { expect, test } from "vitest";
import { TriggerRate } from "./trigger-rate.ts";

test.each([
  [240, false],
  [1000, true],
])("%i cursors a second are a flood: %s", (perSecond, isFlood) => {
  const rate = new TriggerRate();
  rate.learn("board", "cursor", true);
  const kinds = new Set<string>();
  for (let now = 0; now < 120_000; now += 1000 / perSecond) kinds.add(rate.admit({ roomId: "board", event: "cursor" }, now).kind);
  expect([kinds.has("limited"), kinds.has("flooding")]).toEqual([true, isFlood]);
  expect(rate.admit({ roomId: "board", event: "message" }, 120_000).kind).toBe("admitted");
});
