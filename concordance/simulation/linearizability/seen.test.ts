import { expect, test } from "vitest";
import { PlacedOperations, Seen } from "./seen.ts";

test("a state is new once", () => {
  const seen = new Seen();
  expect([seen.add("p", "s", 0n), seen.add("p", "s", 0n)]).toEqual([true, false]);
});

test.each([
  ["the placed operations", "q", "s"],
  ["the state", "p", "t"],
  ["the boundary between them", "", "ps"],
])("states differ by %s", (_by, placed, state) => {
  const seen = new Seen();
  seen.add("p", "s", 0n);
  expect(seen.add(placed, state, 0n)).toBe(true);
});

test.each([
  ["a larger set", 0b111n, false],
  ["a smaller set", 0b001n, true],
  ["another set", 0b100n, true],
])("a state reached with %s of used operations is new: %s", (_what, spent, isNew) => {
  const seen = new Seen();
  seen.add("p", "s", 0b011n);
  expect(seen.add("p", "s", spent)).toBe(isNew);
});

test("a smaller set of used operations replaces larger ones", () => {
  const seen = new Seen();
  for (const spent of [0b011n, 0b110n, 0b010n]) seen.add("p", "s", spent);
  expect(seen.size).toBe(1);
});

test("sets of placed operations have equal keys only if they are equal", () => {
  const keys = new Set<string>();
  const size = 40;
  // All sets that consist of the first operations and one more.
  for (let missing = 0; missing < size; missing++) {
    for (let highest = missing + 1; highest < size; highest++) {
      const placed = new PlacedOperations(size);
      for (let index = 0; index < missing; index++) placed.flip(index);
      placed.flip(highest);
      keys.add(placed.key(missing, highest));
    }
  }
  expect(keys.size).toBe((size * (size - 1)) / 2);
});
