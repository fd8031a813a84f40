import { expect, test } from "vitest";
import { includesEtag, withoutStates } from "./etag.ts";

test.each([
  ['"3"', true],
  ['W/"3"', true],
  ['"1", W/"2","3"', true],
  ["*", true],
  [" * ", true],
  // With the suffixes that Apache and Caddy add when they compress.
  ['"3-gzip"', true],
  ['W/"3-br"', true],
  ['"3-zstd"', true],
  ['"3-deflate"', true],
  ['"4"', false],
  ['"33", "13"', false],
  ['"3-x"', false],
  ["3", false],
  ['"*"', false],
  ["", false],
])("%s includes the ETag of version 3: %s", (listed, isListed) => {
  expect(includesEtag(listed, '"3"')).toBe(isListed);
});

test("an ETag may contain commas, and end like a content coding", () => {
  expect(includesEtag('"a,b"', '"a,b"')).toBe(true);
  expect(includesEtag('"a", "b"', '"a,b"')).toBe(false);
  expect(includesEtag('"x-br"', '"x-br"')).toBe(true);
});

test("the state is removed from each ETag of a list", () => {
  expect(withoutStates('"3.a.b", W/"4.c", "5"')).toBe('"3", W/"4", "5"');
});
