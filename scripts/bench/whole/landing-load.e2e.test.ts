import { expect, test } from "vitest";
import { CHECKOUT } from "../gateway-process.ts";
import { independentTasks, land } from "./landing-load.ts";

test("a landing alone starts few git commands, and one test run", async () => {
  const { commands, runs, held } = await land(CHECKOUT, { tasks: independentTasks(1) });
  expect({ runs, held }).toEqual({ runs: 1, held: 0 });
  // The number varies, because git compares the times of files in seconds, and a file that has just changed prevents caching.
  expect(commands).toBeLessThanOrEqual(56);
});
