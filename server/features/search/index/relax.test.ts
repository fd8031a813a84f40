import { expect, test } from "vitest";
import { seededRandom } from "../../../test/fixtures/seeded-random.ts";
import { RELAXED, RELAXED_TEXTS } from "../testing/found-texts.ts";
import { indexTexts, REQUEST } from "../testing/indexed-texts.ts";

const relax = true;

test("a query without matches is relaxed as little as possible, and only on request", async () => {
  const { page } = await indexTexts(RELAXED_TEXTS);
  for (const [query, relaxed] of RELAXED) {
    const found = await page(query, { relax });
    expect.soft([found?.relaxedQuery, found?.total], query).toEqual([relaxed, relaxed === undefined ? 0 : 1]);
    expect.soft((await page(query))?.total, query).toBe(0);
  }
});

test("a match by accident stays, and does not hide the text that was meant", async () => {
  const { page } = await indexTexts(["cart.ts:12: merge failed", "failed after 47 s in cart.ts, homegear merge", "Dampfschifffahrt fahre"]);
  for (const query of ["cart.ts:47: merge failed", "mege failed"]) {
    expect((await page(query))?.total).toBe(1);
    expect((await page(query, { relax }))?.items.map(({ subject }) => subject)).toEqual(["files/0", "files/1"]);
  }
  for (const query of ["fahrt", "merging failed", "cart.ts:12"]) expect(await page(query, { relax })).toEqual(await page(query));
});

test("texts that the caller may not read change nothing in the response", async () => {
  const secrets = ["merger with zebra", "rotate the token", "rotate the tokne", "rotate the toke", "rotate the toke"];
  const others = secrets.flatMap((text) => [
    { text, audience: "audit:read" },
    { text, subject: "files/hidden" },
  ]);
  const [alone, mixed] = [await indexTexts(RELAXED_TEXTS), await indexTexts([...RELAXED_TEXTS, ...others])];
  const request = { relax, filter: { ...REQUEST.filter, hidden: ["files/hidden"] } };
  expect((await mixed.page("zerba", { relax }))?.relaxedQuery).toBe("zebra");
  for (const query of ["zerba", "merger zebra 12", "rotate tokne", "rotate tokn", "rotate zebra token", "rotate token zerba"]) {
    expect(await mixed.page(query, request), query).toEqual(await alone.page(query, request));
  }
});

test("among similar texts, another line number or a typo finds the right one first, and exact queries are unchanged", async () => {
  const random = seededRandom(7);
  const letter = () => "aeioubcdlmnprst".charAt(random(15));
  const words = Array.from({ length: 150 }, () => Array.from({ length: 5 + random(4) }, letter).join(""));
  const some = (length: number) => Array.from({ length }, () => words[random(words.length)]).join(" ");
  const lines = Array.from({ length: 200 }, () => `src/${some(1)}.ts:${1 + random(400)}: error: ${some(4)}`);
  const { page } = await indexTexts(lines.map((line) => `${some(30)}\n${line}`));
  for (const [at, line] of lines.slice(0, 30).entries()) {
    expect(await page(line, { relax })).toEqual(await page(line));
    const three = [...line.split(" ").slice(-3).join(" ")];
    const typo = three.toSpliced(random(4), random(2), "x").join("");
    for (const query of [line.replace(/\d+/, "999"), typo]) {
      expect.soft((await page(query, { relax }))?.items[0]?.subject, query).toBe(`files/${at}`);
    }
  }
});
