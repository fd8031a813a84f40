import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { DurableEvent } from "../generated/types.ts";
import { advance, keepLatest, prepend } from "./advance.ts";
import { EMPTY_VIEW, type SessionView } from "./session-view.ts";
import { randomLog, rewoundLog } from "./testing/random-log.ts";

const RUNS = { seed: 1, numRuns: 150 };

/** Positions at which a log is cut. */
const cuts = fc.array(fc.nat(100), { maxLength: 8 });

function cutAt(log: readonly DurableEvent[], positions: readonly number[]): DurableEvent[][] {
  const ends = [...new Set(positions.map((position) => position % log.length))].toSorted((a, b) => a - b);
  return [0, ...ends].map((start, index) => log.slice(start, ends[index] ?? log.length));
}

function frozen<T>(value: T): T {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return value;
  for (const part of Object.values(value)) frozen(part);
  return Object.freeze(value);
}

test("any way of cutting a log into batches gives the same view, and changes no earlier one", async () => {
  await fc.assert(
    fc.property(fc.oneof(randomLog, rewoundLog), cuts, (log, positions) => {
      const view = cutAt(log, positions).reduce((before, events) => advance(frozen(before), frozen(events)), EMPTY_VIEW);
      expect(view).toEqual(advance(EMPTY_VIEW, log));
    }),
    RUNS,
  );
});

test("earlier events that are put in front, in any pages, give the view of the whole log", async () => {
  await fc.assert(
    fc.property(fc.oneof(randomLog, rewoundLog), cuts, (log, positions) => {
      const pages = cutAt(log, positions);
      const view = pages.reduceRight<SessionView>(
        (later, events) => prepend(frozen(later), events),
        advance(EMPTY_VIEW, pages.pop() ?? []),
      );
      expect(view).toEqual(advance(EMPTY_VIEW, log));
    }),
    RUNS,
  );
});

test("turns that were dropped come back with their events", async () => {
  await fc.assert(
    fc.property(randomLog, fc.integer({ min: 1, max: 60 }), (log, count) => {
      const view = frozen(advance(EMPTY_VIEW, log));
      const kept = keepLatest(view, count);
      expect(view.turns.slice(-kept.turns.length)).toEqual(kept.turns);
      expect(kept.lastSeq - kept.firstSeq + 1).toBeGreaterThanOrEqual(Math.min(count, log.length));
      expect(prepend(kept, log.slice(0, kept.firstSeq - 1))).toEqual(view);
    }),
    RUNS,
  );
});

test("two views that continue the same one do not disturb each other", async () => {
  await fc.assert(
    fc.property(randomLog, randomLog, fc.nat(100), (log, other, position) => {
      const start = position % log.length;
      const common = advance(EMPTY_VIEW, log.slice(0, start));
      const branch = [...log.slice(0, start), ...other.map((event) => ({ ...event, seq: event.seq + start }))];
      const views = [log, branch].map((events) => {
        let view = common;
        return { events, step: () => (view = advance(view, events.slice(view.lastSeq, view.lastSeq + 3))) };
      });
      for (let step = 0; step < 10; step++) {
        for (const { events, step } of views) {
          const view = step();
          expect(view).toEqual(advance(EMPTY_VIEW, events.slice(0, view.lastSeq)));
        }
      }
    }),
    { seed: 1, numRuns: 15 },
  );
});
