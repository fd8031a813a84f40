import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { openTestStorage, registerSession } from "../../core/storage/testing/test-storage.ts";
import { currentHits, hiddenSubjects } from "./current-hits.ts";

test("a file is hidden with a private session, unless a visible session has it, too", async () => {
  const { storage } = await openTestStorage();
  for (const id of ["private", "open"]) await registerSession(storage, "acme", id);
  const statements = [
    "UPDATE sessions SET visibility = 'private' WHERE id = 'private'",
    "INSERT INTO objects VALUES ('', 1)",
    "INSERT INTO file_uses VALUES ('secret', 'private'), ('shared', 'private'), ('shared', 'open')",
    `INSERT INTO files (id, name, size, mime_type, hash, created_by, created_at)
      VALUES ('secret', '', 1, '', '', 'ada', 1), ('shared', '', 1, '', '', 'ada', 1)`,
  ].map((sql) => ({ sql, params: [] }));
  await storage.transact({ kind: "registry", tenantId: "acme" }, statements);
  expect(await hiddenSubjects(storage, { tenantId: "acme", userId: "ben" })).toEqual(["sessions/private", "files/secret"]);
  expect(await hiddenSubjects(storage, { tenantId: "acme", userId: "ada" })).toEqual([]);
});

test("a hit in a private attempt is dropped for a creator who has lost it", async () => {
  const { storage } = await openTestStorage();
  await registerSession(storage, "acme", "attempt");
  const sql = `UPDATE sessions SET visibility = 'private', created_by = 'ben', excludes_creator = 1, members = '["ada"]'`;
  await storage.transact({ kind: "registry", tenantId: "acme" }, [{ sql, params: [] }]);
  const hit = { type: "session", subject: "sessions/attempt" };
  const hitsOf = (userId: string) => currentHits(storage, { tenantId: "acme", userId }, [stub(hit)]);
  expect([await hitsOf("ada"), await hitsOf("ben")]).toEqual([[hit], []]);
});
