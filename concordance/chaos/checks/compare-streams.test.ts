import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Change } from "../../../generated/concordance/types.ts";
import { compareStreams } from "./compare-streams.ts";
import { changeOf } from "./testing/changes.ts";

/** Includes a batch of two changes. */
const LOG: readonly Change[] = [changeOf(1, "a"), changeOf(2, "b"), changeOf(3, "a"), changeOf(3, "b"), changeOf(4, "c"), changeOf(6, "a")];

test("accepts equal changes in equal order", () => {
  expect(compareStreams(LOG, [...LOG])).toBeNull();
  expect(compareStreams([], [])).toBeNull();
});

test.each(LOG.slice(0, -1).map((_, at) => at))("detects a gap at %i", (at) => {
  expect(compareStreams(LOG, LOG.toSpliced(at, 1))).toMatch(/^Changes are missing/);
});

test("detects a missing end", () => {
  expect(compareStreams(LOG, LOG.slice(0, 4))).toMatch(/ends before revision 4 .* 2 changes are missing/);
  expect(compareStreams(LOG, [])).toMatch(/6 changes/);
});

test.each(LOG.map((_, at) => at))("detects a duplicate of %i, both immediate and later", (at) => {
  const change = LOG[at] as Change;
  expect(compareStreams(LOG, LOG.toSpliced(at, 0, change))).toMatch(/for the second time/);
  expect(compareStreams(LOG, [...LOG, change])).toMatch(/for the second time/);
});

test.each(LOG.slice(0, -1).map((_, at) => at))("detects a swap at %i, also within a batch", (at) => {
  const [one, two] = LOG.slice(at, at + 2) as [Change, Change];
  expect(compareStreams(LOG, LOG.toSpliced(at, 2, two, one))).toMatch(/arrived too early/);
});

test.each([
  ["value", { value: "other" }],
  ["version", { version: 7 }],
  ["kind", { op: "delete" as const }],
  ["author", { updatedBy: "someone" }],
  ["time", { updatedAt: 5 }],
])("detects a different %s", (_what, more) => {
  expect(compareStreams(LOG, LOG.with(2, { ...(LOG[2] as Change), ...more }))).toMatch(/instead of/);
});

test("rejects every stream that differs from the log", async () => {
  const pieces = fc.array(fc.constantFrom(...LOG), { maxLength: 8 });
  await fc.assert(
    fc.property(pieces, (stream) => {
      expect(compareStreams(LOG, stream) === null).toBe(JSON.stringify(stream) === JSON.stringify(LOG));
    }),
  );
});
