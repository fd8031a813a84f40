import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { limitPageBytes } from "./limit-page-bytes.ts";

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
