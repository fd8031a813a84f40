import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import {
  decodeCursor,
  encodeCursor,
  limitPageBytes,
  type Page,
  type PageRequest,
  pageByKey,
  pageByOffset,
  pageNewestFirst,
} from "./paging.ts";

async function pagesOf<Item>(read: (request: PageRequest) => Page<Item> | Promise<Page<Item>>): Promise<Item[][]> {
  const pages: Item[][] = [];
  let cursor: string | undefined;
  do {
    const page: Page<Item> = await read({ limit: 2, cursor });
    pages.push(page.items);
    cursor = page.nextCursor ?? undefined;
  } while (cursor !== undefined && pages.length < 5);
  return pages;
}

test("pages have each item once, and a full last page has no cursor", async () => {
  const join = (pages: unknown[][]) => pages.map((page) => page.join(""));
  expect(join(await pagesOf((request) => pageByKey(request, [..."dbfaec"], String)))).toEqual(["ab", "cd", "ef"]);
  const slice = async (offset: number, limit: number) => [..."abcdef"].slice(offset, offset + limit);
  expect(join(await pagesOf((request) => pageByOffset(request, slice)))).toEqual(["ab", "cd", "ef"]);
  const rows = [6, 5, 4, 3, 2, 1].map((number) => ({ number }));
  const below = async (before: number, limit: number) => rows.filter(({ number }) => number < before).slice(0, limit);
  expect(await pagesOf((request) => pageNewestFirst(request, below))).toEqual([rows.slice(0, 2), rows.slice(2, 4), rows.slice(4)]);
});

test("a cursor must have the parts of its list, and numbers that count", () => {
  const decode = (...position: (string | number)[]) => decodeCursor(encodeCursor(position), ["number", "string"]);
  expect(decode(0, "???>>>")).toEqual([0, "???>>>"]);
  expect(encodeCursor(["???>>>"])).toMatch(/^[\w-]+$/);
  for (const position of [[-1, "a"], [0.5, "a"], [2 ** 53, "a"], ["1", "a"], [1, 1], [1], [1, "a", "b"]]) {
    expect(() => decode(...position), String(position)).toThrow("The cursor is invalid");
  }
});

/** Returns a text with the given size in JSON. */
const text = (bytes: number) => "x".repeat(bytes - 2);

test.each([
  ["one byte less than fits", -1, 2],
  ["exactly what fits", 0, 2],
  ["one byte more than fits", 1, 1],
])("limitPageBytes returns what fits of %s", (_name, excess, expected) => {
  const items = [text(1000), text(LIMITS.listBytes - 1000 + excess)];
  expect(limitPageBytes(items)).toEqual(items.slice(0, expected));
});

test("bytes are counted as JSON in UTF-8", () => {
  const items = ["😀".repeat(LIMITS.listBytes / 8), "\u0001".repeat(LIMITS.listBytes / 12), "x"];
  expect(limitPageBytes(items)).toEqual(items.slice(0, 1));
});

test("an item that exceeds the limit is returned alone, and an empty list stays empty", () => {
  expect(limitPageBytes([text(LIMITS.listBytes + 1), "x"])).toHaveLength(1);
  expect(limitPageBytes(["x", text(LIMITS.listBytes + 1)])).toEqual(["x"]);
  expect(limitPageBytes([])).toEqual([]);
});
