import { expect, test } from "vitest";
import { readTime } from "./time-option.ts";

test.each([
  ["2030-01-31", "2030-01-31T00:00:00.000Z"],
  ["2030-01-31 12:00", "2030-01-31T12:00:00.000Z"],
  ["2030-01-31T12:00+0100", "2030-01-31T11:00:00.000Z"],
  ["2030-01-31t12:00:01.123456z", "2030-01-31T12:00:01.123Z"],
  ["90m", "1970-01-01T00:30:00.000Z"],
])("%s is %s", (text, time) => {
  expect(readTime("from", text, 7_200_000)).toBe(time);
});

test.each(["2030-02-30", "2030-01-31T24:00", "yesterday"])("%s is rejected", (text) => {
  expect(() => readTime("from", text, 0)).toThrow("--from must be an existing time");
});
