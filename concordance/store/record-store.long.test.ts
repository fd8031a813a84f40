import * as fc from "fast-check";
import { expect, test } from "vitest";
import { useSample } from "../../scripts/test/sample.ts";
import type { Change } from "./change.ts";
import { RecordCursor } from "./packed-records.ts";
import { type RecordId, RecordStore } from "./record-store.ts";

const sample = useSample();
const text = fc.string({ unit: "grapheme", maxLength: 20 });
const integer = fc.nat({ max: Number.MAX_SAFE_INTEGER });
const change: fc.Arbitrary<Change> = fc
  .record({
    op: fc.constantFrom("set" as const, "delete" as const, "expire" as const),
    namespace: fc.constantFrom("a", "a/b", "é"),
    key: text,
    value: fc.oneof(
      text,
      fc.integer({ min: 0, max: 300_000 }).map((length) => "é".repeat(length)),
    ),
    version: integer,
    revision: integer,
    position: fc.nat(),
    updatedBy: text,
    updatedAt: integer,
    expiresAt: fc.option(integer),
  })
  .map((fields) => ({ ...fields, value: fields.op === "set" ? fields.value : null }));

test("records stay the same while others are added and removed", async () => {
  // A number selects a record to remove.
  const steps = fc.array(fc.oneof({ weight: 3, arbitrary: change }, { weight: 2, arbitrary: fc.nat() }), { maxLength: 200, size: "max" });
  await fc.assert(
    fc.property(steps, (all) => {
      const store = new RecordStore();
      const kept = new Map<RecordId, Change>();
      for (const step of all) {
        if (typeof step === "object") {
          const id = store.add(step);
          expect(kept.has(id)).toBe(false);
          kept.set(id, step);
          continue;
        }
        const id = [...kept.keys()][step % Math.max(1, kept.size)];
        if (id === undefined) continue;
        store.remove(id);
        kept.delete(id);
      }
      for (const [id, expected] of kept) {
        expect(store.read(id)).toEqual(expected);
        expect(store.valueLengthOf(id)).toBe(expected.value?.length ?? 0);
      }
    }),
    sample.runs(15, 100),
  );
});

test("the space of removed records is used again", () => {
  const store = new RecordStore();
  const value = "x".repeat(1000);
  const record = (revision: number): Change => {
    return { op: "set", namespace: "n", key: "k", value, version: 1, revision, position: 0, updatedBy: "a", updatedAt: 0, expiresAt: null };
  };
  // Every tenth record stays, so that no chunk becomes empty by itself.
  let previous = store.add(record(0));
  let kept = 0;
  for (let revision = 1; revision <= 50_000; revision += 1) {
    if (revision % 10 === 0) kept += 1;
    else store.remove(previous);
    previous = store.add(record(revision));
  }
  expect(store.bytes).toBeLessThan(kept * 1100 * 1.3 + 4 * 2 ** 20);
  expect(store.read(previous)).toEqual(record(50_000));
});

test("more than 4 GiB of large records stay apart", () => {
  const store = new RecordStore();
  const valueBytes = 2 ** 17;
  // Memory that is not written to is not used, so the values are left out.
  const add = (revision: number) => {
    const texts = Buffer.from(`set\nn\nk${revision}\na\n`);
    const numbers = Float64Array.of(revision, 0, 1, 0, -1, 0, 3, 1, texts.length - 9, 1, valueBytes, valueBytes);
    const record = new RecordCursor({ numbers, texts });
    record.next();
    return store.addPacked(record);
  };
  const ids = Array.from({ length: 2 ** 15 + 2 }, (_, revision) => add(revision));
  // Measuring gives this file its own process. In a shared one, the buffers cause dozens of collections of a large heap.
  expect(Math.min(store.bytes, process.memoryUsage().arrayBuffers)).toBeGreaterThan(2 ** 32);
  expect(ids.map((id) => store.revisionOf(id))).toEqual(ids.map((_, revision) => revision));
});
