import { expect, test } from "vitest";
import type { Session } from "#sdk";
import { idle } from "#sdk/gateway/activity-watch";
import { plain } from "../style.ts";
import { sessionList, sessionTable } from "./session-list.ts";

test("both lists show that a turn waits for a worker", () => {
  const session = { id: "94ae1234-0000", name: "Count", agentType: "echo", updatedAt: "2026-01-31T09:30:00Z" } as Session;
  const activities = [{ ...idle(session), activeTurn: { turnId: "t", startedAt: 1, isWaitingForWorker: true } }];
  for (const text of [sessionList(activities, plain), sessionTable(activities)]) expect(text).toContain("  waits for a worker  ");
});

test("a terminal shows the repository, the change, the branch and the local time within its width", () => {
  const session = {
    id: "94ae1234-0000",
    name: "Count\x1b[2J the quantities of all items",
    agentType: "echo",
    status: "inactive",
    updatedAt: new Date(2026, 0, 31, 9, 30).toISOString(),
    source: { name: "shop", branch: "count" },
    changes: { files: 2, additions: 4, deletions: 1 },
  } as Session;
  expect(sessionList([idle(session)], plain, 50).split("\n")).toEqual([
    "94ae1234  Count the quant…  idle  2026-01-31 09:30",
    "          shop · 2 files +4 −1 · count · echo",
  ]);
});
