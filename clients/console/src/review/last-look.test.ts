import { expect, test } from "vitest";
import { type Looks, lookBefore, withLook } from "./last-look.ts";

test.each([
  ["the first look", ["1 a", "1 a"], "1", undefined],
  ["a turn that was not looked at", ["1 a"], "2", "a"],
  ["a reload, and an update from the base", ["1 a", "2 b", "2 b", "2 c"], "2", "a"],
  ["the next turn", ["1 a", "2 b", "2 c", "3 d"], "3", "c"],
  ["a rewind", ["1 a", "2 b", "1 a"], "1", "b"],
  ["an edit without a turn", ["1 a", "1 b"], "1", "a"],
])("the last look after %s", (_, seen, turnId, expected) => {
  const looks = seen.reduce<Looks>(
    (before, look) => withLook(before, { turnId: look.charAt(0), tree: look.charAt(2), checkpoint: "" }),
    {},
  );
  expect(lookBefore(looks, turnId)?.tree).toBe(expected);
});
