import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { newRecord } from "../session-record.ts";
import { SessionProjection } from "./session-projection.ts";

const TURN = { turnId: "turn" };
const PERMISSION = { type: "permission_requested" as const, ...TURN, title: "May I?", options: [], content: [] };
const at = (seq: number) => ({ sessionId: "one", seq, ts: 10 + seq });

function project() {
  const record = newRecord("one", { agentType: "echo", name: "Test", projectId: null, metadata: {}, cwd: null, createdBy: "ada" }, 1);
  return new SessionProjection(record);
}

test("a snapshot has the requests without an answer, oldest first, including those of a turn that was continued", () => {
  const projection = project();
  projection.resume([{ ...PERMISSION, requestId: "earlier", ...at(1) }]);
  for (const [index, requestId] of ["a", "b"].entries()) {
    projection.apply({ type: "question_requested", ...TURN, requestId, question: "Who?" }, at(2 + index));
  }
  projection.apply({ ...PERMISSION, requestId: "c" }, at(4));
  projection.apply({ type: "question_answered", ...TURN, requestId: "a", dismissed: true, userId: "ada" }, at(5));
  projection.apply({ type: "approval_resolved", ...TURN, requestId: "c", approved: true, userId: "ada" }, at(6));
  expect(projection.pendingRequests).toMatchObject([{ requestId: "earlier" }, { requestId: "b", ...at(3) }]);
});

test.each([0, 1])("requests in a snapshot lose their input and content from the first that does not fit: %i bytes beyond", (excess) => {
  const projection = project();
  const request = (requestId: string, input: string) => ({ ...PERMISSION, requestId, input, ...at(1) });
  const room = LIMITS.listBytes - 2 * JSON.stringify(request("a", "")).length;
  projection.resume([request("a", ""), request("b", "x".repeat(room + excess)), request("c", "")]);
  expect(projection.pendingRequests.map((pending) => ["input" in pending, "content" in pending])).toEqual(
    [true, excess === 0, false].map((isWhole) => [isWhole, isWhole]),
  );
});
