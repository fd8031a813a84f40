import { expect, test } from "vitest";
import { requestedRange } from "./byte-range.ts";

test.each([
  ["bytes=0-0", { first: 0, last: 0 }],
  ["bytes=2-", { first: 2, last: 9 }],
  ["bytes=2-99", { first: 2, last: 9 }],
  ["bytes=9-9", { first: 9, last: 9 }],
  ["bytes=-3", { first: 7, last: 9 }],
  ["bytes=-99", { first: 0, last: 9 }],
  ["Bytes = 1 - 2", { first: 1, last: 2 }],
  ["bytes=10-", "none"],
  ["bytes=-0", "none"],
  ["bytes=10-12,20-", "none"],
  ["bytes=1-2,20-", { first: 1, last: 2 }],
  ["bytes=0-1,4-5", "whole"],
  ["bytes=5-2", "whole"],
  ["bytes=", "whole"],
  ["bytes=-", "whole"],
  ["bytes=a-b", "whole"],
  ["lines=1-2", "whole"],
  [undefined, "whole"],
])("of ten bytes, %j returns %j", (header, expected) => {
  expect(requestedRange(header, 10)).toEqual(expected);
});

test("an empty file has no ranges", () => {
  expect(requestedRange("bytes=0-", 0)).toBe("none");
  expect(requestedRange("bytes=-1", 0)).toBe("none");
});
