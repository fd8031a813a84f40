import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { DAY_MS } from "../../../core/util/durations.ts";
import { changeRows, readRows } from "../../../test/fixtures/disk-state.ts";
import { find } from "../index/find.ts";
import { FOUND } from "../testing/found-texts.ts";
import { indexTexts, REQUEST } from "../testing/indexed-texts.ts";
import { readIndex } from "./index-file.ts";
import { SqliteMatcher } from "./matcher.ts";
import { TABLE_SIZE } from "./word-tables.ts";

test("words are found as people type them, in code and in every script", async () => {
  const { snippets } = await indexTexts([...new Set(FOUND.map(([, marked]) => marked.replace(/[[\]]/g, "")))]);
  for (const [query, marked] of FOUND) expect.soft(await snippets(query), query).toContain(marked);
});

test("a text is not found by other words, nor by quoted ones in another order", async () => {
  const { snippets } = await indexTexts(["the fox is red", "全文搜索引擎", "written in C today", "がっこう", "getUser setName"]);
  for (const query of ['"red fox"', '"fo"', "fox wolf", "f", "ox", "搜引", "c++", "かっこ", '"user set"', "=>", '""', "*", " "]) {
    expect.soft(await snippets(query), query).toEqual([]);
  }
});

test("adjacent words and names come first, then whole words, beginnings and inner parts, each the newest first", async () => {
  const { snippets } = await indexTexts([{ title: "log files" }, "log file", "file, log", "file with a log", "filed logs", "profile blog"]);
  expect((await snippets("log file"))?.map((text) => text.replace(/[[\]]/g, ""))).toEqual([
    "log file",
    "log files",
    "file with a log",
    "file, log",
    "filed logs",
    "profile blog",
  ]);
});

test("a snippet shows the place with the most words of the query, in one line", async () => {
  const filler = "lorem ipsum ".repeat(50);
  const { snippets } = await indexTexts([`alpha ${filler}\n\talpha\u001b\nbeta ${filler}`]);
  expect(await snippets("beta alpha")).toEqual([
    expect.stringMatching(/^…(lorem|ipsum) [a-z ]{20,40}\[alpha\] \[beta\] [a-z ]{100,170}…$/),
  ]);
});

test("a hash adds one word to the index, and a name with a number also its parts", async () => {
  const { path } = await indexTexts(["3fa9c1e07b52d4 ed25519"]);
  const terms = ["25519", "3fa9c1e07b52d4", "ed25519"];
  expect(readRows(path, "SELECT term FROM vocabulary ORDER BY term")).toEqual(terms.map((term) => ({ term })));
});

test("a text is searched up to its limit", async () => {
  const start = "x ".repeat(LIMITS.searchTextLength / 2 - 2);
  const { page } = await indexTexts([`${start}last`, `${start} past`]);
  expect([(await page("last"))?.total, (await page("past"))?.total]).toEqual([1, 0]);
});

test("only the newest matches are counted, and a filter by time reaches the others", async () => {
  const texts = Array.from({ length: LIMITS.searchMatches + 1 }, (_, day) => ({
    text: day === 0 ? "all" : "all later",
    time: day * DAY_MS,
  }));
  const { page } = await indexTexts(texts);
  expect(await page("later")).toMatchObject({ total: LIMITS.searchMatches, truncated: false });
  expect(await page("all")).toMatchObject({ total: LIMITS.searchMatches, truncated: true });
  const between = async (from: number, to: number) =>
    (await page("all", { filter: { audiences: ["file:read"], from, to } }))?.items.map((hit) => hit.subject);
  expect(await between(0, DAY_MS)).toEqual(["files/0"]);
  expect(await between(1, DAY_MS + 1)).toEqual(["files/1"]);
  expect(await between(5, 2)).toEqual([]);
});

