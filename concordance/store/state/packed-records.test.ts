import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../testing/temporary-folder.ts";
import type { Change } from "../change.ts";
import { RecordCursor } from "../packed-records.ts";
import { RecordStore } from "../record-store.ts";
import { addChecksum, Verifier } from "./checksums.ts";
import { CHECKSUM, type Field, pushRecord, type Row, rowOf } from "./record-row.ts";
import { writeCopy } from "./state-copy.ts";
import { openReadOnly } from "./state-reader.ts";

const text = fc.oneof(fc.string({ unit: "binary" }), fc.constantFrom("", "\0", "a\nb", "null", "é", "😀"));
const integer = fc.nat({ max: Number.MAX_SAFE_INTEGER });
const changes: fc.Arbitrary<Change[]> = fc
  .array(
    fc.record({
      op: fc.constantFrom("set" as const, "delete" as const, "expire" as const),
      namespace: text,
      key: text,
      value: text,
      version: integer,
      updatedBy: text,
      updatedAt: integer,
      expiresAt: fc.option(integer),
    }),
    { minLength: 1, maxLength: 20 },
  )
  .map((all) => all.map((fields, revision) => ({ ...fields, value: fields.op === "set" ? fields.value : null, revision, position: 1 })));

function rowsOf(changes: readonly Change[]): Row[] {
  return changes.map((change) => {
    const flat: Field[] = [];
    pushRecord(flat, change);
    return rowOf(flat, 0);
  });
}

test("records are the same after they were read from a file and added to a store", async () => {
  const path = join(await temporaryFolder(), "copy.db");
  const at = { index: 1, term: 1, membership: [] };
  await fc.assert(
    fc.property(changes, (written) => {
      const rows = rowsOf(written);
      const sum = rows.reduce((sum, row) => addChecksum(sum, row[CHECKSUM]), 0);
      const head = { at, machine: { revision: written.length, clock: 0, compactedTo: 0 }, count: rows.length, sum };
      writeCopy(path, head, rows);
      const { reader, close } = openReadOnly(path);
      try {
        const [store, verifier] = [new RecordStore(), new Verifier(path)];
        const read: Change[] = [];
        for (let page = reader.page(); page !== null; page = reader.page()) {
          for (const record = new RecordCursor(page); record.next();) {
            verifier.verifyCursor(record);
            const id = store.addPacked(record);
            expect(store.valueLengthOf(id)).toBe(record.value?.length ?? 0);
            expect(store.read(id)).toEqual(record.read());
            read.push(store.read(id));
          }
        }
        verifier.finish(head);
        expect(read).toEqual(written);
      } finally {
        close();
      }
    }),
    { numRuns: 50 },
  );
});

test("long values do not make the pages of short ones small, and no page is large", async () => {
  const path = join(await temporaryFolder(), "copy.db");
  const set = { op: "set", namespace: "n", version: 1, position: 0, updatedBy: "a", updatedAt: 0, expiresAt: null } as const;
  const rows = rowsOf(
    Array.from({ length: 10_000 }, (_, revision) => {
      const length = revision === 5000 ? 2 ** 20 : revision < 9990 ? 10 : 300_000;
      return { ...set, key: `k${revision}`, value: "x".repeat(length), revision };
    }),
  );
  const sum = rows.reduce((sum, row) => addChecksum(sum, row[CHECKSUM]), 0);
  const at = { index: 1, term: 1, membership: [] };
  writeCopy(path, { at, machine: { revision: 10_000, clock: 0, compactedTo: 0 }, count: rows.length, sum }, rows);
  const { reader, close } = openReadOnly(path);
  const sizes: number[] = [];
  const revisions: number[] = [];
  for (let page = reader.page(); page !== null; page = reader.page()) {
    sizes.push(page.texts.length);
    for (const record = new RecordCursor(page); record.next();) revisions.push(record.revision);
  }
  close();
  expect(revisions).toEqual(rows.map((_, revision) => revision));
  expect(sizes.length).toBeLessThan(50);
  expect(Math.max(...sizes)).toBeLessThan(2 ** 20 + 100_000);
});
