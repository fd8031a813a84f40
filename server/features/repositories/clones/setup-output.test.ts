import { expect, test } from "vitest";
import { SetupOutput } from "./setup-output.ts";

test("the overwritten states of a progress bar are not sent, and do not count towards the limit", () => {
  const output = new SetupOutput(20_000);
  for (let step = 1; step <= 5000; step++) output.add(`\r${step} of 5000`);
  expect(output.take(true)).toEqual(["5000 of 5000"]);
  expect(output.isTruncated).toBe(false);
});
