import { expect, test } from "vitest";
import type { DurableEvent } from "#sdk";
import { advance, EMPTY_VIEW } from "#sdk/view";
import { fileChanges } from "./changed-files.ts";

type Change = [
  turn: number,
  path: string,
  change: "created" | "modified" | "deleted",
  iteration: number,
  hash?: string,
  earlier?: "unknown",
];

function viewOf(...changes: Change[]) {
  let seq = 0;
  const events = changes.map(([turn, path, change, iteration, hash = `${path} ${iteration}`, earlier]) => {
    const turnId = `turn ${turn}`;
    return {
      type: "file_changed",
      sessionId: "s",
      turnId,
      seq: ++seq,
      ts: seq,
      path,
      change,
      iteration,
      size: change === "deleted" ? 0 : 1,
      hash,
      earlier,
    } as DurableEvent;
  });
  return advance(EMPTY_VIEW, events);
}

test("a session's changes go from what was there before it to the latest version", () => {
  const view = viewOf(
    [1, "new", "created", 1],
    [1, "old", "modified", 4],
    [2, "new", "modified", 2],
    [2, "gone", "deleted", 3],
    [2, "short", "created", 1],
    [2, "short", "deleted", 1],
  );
  expect(fileChanges(view, false)).toEqual([
    { path: "new", from: null, to: 2, size: 1 },
    { path: "old", from: 3, to: 4, size: 1 },
    { path: "gone", from: 3, to: null, size: 0 },
  ]);
  expect(fileChanges(view, true)).toEqual([
    { path: "new", from: 1, to: 2, size: 1 },
    { path: "gone", from: 3, to: null, size: 0 },
  ]);
});

test("a new file with the content of a deleted one is the renamed file, once", () => {
  const view = viewOf(
    [1, "old", "deleted", 3, "same"],
    [1, "copy 1", "created", 1, "same"],
    [2, "copy 1", "modified", 2],
    [2, "copy 2", "created", 1, "same"],
  );
  expect(fileChanges(view, false)).toEqual([
    { path: "copy 1", oldPath: "old", from: 3, to: 2, size: 1 },
    { path: "copy 2", from: null, to: 1, size: 1 },
  ]);
});

test("without changes there are none", () => {
  expect(fileChanges(EMPTY_VIEW, false)).toEqual([]);
  expect(fileChanges(EMPTY_VIEW, true)).toEqual([]);
});

test("a file that may have existed is not new", () => {
  const view = viewOf([1, "kept", "created", 1, "a", "unknown"], [1, "gone", "created", 1, "b", "unknown"], [2, "gone", "deleted", 1]);
  expect(fileChanges(view, false).sort((one, other) => one.path.localeCompare(other.path))).toEqual([
    { path: "gone", from: 1, to: null, size: 0, isEarlierUnknown: true },
    { path: "kept", from: null, to: 1, size: 1, isEarlierUnknown: true },
  ]);
});
