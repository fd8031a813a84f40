import Database from "better-sqlite3";
import { expect, onTestFinished, test } from "vitest";
import { MIGRATIONS } from "../../../features/migrations.ts";
import { LOOKUP_TABLES } from "./lookups-migration.ts";

function registryBeforeLookups(): Database.Database {
  const database = new Database(":memory:");
  onTestFinished(() => void database.close());
  database.exec(MIGRATIONS.registry.slice(0, MIGRATIONS.registry.indexOf(LOOKUP_TABLES.sql)).join("\n"));
  return database;
}

test("the holds are the reservations of the ledger that are not released, from before and after the migration", () => {
  const database = registryBeforeLookups();
  const add = database.prepare("INSERT INTO credit_ledger (kind, turn_id, amount, session_id, created_at) VALUES (?, ?, ?, 's', 0)");
  const holds = () => database.prepare("SELECT turn_id, amount FROM credit_holds ORDER BY turn_id").raw().all();
  add.run("reservation", "ended", -5);
  add.run("release", "ended", 5);
  add.run("reservation", "old", -3);
  database.exec(LOOKUP_TABLES.sql);
  expect(holds()).toEqual([["old", 3]]);

  add.run("reservation", "old", -4);
  add.run("reservation", "new", -2);
  add.run("spending", "new", -1);
  expect(holds().flat()).toEqual(["new", 2, "old", 7]);
  add.run("release", "old", 7);
  expect(holds()).toEqual([["new", 2]]);
});

test("the total of files follows uploads, deletions and restores, and leaves out files that expire or do not count", () => {
  const database = registryBeforeLookups();
  database.exec("INSERT INTO objects (hash, size) VALUES ('h', 0)");
  const add = database.prepare(`INSERT INTO files (id, size, expires_at, is_counted, name, mime_type, hash, created_by, created_at)
    VALUES (?, ?, ?, ?, '', '', 'h', '', 0)`);
  const totalAfter = (sql: string) => database.exec(sql).prepare("SELECT files, bytes FROM file_totals").raw().get();
  add.run("old", 1, null, 1);
  add.run("expiring", 10, 5, 1);
  expect(totalAfter(LOOKUP_TABLES.sql)).toEqual([1, 1]);

  add.run("new", 100, null, 1);
  add.run("archive", 1000, null, 0);
  expect(totalAfter("UPDATE files SET deleted_at = 1 WHERE id = 'old'")).toEqual([1, 100]);
  expect(totalAfter("UPDATE files SET deleted_at = NULL, expires_at = NULL")).toEqual([3, 111]);
  expect(totalAfter("DELETE FROM files WHERE id IN ('new', 'archive')")).toEqual([2, 11]);
});
