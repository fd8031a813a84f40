import { expect, test } from "vitest";
import { CHECKOUT } from "../gateway-process.ts";
import { independentTasks, land } from "./landing-load.ts";

test("a landing alone starts few git commands, and one test run", async () => {
  const { commands, timed, runs, held } = await land(CHECKOUT, { tasks: independentTasks(1) });
  expect({ runs, held }).toEqual({ runs: 1, held: 0 });
  expect(commands - timed).toBeLessThanOrEqual(39);
  // There are about 12 of these, and 277 if no cache ever applies.
  expect(timed).toBeLessThanOrEqual(45);
});
