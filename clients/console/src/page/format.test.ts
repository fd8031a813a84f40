import { expect, test } from "vitest";
import { clockTime } from "./format.ts";

test("a time of another year has its year", () => {
  expect(clockTime(new Date(2023, 4, 6, 9, 30).getTime())).toBe("May 6, 2023, 09:30");
});