test("prefixes are left out only if a text fills the results word for word", async () => {
  const many = (text: string) => Array(LIMITS.searchMatches + 1).fill(text);
  const { snippets } = await indexTexts([...many("cannot read file"), ...many("cannot read files")]);
  const findsPlural = async (query: string) => (await snippets(query))?.some((snippet) => snippet.endsWith("]s"));
  expect([await findsPlural("read file"), await findsPlural("cannot file")]).toEqual([false, true]);
});

test("documents are found and removed on both sides of the border between two tables of words", async () => {
  const { path, replace, snippets } = await indexTexts(["heron old"]);
  changeRows(path, "UPDATE sqlite_sequence SET seq = ?", TABLE_SIZE - 2);
  await replace(["heron old", "heron last", "heron first", "heron new"]);
  expect(await snippets("heron")).toEqual(["[heron] new", "[heron] first", "[heron] last", "[heron] old"]);
  await replace(["heron old"]);
  expect(await snippets("heron")).toEqual(["[heron] old"]);
  await replace(["heron old", "heron again"]);
  expect(await snippets("heron")).toEqual(["[heron] again", "[heron] old"]);
  const late = await readIndex(path, (index) => find(new SqliteMatcher(index, REQUEST.filter, -1), { ...REQUEST, text: "heron" }));
  expect(late, "after the deadline").toMatchObject({ total: 1, truncated: true });
});

test("suggestions complete the last word by those that go with the other words", async () => {
  const { suggest } = await indexTexts([
    "prod deploy",
    "prod deployment",
    "prod deployment",
    "test depends",
    "使用数据库",
    { text: "deposit", audience: "x" },
  ]);
  expect(await suggest("dep")).toEqual(["deployment", "deploy", "depends"]);
  expect(await suggest("Prod dep")).toEqual(["Prod deployment", "Prod deploy"]);
  expect((await suggest("数据"))?.[0]).toMatch(/^数据/);
  expect([await suggest("d"), await suggest("dep "), await suggest("?")]).toEqual([[], [], []]);
});

test("any text is found by itself, and leaves nothing behind when it is removed", async () => {
  const { path, replace, page, suggest } = await indexTexts([]);
  const piece = fc.oneof(
    fc.string({ unit: "binary", maxLength: 4 }),
    fc.string(),
    fc.constantFrom("\ud800", "\0", '"', "漢", "ก", "aB", "½", "ﷺ"),
  );
  const samples = await fc.sample(fc.array(piece, { maxLength: 8 }), { seed: 21, numRuns: 60 });
  const texts = samples.map((pieces) => `secretword ${pieces.join("")}`);
  await replace(texts);
  for (const [position, text] of texts.entries()) {
    const items = (await page(text, { limit: texts.length }))?.items ?? [];
    const snippet = items.find(({ subject }) => subject === `files/${position}`)?.snippet;
    expect(snippet?.[0], JSON.stringify(text)).toMatchObject({ marked: true });
    expect(snippet?.every((each) => each.text.isWellFormed())).toBe(true);
    await suggest(text);
  }
  expect(readFileSync(path, "latin1")).toContain("secretword");
  await replace([]);
  expect(readFileSync(path, "latin1")).not.toContain("secretword");
  expect(readRows(path, "SELECT * FROM vocabulary")).toEqual([]);
  for (const table of ["words0", "grams"]) {
    changeRows(path, `CREATE VIRTUAL TABLE ${table}_left USING fts5vocab(${table}, row)`);
    expect(readRows(path, `SELECT * FROM ${table}_left`)).toEqual([]);
  }
});

test("other forms of a word follow all exact matches, and do not match quotes, paths and names in code", async () => {
  const { snippets, page } = await indexTexts([...Array<string>(300).fill("queries"), "lib query ts date"]);
  expect(await page("queries", { offset: 300 })).toMatchObject({ total: 301, items: [{ subject: "files/300" }] });
  for (const query of ['lib "queries"', "lib/queries", "queries.ts", "lib_queries", "data"])
    expect.soft(await snippets(query), query).toEqual([]);
});
