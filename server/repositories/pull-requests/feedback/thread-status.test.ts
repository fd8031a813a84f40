import { expect, test } from "vitest";
import type { HostedThread } from "../../hosts/code-host.ts";
import { REPLY_MARK, toThreadView, visibleThreads } from "./feedback.ts";

/** ID that release 0.3.0 has stored for a thread with one comment of grace. */
const STORED_ID = "bb91f3ac7bc8";
const REPLY = `Done\n\n${REPLY_MARK}`;

const by = (author: string, time: number, body = "Text") => ({ author, body, createdAt: new Date(time).toISOString() });
const general = (...comments: HostedThread["comments"]): HostedThread => ({ key: "1", isResolved: false, comments });
const onLine = (...comments: HostedThread["comments"]) => ({ ...general(...comments), path: "a.ts" });
const approval = (author: string, time: number): HostedThread => ({ ...general(by(author, time, "")), review: "approved" });
const objection = (author: string, time: number): HostedThread => ({ ...approval(author, time), review: "changesRequested" });
const views = (threads: HostedThread[], sent: string[] = []) => visibleThreads(threads, "author").map((each) => toThreadView(each, sent));

test.each([
  ["a comment before an approval", "note", [onLine(by("grace", 1)), approval("ada", 2)]],
  ["a reply after an approval", "new", [onLine(by("grace", 1), by("grace", 3)), approval("ada", 2)]],
  ["the author's answer after an approval", "note", [onLine(by("grace", 1), by("author", 3)), approval("ada", 2)]],
  ["a comment before a dismissed approval", "new", [onLine(by("grace", 1)), { ...approval("ada", 2), isResolved: true }]],
  ["a comment before a withdrawn approval", "new", [onLine(by("grace", 1)), approval("ada", 2), objection("ada", 3)]],
  [
    "a comment before a bot's approval",
    "new",
    [onLine(by("grace", 1)), { ...approval("ci", 2), comments: [{ ...by("ci", 2), isBot: true }] }],
  ],
  ["a standing request for changes", "new", [onLine(by("grace", 1)), objection("grace", 2), approval("ada", 3)]],
  ["a request for changes whose writer has approved", "note", [onLine(by("grace", 1)), approval("grace", 3), objection("grace", 2)]],
  ["an unsent comment that the author has answered", "new", [onLine(by("grace", 1), by("author", 2))]],
  ["the author's review of a line", "new", [onLine(by("author", 2)), onLine(by("grace", 1))]],
  ["the author's general review", "new", [general(by("author", 1))]],
  ["the author's general answer", "note", [general(by("author", 2)), onLine(by("grace", 1))]],
  ["a general reply through the gateway", "note", [general(by("token", 1, REPLY))]],
])("%s has the status %s", (_name, status, threads) => {
  expect(views(threads)[0]?.status).toBe(status);
});

test("a stored ID still matches, and only a reviewer's reply makes its thread new", () => {
  const viewWith = (...replies: HostedThread["comments"]) => views([onLine(by("grace", 1), ...replies)], [STORED_ID])[0];
  expect(viewWith()).toEqual({ id: STORED_ID, status: "sent", path: "a.ts", comments: [{ author: "grace", body: "Text" }] });
  expect(viewWith(by("author", 2), by("token", 3, REPLY))?.status).toBe("sent");
  expect(viewWith(by("grace", 2), by("author", 3))?.status).toBe("new");
});
