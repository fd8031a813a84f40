import { expect, test } from "vitest";
import { DAY_MS } from "../../core/util/durations.ts";
import { newRecord } from "../../sessions/session-record.ts";
import type { StoredSession } from "../../sessions/session-store.ts";
import { expiryOf, groupSessions, isOfAutomation, type SessionGroup, toCandidate } from "./expiry.ts";

const REVIEWER = { id: "reviewer", attemptOf: "s", metadata: { review: {} }, restrictions: { git: "read" } } as const;

/** Returns the only group of some sessions, by default of a run. */
function groupOf(...sessions: Partial<StoredSession>[]): SessionGroup {
  const metadata = { automation: { automationId: "a", runId: "r" } };
  const record = newRecord("s", { agentType: "echo", name: "Test", projectId: null, metadata, cwd: null, createdBy: "ada" }, 0);
  const stored = { ...record, isCopying: false, copiedSeq: 0, importedAt: null, turnUser: null };
  const groups = groupSessions(sessions.map((fields) => toCandidate({ ...stored, ...fields }, new Set())));
  expect(groups).toHaveLength(1);
  return groups[0] as SessionGroup;
}

test("a session expires with its attempts, by the last use of any of them, and after them", () => {
  const group = groupOf(
    { attemptOf: "deleted" },
    { id: "t", attemptOf: "s", archived: true },
    { id: "u", attemptOf: "t", updatedAt: DAY_MS },
  );
  const at = (now: number) => {
    const expiry = expiryOf(group, { archiveAfterDays: 1, deleteAfterDays: 2 }, now);
    return expiry && `${expiry.action} ${expiry.sessions.map(({ id }) => id)}`;
  };
  expect([2 * DAY_MS - 1, 2 * DAY_MS, 3 * DAY_MS - 1, 3 * DAY_MS].map(at)).toEqual([null, "archive u,s", "archive u,s", "delete u,t,s"]);
});

test.each<[Partial<StoredSession>, boolean]>([
  [{ status: "error" }, false],
  [{ status: "waiting" }, true],
  [{ queuedTurns: 1 }, true],
  [{ isCopying: true }, true],
])("an attempt with %j keeps its group: %s", (fields, isNeeded) => {
  expect(groupOf({}, { id: "t", attemptOf: "s", ...fields }).isNeeded).toBe(isNeeded);
});

test.each<[Partial<StoredSession>[], boolean]>([
  [[{}, { ...REVIEWER, archived: true, version: 2 }], true],
  [[{}, { ...REVIEWER, createdBy: "bob" }], false],
  [[{}, { id: "attempt", attemptOf: "s" }], false],
  [[{ createdBy: "bob" }], false],
  [[{ version: 2 }], false],
  [[{ version: 3, archived: true }], false],
  [[{ copiedSeq: 4 }], false],
  [[{ metadata: { automation: null } }], false],
  [[{ metadata: { automation: { automationId: "other", runId: "r" } } }], false],
])("the policy of an automation covers %j: %s", (sessions, isCovered) => {
  expect(isOfAutomation(groupOf(...sessions), { id: "a", createdBy: "ada" })).toBe(isCovered);
});

test.each([
  ["waiting", true],
  ["held", true],
  ["stopped", false],
  ["landed", false],
] as const)("a session whose landing is %s is needed: %s", (state, isNeeded) => {
  expect(groupOf({ landing: { id: "l", state, round: 0, maxRounds: 3 } }, REVIEWER).isNeeded).toBe(isNeeded);
});
