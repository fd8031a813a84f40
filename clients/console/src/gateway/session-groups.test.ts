import { expect, test } from "vitest";
import type { PendingRequest, Session, SessionActivity } from "#sdk";
import { groupSessions } from "./session-groups.ts";

function entry(name: string, fields: Partial<SessionActivity> = {}, session: Partial<Session> = {}): SessionActivity {
  const idle = {
    type: "session_activity" as const,
    activeTurn: null,
    pendingRequests: [] as PendingRequest[],
    pendingCount: 0,
    queuedTurns: 0,
  };
  return { ...idle, ...fields, session: { id: name, name, updatedAt: "2026-01-01T00:00:00.000Z", archived: false, ...session } as Session };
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
