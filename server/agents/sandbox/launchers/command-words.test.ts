import { expect, test } from "vitest";
import { commandProblem, expandCommand } from "./command-words.ts";

const VALUES = { runner: "/r", node: "/n", workspace: "/w {id}", home: "/h", id: "1", network: "none", memory: "2", processes: "3" };

test.each([
  ["run -v={source}:{target} {runner}", null],
  ["run {workspace} {home} {runner} {}", null],
  ["run {workspace} {home}", expect.stringContaining("must contain {runner}")],
  ["run {workspace} {runner}", expect.stringContaining("must mount")],
  ["run {source} {runner} {Home}", expect.stringContaining("unknown placeholder {Home}")],
])("the problem of %s", (line, expected) => {
  expect(commandProblem(line.split(" "))).toEqual(expected);
});

test("placeholders are replaced once, and a word about mounts is repeated", () => {
  const mounts = [
    { source: "/a", target: "/b", isWritable: true },
    { source: "/$&", target: "/d", isWritable: false },
  ];
  const variable = ["$", "{home}"].join("");
  const words = ["{workspace}", "-v={source}:{target}:{mode}", variable];
  expect(expandCommand(words, VALUES, mounts)).toEqual(["/w {id}", "-v=/a:/b:rw", "-v=/$&:/d:ro", variable]);
  expect(() => expandCommand(words, VALUES, [{ source: "/a:/etc", target: "/b", isWritable: true }])).toThrow("colon");
});
