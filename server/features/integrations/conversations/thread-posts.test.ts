import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { DurableEvent } from "../../../../generated/gateway/types.ts";
import { ThreadPosts } from "./thread-posts.ts";

const TURN = { turnId: "t1", sessionId: "s1" };
const USAGE = { inputTokens: 0, outputTokens: 0, cost: null };

/** Returns events with the fields that all of them have. */
function log(...events: object[]): DurableEvent[] {
  return events.map((event, index) => ({ ...TURN, seq: index + 1, ts: 0, ...event }) as DurableEvent);
}

function postsOf(events: readonly DurableEvent[]): ThreadPosts {
  const posts = new ThreadPosts((clientTurnId) => clientTurnId === "here");
  for (const event of events) posts.apply(event);
  return posts;
}

const STARTED = { type: "turn_started", text: "Fix it", userId: "ada", clientTurnId: "here" };
const COMPLETE = { type: "turn_complete", finalText: "", stopReason: "end_turn", usage: USAGE };
const PERMISSION = {
  type: "permission_requested",
  requestId: "r1",
  title: "Run a command",
  kind: "execute",
  input: { command: "rm -rf build" },
  options: [
    { optionId: "yes", name: "Allow once", kind: "allow_once" },
    { optionId: "no", name: "Reject", kind: "reject_once" },
  ],
};

test("an answer grows in one post, and continues below a request", () => {
  const posts = postsOf(
    log(
      STARTED,
      { type: "text_delta", text: "I look" },
      { type: "text_delta", text: " at it." },
      PERMISSION,
      { type: "approval_resolved", requestId: "r1", optionId: "yes", approved: true, userId: "ada" },
      { type: "text_delta", text: "Done." },
      COMPLETE,
    ),
  );
  expect([...posts.posts.values()]).toMatchObject([
    { kind: "answer", markdown: "I look at it.", isComplete: true },
    { kind: "request", details: "rm -rf build", outcome: { text: "Allow once", userId: "ada" } },
    { kind: "answer", markdown: "Done.", isComplete: true },
  ]);
  expect(posts.isSettled).toBe(true);
  expect(posts.progress).toBe("done");
});

test("an empty line separates the texts around a tool call", () => {
  const say = (text: string) => ({ type: "text_delta", text });
  const tool = { type: "tool_call_start", toolCallId: "c", toolName: "ls" };
  const { posts } = postsOf(log(STARTED, tool, say("I look."), tool, say("## Res"), say("ult"), tool, say("\n\nDone."), COMPLETE));
  expect([...posts.values()]).toMatchObject([{ markdown: "I look.\n\n## Result\n\nDone." }]);
});

test("a call of a sub-agent does not split a sentence", () => {
  const start = { type: "tool_call_start", toolCallId: "c", toolName: "ls", parentToolCallId: "p" };
  const call = { type: "tool_call", toolCallId: "c", toolName: "ls" };
  const { posts } = postsOf(log(STARTED, { type: "text_delta", text: "I " }, start, call, { type: "text_delta", text: "wait." }));
  expect([...posts.values()]).toMatchObject([{ markdown: "I wait." }]);
});

test("a prompt from elsewhere is shown, one from the thread is not", () => {
  expect([...postsOf(log(STARTED)).posts.values()]).toEqual([
    { kind: "answer", markdown: "", isComplete: false, activity: null, runningTurn: "t1" },
  ]);
  const { clientTurnId: _here, ...elsewhere } = STARTED;
  expect([...postsOf(log(elsewhere)).posts.values()][0]).toEqual({ kind: "prompt", userId: "ada", text: "Fix it" });
});

test.each([
  [{ type: "turn_error", code: "AGENT_FAILED", message: "It broke.", retryable: true }, "The turn failed: It broke."],
  [{ type: "turn_stopped", partialText: "", usage: USAGE }, "Stopped."],
  [{ ...COMPLETE, stopReason: "refusal" }, "The agent refused to continue."],
  [COMPLETE, "The agent finished without writing an answer."],
])("a turn without an answer ends with a note in its place", (end, text) => {
  expect([...postsOf(log(STARTED, end)).posts.values()]).toEqual([{ kind: "note", text }]);
});

test("a withdrawn turn and the work that an agent does by itself without text are not shown", () => {
  const { posts } = postsOf(
    log({ ...STARTED, withdrawn: true }, { type: "turn_started", text: "", userId: "system", startedBy: "agent" }, COMPLETE),
  );
  expect(posts.size).toBe(0);
});

test("the same events lead to the same posts, however they are divided", async () => {
  const piece = fc.constantFrom<object>(
    { type: "text_delta", text: "a" },
    { type: "tool_call_start", toolCallId: "c", toolName: "ls", title: "List" },
    PERMISSION,
    { type: "approval_resolved", requestId: "r1", approved: false, userId: "ada" },
    COMPLETE,
    STARTED,
  );
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 30 }), (pieces) => {
      const events = log(STARTED, ...pieces);
      const before = new Map<string, unknown>();
      const posts = new ThreadPosts((clientTurnId) => clientTurnId === "here");
      for (const event of events) {
        posts.apply(event);
        // Posts that were sent stay in their place.
        expect([...posts.posts.keys()].slice(0, before.size)).toEqual([...before.keys()]);
        for (const [key, post] of posts.posts) before.set(key, post);
      }
      expect([...posts.posts]).toEqual([...postsOf(events).posts]);
    }),
  );
});

test("a prompt that led to nothing has failed", () => {
  expect(postsOf(log(STARTED, { ...COMPLETE, emptyReason: "No answer." })).progress).toBe("failed");
});

test("paused work has neither failed nor ended, until it is continued or withdrawn", () => {
  const pause = { reason: "usageLimit", turnId: "t2", resumesAt: "2030-01-02T03:04:00.000Z" };
  const paused = [STARTED, { type: "turn_error", code: "AGENT_FAILED", message: "Limit.", pause }];
  const after = (turnId: string, start: object, end: object) =>
    postsOf(log(...paused, { ...STARTED, ...start, turnId }, { ...end, turnId }));
  const text = "The session is paused: Limit. The work continues at 2030-01-02 03:04 UTC.";
  expect([...postsOf(log(...paused)).posts.values()]).toEqual([{ kind: "note", text }]);
  expect(after("own", { startedBy: "agent" }, COMPLETE).progress).toBe("paused");
  expect(after("t2", {}, COMPLETE).progress).toBe("done");
  expect(after("t2", { withdrawn: true }, { type: "turn_stopped", withdrawn: true }).progress).toBe("idle");
});
