import { expect, test } from "vitest";
import { distanceText, withoutUnpushed } from "./branch-text.ts";

const branch = (name: string, ahead: number) => ({ name, commit: "c", ahead, behind: 0 });

test.each([
  ["has unpushed commits", branch("main", 2), "2 ahead, 1 behind"],
  ["is behind its remote", branch("main", 31), "29 ahead, 1 behind"],
  ["is on another branch", branch("review", 0), "29 ahead, 1 behind"],
  ["is at the base", undefined, "29 ahead, 1 behind"],
])("the distance counts the session's own commits if the folder %s", (_, folder, expected) => {
  expect(distanceText(withoutUnpushed({ ...branch("main", 29), remote: "origin", behind: 1 }, folder))).toBe(expected);
});
