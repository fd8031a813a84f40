import { expect, test } from "vitest";
import type { SearchHit } from "../../../generated/gateway/types.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { memberWithout, stub } from "../../core/request/testing/access-checks.ts";
import { BY_GATEWAY, eventEntry } from "../../core/storage/journal-entry.ts";
import type { SqlValue } from "../../core/storage/requests.ts";
import { openTestStorage, registerSession } from "../../core/storage/testing/test-storage.ts";
import { Uploads } from "../../files/uploads/uploads.ts";
import { currentHits } from "./current-hits.ts";
import { ownerAudience, readerAudience, restrictedAudience } from "./index/document.ts";
import { JournalIndexer } from "./index/journal-indexer.ts";
import { SourceDocuments } from "./index/source-documents.ts";
import { SearchOperations } from "./search-operations.ts";
import { Sources } from "./sources.ts";
import { SqliteWriter } from "./sqlite/document-writer.ts";
import { changeIndex, sqlOf } from "./sqlite/index-file.ts";
import { indexTexts } from "./testing/indexed-texts.ts";

const ACME = { kind: "registry", tenantId: "acme" } as const;

/** A tenant with files of `dan`, and sessions of `ada`: `open`, and the private ones `secret` with `eve` and `other` with `cy`. */
async function tenant() {
  const { storage } = await openTestStorage();
  const run = (...statements: string[]) =>
    storage.transact(
      ACME,
      statements.map((sql) => ({ sql, params: [] })),
    );
  for (const id of ["open", "secret", "other"]) await registerSession(storage, "acme", id);
  const files = ["plain", "hidden", "twice", "shared", "draft", "archive", "deleted", "expired"];
  await run(
    `UPDATE sessions SET visibility = 'private', members = '["eve"]' WHERE id = 'secret'`,
    `UPDATE sessions SET visibility = 'private', members = '["cy"]' WHERE id = 'other'`,
    "INSERT INTO objects VALUES ('', 0)",
    `INSERT INTO files (id, name, size, mime_type, hash, created_by, created_at) VALUES ${files.map((id) => `('${id}', '', 0, '', '', 'dan', 1)`)}`,
    "INSERT INTO file_uses VALUES ('hidden', 'secret'), ('twice', 'secret'), ('twice', 'other'), ('shared', 'secret'), ('shared', 'open')",
    "UPDATE files SET is_private = -1 WHERE id = 'draft'",
    "UPDATE files SET is_private = 1, expires_at = 9000000000000 WHERE id = 'archive'",
    "UPDATE files SET deleted_at = 9000000000000 WHERE id = 'deleted'",
    "UPDATE files SET expires_at = 9000000000 WHERE id = 'expired'",
  );
  return { storage, run, files };
}

test("a file is indexed for its uploader and the readers of its sessions, and a hit is dropped once it is hidden or gone", async () => {
  const { storage, files } = await tenant();
  const sources = new Sources({
    storage,
    uploads: new Uploads({ storage, quotaOf: async () => Number.MAX_SAFE_INTEGER, logger: testLog(), now: Date.now }),
    store: stub({}),
    storeFiles: async () => null,
    logger: testLog(),
  });
  const audiences = await Promise.all(files.map(async (id) => [id, (await sources.load("acme", `files/${id}`))[0]?.audience]));
  const only = (...users: string[]) => restrictedAudience(users.map(ownerAudience));
  expect(Object.fromEntries(audiences)).toEqual({
    plain: "file:read",
    hidden: only("ada", "dan", "eve"),
    twice: only("ada", "cy", "dan", "eve"),
    shared: "file:read",
    draft: ownerAudience("dan"),
    archive: ownerAudience("dan"),
  });

  const hitsOf = (type: SearchHit["type"], ...subjects: string[]): SearchHit[] => subjects.map((subject) => stub({ type, subject }));
  const hits = [
    ...hitsOf("file", "files/archive", "files/hidden", "files/deleted", "files/expired"),
    ...hitsOf("session", "sessions/open", "sessions/secret", "sessions/gone"),
    ...hitsOf("message", "sessions/gone"),
    ...hitsOf("automation", "automations/gone"),
    ...hitsOf("entry", "sessions/secret/key", "members/gone"),
  ];
  const operations = new SearchOperations(stub({ find: async () => ({ result: { items: hits } }) }), stub({ storage }));
  const { body } = await operations.find(stub({ q: "word", limit: 50 }), stub({ membership: memberWithout() }));
  expect(body.items.map(({ subject }) => subject)).toEqual(["sessions/open", "members/gone"]);
  expect(await currentHits(storage, { tenantId: "acme", userId: "dan" }, hits)).toContainEqual(
    expect.objectContaining({ subject: "files/archive" }),
  );
  expect((await currentHits(storage, { tenantId: "acme", userId: "eve" }, hits)).map(({ subject }) => subject)).toEqual([
    "files/hidden",
    "sessions/open",
    "sessions/secret",
    "sessions/secret/key",
    "members/gone",
  ]);
});

test.each(["session.opened", "session.access_changed"])("after %s, older entries and files get the new audience", async (type) => {
  const { storage, run } = await tenant();
  const { path, page } = await indexTexts([]);
  const registry = <Row>(sql: string, ...params: SqlValue[]) => storage.query<Row>(ACME, sql, params);
  /** Adds entries, and returns the files that have to be indexed again. */
  const add = async (entryType: string, ...subjects: string[]) => {
    await storage.transact(
      ACME,
      subjects.map((subject) => eventEntry(BY_GATEWAY, stub({ type: entryType, subject, data: {} }))),
    );
    const changed: string[] = [];
    await changeIndex(path, async (index) => {
      const writer = new SqliteWriter(index);
      const indexer = new JournalIndexer(sqlOf(index), registry, new SourceDocuments(sqlOf(index), writer));
      await indexer.open();
      await indexer.readNext(100);
      writer.finish();
      changed.push(...indexer.changed);
    });
    return changed.filter((source) => source.startsWith("files/")).sort();
  };
  const found = async (audience: string, hidden: string[] = []) =>
    (await page("configuration", { filter: { audiences: [audience], hidden } }))?.items.map(({ subject }) => subject).sort();
  const subjects = ["sessions/secret", "sessions/secret/key"];
  await add("configuration.changed", ...subjects, "sessions/secret2", "members/eve");
  const audiences = [readerAudience("eve"), readerAudience("bob"), "session:read", "audit:read"];
  const foundByEach = async () => {
    const all: unknown[] = [];
    for (const audience of audiences) all.push(await found(audience));
    return all;
  };
  expect(await foundByEach()).toEqual([subjects, [], ["sessions/secret2"], ["members/eve"]]);
  await run(`UPDATE sessions SET members = '["bob"]' WHERE id = 'secret'`);
  expect(await add(type, "sessions/secret")).toEqual(["files/hidden", "files/shared", "files/twice"]);
  expect(await foundByEach()).toEqual([[], subjects, ["sessions/secret2"], ["members/eve"]]);
  expect(await found("audit:read", ["members/eve"])).toEqual([]);
  expect(await add("turn.started", "sessions/other", "sessions/open")).toEqual(["files/shared", "files/twice"]);
});
