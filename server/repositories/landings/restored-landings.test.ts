import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { advance } from "./landing-machine.ts";
import { afterRestore } from "./restored-landings.ts";
import { hasSubject } from "./steps/landed-since.ts";
import type { StoredLanding } from "./stored-landing.ts";

const landingWith = (fields: Partial<StoredLanding>): StoredLanding =>
  stub({ way: "folder", base: "main", step: 1, steps: [], options: {}, ...fields });
const sent = expect.stringContaining("The merge was sent already, so check whether main has the work.");

test.each<[Partial<StoredLanding>, object]>([
  [
    { phase: "merge", isSent: true, hasLane: true },
    { phase: "held", reason: "blocked", isSent: false, hasLane: false, message: sent },
  ],
  [
    { phase: "merge", isSent: true, stop: { message: "Stopped.", stopsTurn: true } },
    { phase: "stopped", message: sent },
  ],
  [{ phase: "repair" }, { phase: "held", reason: "blocked", message: expect.stringContaining("Its repair was interrupted") }],
  [
    { phase: "wait", reason: "base_fails" },
    { phase: "held", reason: "blocked" },
  ],
  [
    { phase: "held", reason: "other_tasks", waitsFor: "a", awaited: ["a"] },
    { reason: "blocked", waitsFor: undefined, awaited: ["a"] },
  ],
  [
    { phase: "held", reason: "unread" },
    { reason: "unread", step: 1, isRestored: true },
  ],
])("a restore leaves no landing that continues by itself: %j", (fields, expected) => {
  const after = afterRestore(landingWith(fields), 0);
  expect(after).toMatchObject(expected);
  expect(advance(after, { type: "resumed", cause: "queue" }, 1)).toEqual(after);
});

test.each([
  ["Store refunds (#12)", "Store refunds", true],
  ["fix: the total", "Fix the total. It is too low.", true],
  ["feat: add refunds to the orders", "Add refunds to the or…", true],
  ["Restore refunds", "Store refunds", false],
  ["", "…", false],
])("the commit %j has the subject %j: %s", (line, subject, expected) => {
  expect(hasSubject(line, subject)).toBe(expected);
});
