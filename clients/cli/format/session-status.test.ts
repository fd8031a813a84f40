import { expect, test } from "vitest";
import type { Session, SessionActivity } from "#sdk";
import { idle } from "#sdk/gateway/activity-watch";
import { statusRows } from "./session-status.ts";

const failed = { status: "ready", failure: { message: "No." } } as Session;

test.each<[Session, object, string]>([
  [failed, {}, "Status: failed; Failure: No."],
  [
    failed,
    { pause: { reason: "usageLimit" }, queuedTurns: 2 },
    "Status: reached its usage limit; Pause: The agent's usage limit is reached. The time of its reset is unknown.; Queued: 2 turns",
  ],
  [{} as Session, { background: [{ title: "npm test" }] }, "Status: works in the background; Pending: npm test"],
  [{} as Session, { pendingCount: 2, pendingRequests: [{ question: "How?" }, { title: "ls" }] }, "Status: waiting; Asks: How?; Asks: ls"],
])("a session is shown with the reasons for its status: %j %j", (session, fields, shown) => {
  const rows = statusRows({ ...idle(session), ...fields } as SessionActivity);
  expect(rows.map((row) => row.join(": ")).join("; ")).toBe(shown);
});
