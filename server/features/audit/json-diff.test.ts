import { expect, test } from "vitest";
import { jsonDiff } from "./json-diff.ts";

test.each([
  [{ a: 1 }, { a: 1 }, []],
  [null, { a: 1 }, [{ op: "replace", path: "", value: { a: 1 } }]],
  [{ a: 1 }, null, [{ op: "replace", path: "", value: null }]],
  [
    { a: 1, gone: 2 },
    { a: 3, "new/~": null },
    [
      { op: "remove", path: "/gone" },
      { op: "replace", path: "/a", value: 3 },
      { op: "add", path: "/new~1~0", value: null },
    ],
  ],
  [{ a: { b: [1], c: 1 } }, { a: { b: [1, 2], c: 1 } }, [{ op: "replace", path: "/a/b", value: [1, 2] }]],
])("from %j to %j: %j", (before, after, patch) => {
  expect(jsonDiff(before, after)).toEqual(patch);
});
