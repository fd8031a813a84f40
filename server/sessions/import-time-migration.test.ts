import Database from "better-sqlite3";
import { expect, onTestFinished, test } from "vitest";
import { IMPORT_TIME_COLUMN } from "./import-time-migration.ts";

test("the sessions of earlier imports get the time of their latest import, and forks get none", () => {
  const database = new Database(":memory:");
  onTestFinished(() => void database.close());
  database.exec(`CREATE TABLE sessions (id, copied_seq, last_seq); CREATE TABLE journal (subject, type, time);
    INSERT INTO sessions VALUES ('twice', 2, 5), ('empty', 0, 0), ('fork', 2, 2);
    INSERT INTO journal VALUES ('sessions/twice', 'session.imported', 1), ('sessions/twice', 'session.imported', 2),
      ('sessions/empty', 'session.imported', 3), ('sessions/fork', 'session.created', 4)`);
  database.exec(IMPORT_TIME_COLUMN.sql);
  expect(database.prepare("SELECT imported_at FROM sessions").pluck().all()).toEqual([2, 3, null]);
});
