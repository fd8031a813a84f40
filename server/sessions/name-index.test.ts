import { expect, test } from "vitest";
import { containsWords, foldText } from "../core/storage/fold-text.ts";
import { nameTerms } from "../core/storage/name-terms.ts";
import type { Storage } from "../core/storage/storage.ts";
import { openTestStorage } from "../core/storage/testing/test-storage.ts";
import { listSessions } from "./session-store.ts";

const REGISTRY = { kind: "registry", tenantId: "acme" } as const;
const INSERT = `INSERT INTO sessions (id, name, agent_type, metadata, created_by, created_at, updated_at, epoch, visibility)
  VALUES (?, ?, 'echo', '{}', 'bob', 1, ?, 'e', ?)`;
const ODD = [
  "Größe der STRAẞE",
  "Café ΟΔΟΣ ﬁx",
  "ログイン画面の不具合を修正してテストを追加する",
  "src/core/storage/database-pool.ts",
  "1%_'\"😀a\0b\ufdd1c",
];
const NAMES = [...ODD, ...ODD, ...Array.from({ length: 340 }, (_, at) => `${at < 150 ? "Old" : "Fix"} test ${at}`)];
const isPrivate = (at: number) => at % 7 === 0;

test("the index finds the same sessions as a scan of all names, and follows their changes", async () => {
  const { storage } = await openTestStorage();
  await storage.transact(
    REGISTRY,
    NAMES.map((name, at) => ({ sql: INSERT, params: [`${at}`, name, at, isPrivate(at) ? "private" : "tenant"] })),
  );
  const statements: string[] = [];
  const query: Storage["query"] = (database, sql, params) => {
    statements.push(sql);
    return storage.query(database, sql, params);
  };
  const find = async (search: string, before = NAMES.length) => {
    const filter = { userId: "ada", includeArchived: false, projectId: undefined, cwd: undefined, limit: 5 };
    return (await listSessions({ query }, "acme", { ...filter, search, after: [before, ""] })).map(({ id }) => Number(id));
  };

  expect(await find("nothing")).toEqual([]);
  expect(statements).toEqual([expect.stringContaining("FROM term_suffixes")]);

  const parts = ODD.flatMap((name) => [...name].flatMap((_, at, all) => [1, 2, 8, 19].map((size) => all.slice(at, at + size).join(""))));
  for (const search of new Set([...parts, "strasse GROSS", "old", "old fix", "test 33"])) {
    const expected = NAMES.flatMap((name, at) => (!isPrivate(at) && containsWords(name, foldText(search).trim()) ? at : []));
    expect(await find(search), search).toEqual(expected.reverse().slice(0, 5));
  }
  expect(await find("old", 13)).toEqual([12, 11, 10]);
  const terms = await storage.query<{ term: string }>(REGISTRY, "SELECT DISTINCT term FROM session_terms", []);
  expect(new Set(terms.map(({ term }) => term))).toEqual(new Set(NAMES.flatMap(nameTerms)));

  await storage.transact(REGISTRY, [{ sql: "UPDATE sessions SET name = 'Tea' WHERE id = '1'", params: [], expectChanges: 1 }]);
  expect([await find("cafe"), await find("tea")]).toEqual([[6], [1]]);
  await storage.transact(REGISTRY, [{ sql: "DELETE FROM sessions", params: [] }]);
  expect(await storage.query(REGISTRY, "SELECT term FROM session_terms UNION SELECT term FROM term_suffixes", [])).toEqual([]);
});
