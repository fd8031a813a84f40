import { randomUUID } from "node:crypto";
import { expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { Postgres } from "../../../scripts/cluster/postgres.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import type { EmbeddedText, FindRequest, IndexCalls } from "../../features/search/index/calls.ts";
import { type Document, type DocumentFilter, readerAudience, sessionAudience } from "../../features/search/index/document.ts";
import { find } from "../../features/search/index/find.ts";
import { SourceDocuments } from "../../features/search/index/source-documents.ts";
import { suggest } from "../../features/search/index/suggest.ts";
import { changeIndex } from "../../features/search/sqlite/index-file.ts";
import { storeVectors as storeInFile } from "../../features/search/sqlite/vectors.ts";
import { FOUND, RELAXED, RELAXED_TEXTS } from "../../features/search/testing/found-texts.ts";
import { fileOf, indexTexts, REQUEST } from "../../features/search/testing/indexed-texts.ts";
import { seededRandom } from "../../test/fixtures/seeded-random.ts";
import { Database } from "../database/database.ts";
import { startTestCluster } from "../testing/test-cluster.ts";
import { type LastIds, PostgresWriter } from "./document-writer.ts";
import { indexSql, inTenant, purgeIndex } from "./index-tables.ts";
import { withMatcher } from "./matcher.ts";
import { storeVectors } from "./vectors.ts";

type Texts = readonly (string | Partial<Document>)[];

/** Folder with the programs of a PostgreSQL that has pgvector. */
const WITH_PGVECTOR = process.env["POSTGRES_WITH_PGVECTOR"];
const SESSION = randomUUID();

/** Indexes texts with both engines. In PostgreSQL, another tenant has the same IDs, which cross the border of a block. */
async function indexTwice(url: string, texts: Texts) {
  const database = new Database({ url, name: "test", connections: 1 });
  onTestFinished(() => database.close());
  const write = (tenantId: string, next: Texts) =>
    inTenant(database, tenantId, async (query) => {
      await query("INSERT INTO search_progress (format, last_document, last_word) VALUES (0, 8000, 4000) ON CONFLICT DO NOTHING");
      const writer = new PostgresWriter(query, (await query<LastIds>("TABLE tenant_search_progress"))[0] as LastIds);
      await new SourceDocuments(indexSql(query, tenantId), writer).replace("files", next.map(fileOf));
      await writer.finish();
    });
  await write("other", ["the red fox of a neighbour", "deployment"]);
  await write("acme", texts);
  const file = await indexTexts(texts);
  return {
    database,
    file,
    replace: (next: Texts) => Promise.all([file.replace(next), write("acme", next)]),
    /** Expects equal results and suggestions. Returns the number of results. */
    async compare(text: string, fields: Partial<FindRequest> = {}): Promise<number | undefined> {
      const request = { ...REQUEST, text, limit: 12, ...fields };
      const found = await withMatcher(
        database,
        request,
        async (matcher) => [await find(matcher, request), await suggest(matcher, request)] as const,
      );
      expect
        .soft(found, JSON.stringify([text, request.filter]))
        .toEqual([await file.page(text, request), await file.suggest(text, request)]);
      return found?.[0].total;
    },
  };
}

test("PostgreSQL finds and suggests what SQLite does, also for a superuser, and removed texts leave nothing behind", async () => {
  const random = seededRandom(37);
  const word = () => Array.from({ length: 1 + random(4) }, () => ["ka", "lo", "Mi", "ne", "su", "字"][random(6)]).join("");
  const sentence = (length: number) => Array.from({ length }, word).join(" ");
  const texts: Texts = [
    ...FOUND.map(([, marked]) => marked.replace(/[[\]]/g, "")),
    { title: "nul\0name \ufdd0\ufdd10", text: "before\0after \ud800 it's 100% \\u0000 NULL {a,b} constructor", userId: "a\0b" },
    `${"x ".repeat(LIMITS.searchTextLength / 2 - 4)}far last beyond`,
    "long".repeat(2000),
    { type: "file_change", subject: `sessions/${randomUUID()}`, text: "src/app/main.ts" },
    { type: "tool_call", subject: `sessions/${randomUUID()}`, text: "cat src/app/main.ts\n".repeat(20) },
    { type: "message", subject: `sessions/${SESSION}`, audience: sessionAudience(["pia", "ben"]), text: "private fox" },
    ...Array.from({ length: 1100 }, (_, at) => ({
      title: at % 9 === 0 ? sentence(2) : "",
      text: `all ${sentence(5)}`,
      userId: `u${at % 7}`,
    })),
  ];
  const cluster = await startTestCluster();
  const { database, compare, replace } = await indexTwice(cluster.adminUrl, texts);
  const odd = ["nul\0name", '"before after"', "it's 100%", "null", "struct", '"x far last"', "long".repeat(20), "all"];
  for (const query of [...FOUND.map(([query]) => query), ...odd]) expect.soft(await compare(query), query).toBeGreaterThan(0);
  for (const query of ["beyond", '"last far"', '"fox red"', "neighbour", "private", "*"]) expect.soft(await compare(query), query).toBe(0);
  const filtered = (text: string, filter: Partial<DocumentFilter>) => compare(text, { filter: { ...REQUEST.filter, ...filter } });
  const audiences = ["file:read", readerAudience("ben")];
  expect(await filtered("fox", { audiences, sessionId: SESSION })).toBe(1);
  expect(await filtered("private", { audiences, hidden: [`sessions/${SESSION}`] })).toBe(0);
  expect(await filtered("after", { userId: "a\0b" })).toBe(1);
  expect(await filtered("all", { from: 100, to: 300 })).toBe(200);
  expect(await filtered("all", { from: 300, to: 100 })).toBe(0);
  await replace(texts.map((text, at) => (at % 20 === 0 ? sentence(4) : text)));
  for (let round = 0; round < 4; round++) {
    for (const query of [word().slice(1), sentence(2), `"all ${word()}"`]) await filtered(query, round % 2 === 0 ? {} : { userId: "u3" });
  }

  await replace([]);
  const tenants = () =>
    cluster.query(["documents", "postings", "vocabulary"].map((name) => `SELECT tenant_id FROM search_${name}`).join(" UNION "));
  expect(await tenants()).toEqual([{ tenant_id: "other" }]);
  await purgeIndex(database, "acme");
  expect(await tenants()).toEqual([{ tenant_id: "other" }]);
});

test("PostgreSQL relaxes a query and finds the ID of an agent as SQLite does", async () => {
  const session = { type: "session", subject: `sessions/${SESSION}`, title: "Talk", text: "ses_4Xy" } as const;
  const texts = [...RELAXED_TEXTS, session, { text: "zebra", audience: "audit:read" }];
  const { compare } = await indexTwice((await startTestCluster()).databaseUrl, texts);
  for (const [query, relaxed] of RELAXED) expect.soft(await compare(query, { relax: true }), query).toBe(relaxed === undefined ? 0 : 1);
  for (const query of ["zerba", "nieghbour"]) expect(await compare(query, { relax: true })).toBe(0);
  expect(await compare("ses_4Xy")).toBe(1);
});

/** Expects that both engines find the same among more vectors than a search examines. */
async function compareMeanings(url: string): Promise<Database> {
  const random = seededRandom(37);
  const vectors = Array.from({ length: 260 }, () => Array.from({ length: 20 }, () => random(200) - 100));
  const texts = Array.from({ length: 300 }, (_, at) => ({ text: String(at % vectors.length), audience: at % 5 === 0 ? "x" : "file:read" }));
  const { database, file, compare } = await indexTwice(url, texts);
  const embed = async (store: (request: IndexCalls["embed"]["request"]) => Promise<EmbeddedText[]>) => {
    let next: EmbeddedText[] = [];
    do
      next = await store({
        tenantId: "acme",
        model: "m",
        vectors: next.map(({ id, text }) => [id, text === "7" ? null : (vectors[Number(text)] ?? null)]),
      });
    while (next.length > 0);
  };
  await embed((request) => changeIndex(file.path, (index) => storeInFile(index, request)));
  await embed((request) => inTenant(database, "acme", (query) => storeVectors(query, randomUUID(), request)));
  for (const vector of vectors.slice(0, 8))
    expect(await compare("none", { meaning: { minSimilarity: 0.35, model: "m", vector } })).toBeGreaterThan(3);
  for (const length of [21, 100])
    expect(await compare("none", { meaning: { minSimilarity: 0.35, model: "m", vector: Array(length).fill(1) } })).toBe(0);
  expect(await compare("none", { meaning: { minSimilarity: 0.35, model: "other", vector: vectors[1] ?? [] } })).toBe(0);
  return database;
}

test("the same texts are found by their meaning, and a query without a tenant returns no rows", async () => {
  const database = await compareMeanings((await startTestCluster()).databaseUrl);
  for (const name of ["progress", "documents", "postings", "vocabulary", "vectors"])
    expect(await database.query(`TABLE search_${name}`)).toEqual([]);
});

testWith("POSTGRES_WITH_PGVECTOR")("pgvector is used where it is installed, and finds the same", async () => {
  const server = await Postgres.start({ isDurable: false, programs: WITH_PGVECTOR ?? "" });
  onTestFinished(() => server.stop());
  const cluster = await startTestCluster({ serverUrl: server.url() });
  await cluster.query(`CREATE SCHEMA "Add-ons"; CREATE EXTENSION vector SCHEMA "Add-ons"; GRANT USAGE ON SCHEMA "Add-ons" TO PUBLIC;
    ALTER ROLE ALL SET track_functions = 'all'`);
  (await compareMeanings(cluster.databaseUrl)).close();
  await expect.poll(() => cluster.query("SELECT funcname FROM pg_stat_user_functions")).toContainEqual({ funcname: "hamming_distance" });
});

test("the newest texts keep their vectors, however many tool calls follow them", async () => {
  const texts: Texts = ["one", "two", "three", ...Array(5).fill({ type: "tool_call", text: "ls" })];
  const { database, file, replace, compare } = await indexTwice((await startTestCluster()).databaseUrl, texts);
  const stores: ((request: IndexCalls["embed"]["request"]) => Promise<EmbeddedText[]>)[] = [
    (request) => changeIndex(file.path, (index) => storeInFile(index, request, 2)),
    (request) => inTenant(database, "acme", (query) => storeVectors(query, randomUUID(), request, 2)),
  ];
  for (const expected of [["two", "three"], ["four"]]) {
    for (const store of stores) {
      const next = await store({ tenantId: "acme", model: "m", vectors: [] });
      expect(next.map(({ text }) => text)).toEqual(expected);
      await store({ tenantId: "acme", model: "m", vectors: next.map(({ id }) => [id, [1, 1]]) });
    }
    expect(await compare("none", { meaning: { minSimilarity: 0.5, model: "m", vector: [1, 1] } })).toBe(2);
    await replace([...texts, "four"]);
  }
});
