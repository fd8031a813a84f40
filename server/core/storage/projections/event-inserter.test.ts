import { randomUUID } from "node:crypto";
import Database from "better-sqlite3";
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { SESSION_MIGRATIONS } from "../schema/schema.ts";
import { migrateTemporarily, openInMemory } from "../sqlite/database-files.ts";
import { OpenDatabase } from "../sqlite/open-database.ts";
import { EventInserter } from "./event-inserter.ts";
import { createSession } from "./session-database.ts";

const [sessionId, turnId] = [randomUUID(), randomUUID()];
const piece = (seq: number, fields: object = {}) =>
  JSON.stringify({ type: "text_delta", sessionId, seq, ts: 1_800_000_000_000, turnId, text: "word ", ...fields });

/** Inserts events, and returns all that the database has then. */
function insert(database: OpenDatabase, texts: readonly string[], firstSeq = 1): unknown[] {
  onTestFinished(() => database.close());
  createSession(database, sessionId, "acme", "e");
  const rows = new EventInserter(database);
  for (const [index, json] of texts.entries()) rows.add(firstSeq + index, "text_delta", json);
  rows.finish();
  return database.statement("SELECT json FROM events ORDER BY seq").pluck().all();
}

test("any event is read back byte for byte", async () => {
  const fields = fc.record(
    {
      ts: fc.oneof(fc.maxSafeInteger(), fc.double(), fc.constantFrom(0, 1.5)),
      turnId: fc.oneof(fc.string(), fc.constantFrom(undefined, null, 1, "1", "007", 'a"b')),
      text: fc.oneof(fc.string({ unit: "binary" }), fc.constantFrom(undefined, "\0", "\ud800")),
    },
    { requiredKeys: [] },
  );
  const unusual = [{ type: "other" }, { sessionId: "other" }, { seq: 99 }, ...(await fc.sample(fields, { seed: 40, numRuns: 1000 }))];
  const texts = unusual.map((changed, index) => piece(index + 1, changed));
  expect(insert(openInMemory(""), texts)).toEqual(texts);
});

test("streamed text takes less than a third of the size of its events", () => {
  const database = openInMemory("");
  const empty = database.serialize().length;
  const texts = Array.from({ length: 2000 }, (_, index) => piece(index + 1));
  insert(database, texts);
  expect(database.serialize().length - empty).toBeLessThan(texts.join("").length / 3);
});

test("a database of the first version is read with pending events without being changed, as on a full disk", () => {
  const database = new OpenDatabase("", new Database(":memory:").exec(`${SESSION_MIGRATIONS[0]} PRAGMA user_version = 1`));
  database.statement("INSERT INTO events VALUES (1, 'text_delta', ?)").run(piece(1));
  const before = database.serialize();
  database.runAndRollBack(() => {
    migrateTemporarily(database);
    expect(insert(database, [piece(2)], 2)).toEqual([piece(1), piece(2)]);
  });
  expect(database.serialize().equals(before)).toBe(true);
});
