import { expect, test } from "vitest";
import { RepeatFilter } from "./repeat-filter.ts";

test("a message is due once a minute, whatever others are logged", () => {
  const repeats = new RepeatFilter();
  expect(["a", "b", "a"].map((message) => repeats.isDue(message, 0))).toEqual([true, true, false]);
  expect([59_999, 60_000, 60_001].map((now) => repeats.isDue("a", now))).toEqual([false, true, false]);
});
