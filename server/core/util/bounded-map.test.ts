import { expect, test } from "vitest";
import { BoundedMap } from "./bounded-map.ts";

test("a full map evicts the entry that was set or used least recently", () => {
  const map = new BoundedMap<string, number>(3).set("a", 1).set("b", 2).set("c", 3);
  expect([map.use("a"), map.use("missing"), map.get("c")]).toEqual([1, undefined, 3]);
  map.set("b", 4).set("d", 5);
  expect([...map.keys()]).toEqual(["a", "b", "d"]);
});

test("the limit of bytes holds when entries are replaced, deleted or too large", () => {
  const map = new BoundedMap<string, number>(10, { maxBytes: 10, bytesOf: (bytes) => bytes });
  map.set("a", 4).set("b", 4).set("b", 6);
  expect([map.size, map.bytes]).toEqual([2, 10]);
  map.set("c", 1).delete("b");
  expect([[...map.keys()], map.bytes]).toEqual([["c"], 1]);
  expect([map.set("d", 11).size, map.bytes]).toEqual([0, 0]);
});

test("calls that overlap get the same cached value", async () => {
  const map = new BoundedMap<string, number>(1);
  expect(await Promise.all([map.cached("a", () => 1), map.cached("a", () => 2)])).toEqual([1, 1]);
  expect(await map.cached("a", () => expect.unreachable())).toBe(1);
});
