import { expect, test } from "vitest";
import type { PendingRequest, Session, SessionActivity } from "#sdk";
import { groupSessions, isUnread } from "./session-groups.ts";

function entry(name: string, fields: Partial<SessionActivity> = {}, session: Partial<Session> = {}): SessionActivity {
  const idle = {
    type: "session_activity" as const,
    activeTurn: null,
    pendingRequests: [] as PendingRequest[],
    pendingCount: 0,
    queuedTurns: 0,
  };
  return {
    ...idle,
    ...fields,
    session: { id: name, name, metadata: {}, updatedAt: "2026-01-01T00:00:00.000Z", archived: false, ...session } as Session,
  };
}

const asked = (ts: number) => ({ pendingRequests: [{ ts } as PendingRequest], pendingCount: 1, activeTurn: { turnId: "t", startedAt: 0 } });
const names = (entries: readonly SessionActivity[]) => entries.map(({ session }) => session.name);

test("who waits longest comes first, then the latest work, then the latest change; archived sessions are apart", () => {
  const groups = groupSessions([
    entry("old", {}, { updatedAt: "2026-01-01T00:00:00.000Z" }),
    entry("new", {}, { updatedAt: "2026-01-02T00:00:00.000Z" }),
    entry("late", asked(20)),
    entry("early", asked(10)),
    entry("first", { activeTurn: { turnId: "t", startedAt: 1 } }),
    entry("second", { activeTurn: { turnId: "t", startedAt: 2 } }),
    entry("gone", asked(1), { archived: true }),
  ]);
  expect(names(groups.needsYou)).toEqual(["early", "late"]);
  expect(names(groups.working)).toEqual(["second", "first"]);
  expect(names(groups.recent)).toEqual(["new", "old"]);
  expect(names(groups.archived)).toEqual(["gone"]);
});

const day = (number: number) => `2026-01-0${number}T00:00:00.000Z`;
const inRepository = (repositoryId: string, created: number) =>
  ({ source: { repositoryId, name: "shop", kind: "folder" }, createdAt: day(created) }) as Partial<Session>;
const outline = (entries: readonly SessionActivity[]) =>
  groupSessions(entries).byRepository.map(({ place, entries }) => `${place?.name}: ${names(entries).join(" ")}`);

test("repositories of the same name stay apart, and keep their places while agents work and ask", () => {
  const others = [
    entry("b", {}, inRepository("two", 2)),
    entry("c", {}, { cwd: "C:\\code\\site\\", createdAt: day(3) }),
    entry("d", {}, { createdAt: day(4) }),
  ];
  const [old, newest] = [inRepository("one", 1), inRepository("one", 5)];
  const rest = ["undefined: d", "site: c", "shop: b"];
  expect(outline([...others, entry("a", {}, old), entry("e", {}, newest)])).toEqual(["shop: e a", ...rest]);
  expect(outline([...others, entry("a", {}, old), entry("e", asked(1), newest)])).toEqual(["shop: a", ...rest]);
  const working = entry("a", { activeTurn: { turnId: "t", startedAt: 1 } }, { ...old, updatedAt: day(9) });
  expect(outline([...others, working])).toEqual([...rest, "shop: a"]);
});

test("attempts follow their session in the order of their start, and lift it while they work; a kept one stands alone", () => {
  const at = (number: number, attemptOf?: string) => ({ createdAt: day(number), updatedAt: day(number), ...(attemptOf && { attemptOf }) });
  const [task, first, other] = [entry("task", {}, at(1)), entry("A", {}, at(2, "task")), entry("other", {}, at(4))];
  expect(outline([first, other, entry("B", { activeTurn: { turnId: "t", startedAt: 1 } }, at(3, "task")), task])).toEqual([
    "undefined: task A B other",
  ]);
  expect(groupSessions([task, first, entry("B", asked(1), at(3, "task"))]).attempts).toEqual(new Set(["A", "B"]));
  expect(outline([task, first, other, entry("B", {}, { ...at(3, "task"), archived: true })])).toEqual(["undefined: other A task"]);
  const nested = [entry("B", {}, at(3, "task")), entry("A1", {}, at(5, "A")), entry("A2", {}, at(6, "A"))];
  expect(outline([task, first, other, ...nested])).toEqual(["undefined: task A B A1 A2 other"]);
});

test("sessions that were changed at the same time have one order, however they arrive", () => {
  const entries = ["a", "c", "b"].map((name) => entry(name));
  for (const arrived of [entries, entries.toReversed()]) expect(names(groupSessions(arrived).recent)).toEqual(["c", "b", "a"]);
});

test("a session is unread once its turn has ended after it was seen", () => {
  const changed = { updatedAt: day(2), lastSeq: 5 };
  expect(isUnread(entry("a", {}, changed), Date.parse(day(1)))).toBe(true);
  expect(isUnread(entry("a", {}, changed), Date.parse(day(2)))).toBe(false);
  expect(isUnread(entry("a", { activeTurn: { turnId: "t", startedAt: 1 } }, changed), 0)).toBe(false);
  expect(isUnread(entry("a", {}, { ...changed, lastSeq: 0 }), 0)).toBe(false);
});

test("a reviewer is listed only while it waits, is never unread, and is no rival of a kept attempt", () => {
  const reviewer = { attemptOf: "work", metadata: { review: {} }, lastSeq: 1 };
  const idle = entry("idle", {}, reviewer);
  const kept = entry("kept", {}, { attemptOf: "work", metadata: {} });
  const groups = groupSessions([kept, idle, entry("waiting", asked(1), reviewer), entry("done", {}, { ...reviewer, archived: true })]);
  expect([groups.needsYou, groups.recent, groups.archived].map(names)).toEqual([["waiting"], ["kept"], []]);
  expect([groups.attempts.size, isUnread(idle, 0)]).toEqual([0, false]);
});

test("of the idle runs of each automation, all but the latest are earlier ones", () => {
  const run = (automationId: string, updated: number) => ({ metadata: { automation: { automationId } }, updatedAt: day(updated) });
  const { earlierRuns } = groupSessions([
    entry("old", {}, run("hourly", 2)),
    entry("new", {}, run("hourly", 3)),
    entry("asks", asked(1), run("hourly", 1)),
    entry("only", {}, run("daily", 1)),
    entry("mine"),
    entry("yours", {}, { metadata: { automation: null } }),
  ]);
  expect([...earlierRuns]).toEqual(["old"]);
});

test("a failed session needs only its creator, after those that wait", () => {
  const failed = (name: string, createdBy: string) => entry(name, {}, { status: "error", createdBy });
  const { needsYou, recent } = groupSessions([failed("own", "ada"), failed("other", "bob"), entry("asking", asked(10))], "ada");
  expect([names(needsYou), names(recent)]).toEqual([["asking", "own"], ["other"]]);
});
