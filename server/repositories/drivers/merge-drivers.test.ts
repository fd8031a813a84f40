import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { NO_DRIVERS } from "../../sessions/git/drivers.ts";
import { mergeRulesOf } from "./merge-drivers.ts";

test("a driver that the user's git lacks is no obstacle, unless the gateway cannot know their git", () => {
  const driversOf = (isComplete: boolean) => {
    const { driver } = mergeRulesOf({ ...NO_DRIVERS, isComplete }, stub({}));
    return ["own", "union"].map(driver);
  };
  expect([driversOf(true), driversOf(false)]).toEqual([
    [null, null],
    ["withheld", null],
  ]);
});
