import type { FinishReason, UIMessageChunk } from "ai";
import type { ChatPart } from "../chat/chat-message.ts";
import type { SessionChat } from "../chat/session-chat.ts";
import { answerOf } from "../chat/view-messages.ts";
import type { TurnComplete } from "../generated/types.ts";
import type { SessionView, TurnEnding, TurnView } from "../view/session-view.ts";
import { CLEAR, chunksBetween } from "./part-chunks.ts";

const FINISH_REASONS: Readonly<Record<TurnComplete["stopReason"], FinishReason>> = {
  end_turn: "stop",
  max_tokens: "length",
  max_turn_requests: "length",
  refusal: "content-filter",
};

/** Whether the running turn waits for a permission. The AI SDK sends a decision only after the response has ended. */
export function awaitsApproval({ requests }: SessionView): boolean {
  return requests.some(({ type }) => type === "permission_requested");
}

/**
 * Returns the answer of a turn from its beginning, until it ends or waits for a permission.
 *
 * @param onClose called once, with the turn if its end was delivered
 */
export function streamTurn(chat: SessionChat, turnId: string, onClose: (ended?: TurnView) => void): ReadableStream<UIMessageChunk> {
  let sent: readonly ChatPart[] | null = null;
  let unsubscribe: (() => void) | null = null;
  const close = (ended?: TurnView) => {
    if (unsubscribe === null) return;
    unsubscribe();
    unsubscribe = null;
    onClose(ended);
  };
  const update = (controller: ReadableStreamDefaultController<UIMessageChunk>) => {
    const { view, messages, failure } = chat.state;
    const turn = view.turns.findLast(({ id }) => id === turnId);
    const finish = (...chunks: UIMessageChunk[]) => {
      for (const chunk of chunks) controller.enqueue(chunk);
      controller.close();
      close(turn?.end === undefined ? undefined : turn);
    };
    if (turn !== undefined) {
      const { parts } = answerOf(turn);
      const start: UIMessageChunk[] = sent === null ? [{ type: "start", messageId: turnId, messageMetadata: { turnId } }, CLEAR] : [];
      for (const chunk of [...start, ...chunksBetween(sent ?? [], parts)]) controller.enqueue(chunk);
      sent = parts;
    }
    if (turn?.end !== undefined) finish(...endChunks(turn.end));
    else if (failure !== null) finish({ type: "error", errorText: failure.message });
    else if (turn !== undefined && awaitsApproval(view)) finish({ type: "finish", finishReason: "tool-calls" });
    else if (turn === undefined && !messages.some(({ metadata }) => metadata?.turnId === turnId)) {
      finish({ type: "error", errorText: "The turn was withdrawn or rewound." });
    }
  };
  return new ReadableStream({
    start(controller) {
      unsubscribe = chat.subscribe(() => update(controller));
      update(controller);
    },
    cancel: () => close(),
  });
}

function endChunks(end: TurnEnding): UIMessageChunk[] {
  const metadata: UIMessageChunk = { type: "message-metadata", messageMetadata: { end } };
  if (end.type === "turn_error") return [metadata, { type: "error", errorText: end.message }];
  return [metadata, { type: "finish", finishReason: end.type === "turn_complete" ? FINISH_REASONS[end.stopReason] : "other" }];
}
