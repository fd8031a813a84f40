import { expect, test } from "vitest";
import type { Migration } from "../../../core/storage/schema/schema.ts";
import { firstStatistics } from "./first-statistics.ts";
import { fromSqlite, stepsSince } from "./from-sqlite.ts";
import { inByteOrder, scopedToTenant, TENANT, tenantView } from "./scopes.ts";

/* `query-plans.cluster.test.ts` runs derived migrations on PostgreSQL. */

const migration = (sql: string, version = 40, part = 1): Migration => ({ database: "registry", version, part, sql });

test("the derived text stays the same, because released migrations contain it", () => {
  const sql = `
    CREATE TABLE notes(
      -- It's a comment; with (signs).
      number INTEGER PRIMARY KEY,
      session_id TEXT REFERENCES sessions(id) ON DELETE CASCADE NOT NULL UNIQUE,
      text TEXT DEFAULT 'it''s -- UNIQUE;  (a,b)', score REAL,
      UNIQUE (text,score)
    ) STRICT;
    CREATE INDEX notes_by_score ON notes (score) WHERE score > 0 AND text <> '';
    ALTER TABLE sessions ADD COLUMN notes INTEGER NOT NULL DEFAULT 0`;
  expect(fromSqlite(migration(sql))).toBe(
    [
      'CREATE TABLE registry_notes (number bigint, session_id text COLLATE "C" NOT NULL, ' +
        `text text COLLATE "C" DEFAULT 'it''s -- UNIQUE;  (a,b)', score double precision, ${inByteOrder(TENANT)}, ` +
        `PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, session_id), UNIQUE (tenant_id, text, score));${scopedToTenant("notes", "number")}`,
      "CREATE INDEX notes_by_score ON registry_notes (tenant_id, score, number) WHERE score > 0 AND text <> '';",
      "ALTER TABLE registry_sessions ADD notes bigint NOT NULL DEFAULT 0;",
      tenantView("sessions"),
      firstStatistics("relname IN ('registry_notes')"),
      "ALTER TABLE registry_notes ADD FOREIGN KEY (tenant_id, session_id) REFERENCES registry_sessions (tenant_id, id) ON DELETE CASCADE;",
    ].join("\n"),
  );
});

test.each([
  ["UPDATE sessions SET name = 'a'", `"UPDATE sessions SET name = 'a'" is not understood`],
  ["CREATE TABLE notes (id TEXT)", "CREATE TABLE notes"],
  ["CREATE TABLE notes (data BLOB) STRICT", '"data BLOB"'],
  ["CREATE TABLE notes (tenant_id TEXT) STRICT", '"tenant_id TEXT"'],
  ["CREATE TABLE notes (id TEXT COLLATE NOCASE) STRICT", "NOCASE"],
  ["CREATE TABLE notes (size INTEGER CHECK (size > 0)) STRICT", "CHECK"],
  ["CREATE TABLE notes (number INTEGER PRIMARY KEY AUTOINCREMENT) STRICT", "AUTOINCREMENT"],
  ["CREATE TABLE notes (id TEXT REFERENCES sessions (id) ON DELETE SET NULL) STRICT", "SET NULL"],
  ["CREATE TABLE notes (id TEXT) STRICT; CREATE INDEX notes_by_id ON notes (lower(id))", "lower"],
  ["CREATE TABLE notes (id TEXT) STRICT; CREATE INDEX notes_by_id ON notes (id) WHERE id LIKE 'a%'", "LIKE"],
  ["ALTER TABLE sessions ADD COLUMN note TEXT REFERENCES notes (id)", "REFERENCES"],
  ["CREATE INDEX sessions_by_name ON sessions (name)", "existing table"],
])("%s is rejected", (sql, part) => {
  expect(() => fromSqlite(migration(sql))).toThrow(/^Version 40, part 1 of the registry cannot be derived .* OVERRIDES /);
  expect(() => fromSqlite(migration(sql))).toThrow(part);
});

test("each version of a registry is one step, with its parts in order, and an override replaces a part", () => {
  const [first, second, later] = [migration("ALTER TABLE a ADD b TEXT"), migration("?", 40, 2), migration("?", 41)];
  const declared = [later, second, first, migration("?", 39), { ...migration("?"), database: "platform" as const }];
  const overrides = new Map([later, second].map((one) => [one, `-- ${one.version}`]));
  expect(stepsSince(40, declared, overrides)).toEqual([`${fromSqlite(first)}\n-- 40`, "-- 41"]);
});
