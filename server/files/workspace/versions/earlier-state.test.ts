import { expect, test } from "vitest";
import { EarlierState } from "./earlier-state.ts";
import type { PresentFile } from "./present-files.ts";

const STARTED_AT = 1000;
const OLD: PresentFile = { stamp: null, mode: "file", inode: 1, size: 1, createdAt: 1, modifiedAt: 1, changedAt: 1 };
const NEW: PresentFile = { ...OLD, inode: 2, createdAt: STARTED_AT, changedAt: STARTED_AT };

const state = new EarlierState(
  {
    present: new Map([["skipped", OLD]]),
    unlisted: new Map([
      ["beyond/limit", "excluded"],
      ["locked", "unreadable"],
    ]),
    isWhole: false,
  },
  STARTED_AT,
);

test.each([
  ["was listed, but has no version", "skipped", NEW, "unknown"],
  ["lay beyond the limit of files", "beyond/limit/deep/file", NEW, "unknown"],
  ["lay in an unreadable folder", "locked/file", NEW, "unknown"],
  ["was moved, and had no version", "moved", OLD, "unknown"],
  ["is new beside a folder that was not listed", "beyond/limits", NEW, "absent"],
  ["is new on a file system without creation times", "new", { ...NEW, createdAt: null }, "absent"],
])("the earlier state of a file that %s", (_name, path, file, earlier) => {
  expect(state.earlierOf(path, file, new Map())).toBe(earlier);
});
