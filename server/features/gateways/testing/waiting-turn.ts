import type { EventOf, TestClient } from "../../../test/fixtures/test-client.ts";

export type WaitingTurn = EventOf<"permission_requested">;

/** Creates and joins a session, and starts a turn that waits for a permission. */
export async function startWaitingTurn(client: TestClient): Promise<WaitingTurn> {
  const sessionId = await client.createSession("coding-agent");
  await client.join(sessionId);
  await client.request({ type: "run_turn", sessionId, text: "Write a greeting" }, "ack");
  return client.next("permission_requested", (event) => event.sessionId === sessionId);
}

/** Lets a waiting turn continue to its end. */
export async function answer(client: TestClient, { sessionId, requestId }: WaitingTurn): Promise<void> {
  await client.request({ type: "answer_question", sessionId, requestId, dismissed: true }, "ack");
  const question = await client.next("question_requested", (event) => event.sessionId === sessionId);
  await client.request({ type: "answer_question", sessionId, requestId: question.requestId, dismissed: true }, "ack");
}
