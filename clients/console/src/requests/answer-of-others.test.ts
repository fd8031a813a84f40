import { expect, test } from "vitest";
import type { DurableEvent } from "#sdk";
import { advance, EMPTY_VIEW } from "#sdk/view";
import { answerOfOthers } from "./answer-of-others.ts";

const sessionId = "11111111-1111-4111-8111-111111111111";
const turnId = "22222222-2222-4222-8222-222222222222";

const after = (...bodies: object[]) =>
  advance(
    EMPTY_VIEW,
    [{ type: "turn_started", text: "go", userId: "ada" }, ...bodies].map(
      (body, index) => ({ sessionId, turnId, seq: index + 1, ts: index, ...body }) as unknown as DurableEvent,
    ),
  );
const asked = (requestId: string) => ({ type: "permission_requested", requestId, title: "Run", options: [] });
const answered = (userId: string) => ({ type: "approval_resolved", requestId: "one", optionId: "allow", approved: true, userId });

test("only the answer of another person is news", () => {
  expect(answerOfOthers(after(asked("one")), "one", "ada")).toBeNull();
  expect(answerOfOthers(after(asked("one"), answered("ada")), "one", "ada")).toBeNull();
  expect(answerOfOthers(after(asked("one"), answered("system")), "one", "ada")).toBeNull();
  expect(answerOfOthers(after(asked("one"), answered("grace")), "one", "ada")).toMatchObject({ userId: "grace" });
  // The next request is already open.
  expect(answerOfOthers(after(asked("one"), answered("grace"), asked("two")), "one", "ada")).toMatchObject({ userId: "grace" });
});
