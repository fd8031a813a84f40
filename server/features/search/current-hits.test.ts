import { expect, test, vi } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { openTestStorage, registerSession } from "../../core/storage/testing/test-storage.ts";
import { currentHits, hiddenSubjects } from "./current-hits.ts";
import { SearchService } from "./search-service.ts";
import { TenantIndexer } from "./tenant-indexer.ts";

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

test("an index that is behind is searched without the sessions that are hidden from the caller", async () => {
  const { storage } = await openTestStorage();
  await registerSession(storage, "acme", "secret");
  await storage.transact({ kind: "registry", tenantId: "acme" }, [{ sql: "UPDATE sessions SET visibility = 'private'", params: [] }]);
  vi.spyOn(TenantIndexer.prototype, "catchUp").mockResolvedValue(false);
  const reader = { isRunning: true, call: async (_name: string, { filter }: { filter: { hidden: string[] } }) => filter.hidden };
  const gate = { check: () => undefined, isActive: () => false };
  const search = new SearchService(stub({ storage, gate, embedding: null, indexes: { reader } }));
  const hiddenFrom = async (userId: string) => (await search.suggest(stub({ tenantId: "acme", userId, filter: {} }))).result;
  expect([await hiddenFrom("ben"), await hiddenFrom("ada")]).toEqual([["sessions/secret"], []]);
});
