import { expect, test } from "vitest";
import type { TurnEnd } from "./history.ts";
import { call, complete, delta, Log, started } from "./testing/test-log.ts";
import { readTurnReport } from "./turn-report.ts";

type Events = Parameters<Log["add"]>;

const text = (words: string, messageId?: string) => ({ ...delta("t1", words), messageId });
const file = (path: string, turnId = "t1") => ({ type: "file_changed", turnId, path, change: "added", iteration: 1 });
const asked = (requestId: string) => ({ type: "permission_requested", turnId: "t1", requestId, title: `May I ${requestId}?` });
const resolved = (requestId: string, approved: boolean) => ({ type: "approval_resolved", turnId: "t1", requestId, approved });

/** Returns the report of a turn between two others. */
async function reportOf(events: Events) {
  const log = new Log();
  const other = (turnId: string) => [started(turnId, ""), delta(turnId, "Other."), file("other", turnId), complete(turnId, "Other.")];
  log.add(...other("t0"), started("t1", "go"), ...events, complete("t1", ""));
  const end = { turnId: "t1", seq: log.session.log.committedSeq } as TurnEnd;
  log.add(...other("t2"));
  return readTurnReport(log.query, end);
}

test.each<[string, Events, string]>([
  ["no text", [call("t1", "a")], ""],
  ["several pieces", [text("b"), text(" "), text("a")], "b a"],
  ["a tool call in between", [text("I look."), call("t1", "a"), text("So."), call("t1", "b"), text("Do"), text("ne.")], "Done."],
  ["a request in between", [text("I ask."), asked("a"), text("Done.")], "Done."],
  ["only white space after a tool call", [text("Done."), call("t1", "a"), text(" \t\r\n")], "Done."],
  ["a call of a sub-agent in between", [text("Do"), call("t1", "b", { parentToolCallId: "a" }), text("ne.")], "Done."],
  ["several messages", [text("First.", "m1"), text("\n\nDo", "m2"), text("ne.\n", "m2")], "Done.\n"],
])("the last message of a turn with %s", async (_name, events, expected) => {
  expect((await reportOf(events)).lastMessage).toBe(expected);
});

test("a report has the files of its turn and the permissions that were not granted, in order", async () => {
  const requests = [asked("z"), asked("y"), asked("x"), resolved("y", true), resolved("z", false), resolved("unknown", false)];
  const { files, rejectedPermissions } = await reportOf([file("b"), ...requests, file("foreign", ""), file("a")]);
  expect(files).toEqual(["b", "a"].map((path) => ({ path, change: "added", iteration: 1 })));
  expect(rejectedPermissions).toEqual(["May I z?", "May I x?"]);
});
