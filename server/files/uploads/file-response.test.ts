import { expect, test } from "vitest";
import { requestedRange } from "./file-response.ts";

test.each([
  ["bytes=2-", { first: 2, last: 9 }],
  ["bytes=1-2,20-", { first: 1, last: 2 }],
  ["bytes=10-", "none"],
  ["bytes=0-1,4-5", "whole"],
  ["bytes=0-1,5-2", "whole"],
  ["lines=1-2", "whole"],
  [undefined, "whole"],
])("of ten bytes, %j returns %j", (header, expected) => {
  expect(requestedRange(header, 10)).toEqual(expected);
});

test("an empty file has no ranges", () => {
  expect([requestedRange("bytes=0-", 0), requestedRange("bytes=-1", 0)]).toEqual(["none", "none"]);
});
