import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ResumeCursor } from "./resume-cursor.ts";

/** Number of changes of each revision, and numbers of changes after which connections are lost. */
const histories = fc.record({
  batches: fc.array(fc.integer({ min: 0, max: 4 }), { maxLength: 12 }),
  cuts: fc.array(fc.nat({ max: 8 }), { maxLength: 8 }),
  since: fc.nat({ max: 4 }),
});

test("whatever connections are lost, every change after the first `since` comes once and in order", async () => {
  await fc.assert(
    fc.property(histories, ({ batches, cuts, since }) => {
      const log = batches.flatMap((count, index) => Array.from({ length: count }, (_, place) => ({ revision: index + 1, place })));
      const cursor = new ResumeCursor(since);
      const seen: object[] = [];
      for (const cut of [...cuts, log.length]) {
        cursor.restarted();
        const missed = log.filter(({ revision }) => revision > (cursor.since ?? 0));
        for (const change of missed.slice(0, cut)) if (cursor.take(change.revision)) seen.push(change);
        // Only at this point may the gateway report that a revision is complete.
        const unseen = log.find((change) => change.revision > since && !seen.includes(change));
        cursor.reached((unseen?.revision ?? batches.length + 1) - 1);
      }
      expect(seen).toEqual(log.filter(({ revision }) => revision > since));
    }),
    { numRuns: 2000 },
  );
});

test("a quiet scope's cursor continues with what the gateway says, and never back", () => {
  const cursor = new ResumeCursor(3);
  cursor.reached(90);
  cursor.reached(50);
  expect([cursor.since, cursor.take(90), cursor.take(91)]).toEqual([90, false, true]);
});

test("nothing counts before it is known where everything begins", () => {
  const cursor = new ResumeCursor(null);
  expect([cursor.since, cursor.take(7)]).toEqual([null, false]);
  cursor.confirmed(7);
  expect([cursor.since, cursor.take(7), cursor.take(8)]).toEqual([7, false, true]);
  cursor.confirmed(99);
  expect(cursor.since).toBe(7);
});

test("changes that come once more from further back are left out", () => {
  const cursor = new ResumeCursor(0);
  expect([3, 3, 5].map((revision) => cursor.take(revision))).toEqual([true, true, true]);
  cursor.restarted();
  expect([1, 3, 3, 4, 5, 5, 6].map((revision) => cursor.take(revision))).toEqual([false, false, false, false, false, true, true]);
});

test("a revision is complete when a higher one comes, or when it is said to be", () => {
  const cursor = new ResumeCursor(4);
  cursor.take(7);
  cursor.take(7);
  expect(cursor.since).toBe(6);
  cursor.take(9);
  expect(cursor.since).toBe(8);
  cursor.reached(9);
  expect(cursor.since).toBe(9);
});

test("of a revision that was not complete only the rest is new", () => {
  const cursor = new ResumeCursor(0);
  expect([cursor.take(5), cursor.take(5)]).toEqual([true, true]);
  cursor.restarted();
  expect(cursor.since).toBe(4);
  expect([cursor.take(5), cursor.take(5), cursor.take(5), cursor.take(6)]).toEqual([false, false, true, true]);
});

test("one that is lost again while it repeats has not forgotten what came before", () => {
  const cursor = new ResumeCursor(0);
  for (let count = 0; count < 3; count += 1) cursor.take(5);
  cursor.restarted();
  expect(cursor.take(5)).toBe(false);
  cursor.restarted();
  expect([5, 5, 5, 5].map((revision) => cursor.take(revision))).toEqual([false, false, false, true]);
});

test("progress that lags behind changes moves nothing back", () => {
  const cursor = new ResumeCursor(0);
  cursor.take(5);
  cursor.reached(3);
  expect(cursor.since).toBe(4);
  cursor.restarted();
  expect(cursor.take(5)).toBe(false);
});

/** A model of the server: it sends the changes after a revision, and sometimes reports its progress. */
function connectionEvents(
  log: readonly number[],
  since: number,
  upTo: number,
  progress: readonly boolean[],
): (number | { progress: number })[] {
  const events: (number | { progress: number })[] = [];
  const sent = log.filter((revision) => revision > since);
  sent.forEach((revision, index) => {
    events.push(revision);
    if (progress[index] === true && sent[index + 1] !== revision) events.push({ progress: revision });
  });
  return events.slice(0, upTo);
}

test("however often and wherever it is lost, every change is new exactly once, in order", async () => {
  const batches = fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 1, maxLength: 12 });
  const losses = fc.array(fc.nat({ max: 30 }), { maxLength: 8 });
  await fc.assert(
    fc.property(batches, losses, fc.array(fc.boolean(), { maxLength: 50 }), fc.nat({ max: 5 }), (sizes, cuts, progress, since) => {
      // Revisions have gaps, as changes of other namespaces use some.
      const log = sizes.flatMap((size, index) => Array.from({ length: size }, () => (index + 1) * 2));
      const cursor = new ResumeCursor(since);
      const taken: number[] = [];
      for (const cut of [...cuts, Number.POSITIVE_INFINITY]) {
        const from = cursor.since ?? 0;
        cursor.restarted();
        for (const event of connectionEvents(log, from, cut, progress)) {
          if (typeof event === "object") cursor.reached(event.progress);
          else if (cursor.take(event)) taken.push(event);
        }
      }
      expect(taken).toEqual(log.filter((revision) => revision > since));
    }),
    { numRuns: 2000 },
  );
});
