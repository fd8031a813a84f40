import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Timeline } from "./timeline.ts";

test("events run in order of time, and those of the same time in the order in which they were scheduled", async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 0, max: 20 })), (delays) => {
      const timeline = new Timeline();
      const happened: [number, number][] = [];
      for (const [index, delay] of delays.entries()) timeline.after(delay, () => happened.push([timeline.now, index]));
      timeline.runUntil(20);
      const expected = delays.map((delay, index): [number, number] => [delay, index]).sort(([a, i], [b, j]) => a - b || i - j);
      expect(happened).toEqual(expected);
    }),
  );
});

test("later events wait, and events can schedule others", () => {
  const timeline = new Timeline();
  const happened: number[] = [];
  const again = () => {
    happened.push(timeline.now);
    timeline.after(10, again);
  };
  timeline.after(5, again);
  timeline.runUntil(30);
  expect(happened).toEqual([5, 15, 25]);
  expect(timeline.now).toBe(30);
});
