import { expect, test } from "vitest";
import { nearestName } from "./nearest-name.ts";

const KNOWN = ["list", "limit", "stopBeforeMerge", "maxCostPerDay", "maxCostPerRun", "repositoryId"];

test.each([
  ["stop_before_merge", "stopBeforeMerge"],
  ["STOP-BEFORE-MERGE", "stopBeforeMerge"],
  ["maxCostPerday", "maxCostPerDay"],
  ["lsit", "list"],
  ["limits", "limit"],
  ["repo", "repositoryId"],
  ["colour", undefined],
  ["", undefined],
])("the nearest name to %j is %s", (name, nearest) => {
  expect(nearestName(name, KNOWN)).toBe(nearest);
});
