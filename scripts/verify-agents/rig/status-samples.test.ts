import { expect, test } from "vitest";
import { firstWrong, type Kind, TOLERANCE_MS } from "./status-samples.ts";

/** The agent starts to wait at this time. */
const CHANGE_MS = 60_000;

test.each<[Kind, number, boolean]>([
  ["waiting", 2 * TOLERANCE_MS, false],
  ["running", TOLERANCE_MS, false],
  ["running", TOLERANCE_MS + 1, true],
  ["idle", 1, true],
  ["failed", 1, true],
  ["held", 1, true],
])("%s, %i ms after the agent has asked, is wrong: %s", (shown, afterMs, isWrong) => {
  const last = { at: CHANGE_MS + afterMs, shown, real: ["waiting"] } as const;
  const before = [
    { at: 0, shown: "running", real: ["running"] },
    { at: CHANGE_MS, shown: "running", real: ["waiting"] },
  ] as const;
  expect(firstWrong([...before, last])).toBe(isWrong ? last : undefined);
});
