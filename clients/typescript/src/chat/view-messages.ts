import type { QueuedTurn } from "../generated/types.ts";
import type { SessionView, TurnView } from "../view/session-view.ts";
import type { ChatMessage, ChatMetadata } from "./chat-message.ts";
import { promptIdOf } from "./prompt.ts";
import { filePart, turnParts } from "./turn-parts.ts";

const PROMPTS = new WeakMap<QueuedTurn, ChatMessage>();
const ANSWERS = new WeakMap<TurnView, ChatMessage>();

/** Returns the turns of a view as messages, followed by the queued prompts. Messages that did not change keep their identity. */
export function messagesOf({ turns, queue }: Pick<SessionView, "turns" | "queue">): ChatMessage[] {
  return [
    ...turns.flatMap((turn) => {
      const { start } = turn;
      return start === undefined || start.startedBy === "agent" ? [answerOf(turn)] : [promptMessage(start, {}), answerOf(turn)];
    }),
    ...queue.map((turn) => promptMessage(turn, { delivery: "queued" })),
  ];
}

/** Returns the agent's message of a turn. Its ID is that of the turn. */
export function answerOf(turn: TurnView): ChatMessage {
  const { id, end } = turn;
  const metadata = end === undefined ? { turnId: id } : { turnId: id, end };
  const message = ANSWERS.get(turn) ?? { id, role: "assistant", metadata, parts: turnParts(turn) };
  ANSWERS.set(turn, message);
  return message;
}

function promptMessage(turn: QueuedTurn, metadata: ChatMetadata): ChatMessage {
  const { turnId, userId, text, attachments = [] } = turn;
  const message = PROMPTS.get(turn) ?? {
    id: promptIdOf(turn),
    role: "user",
    metadata: { turnId, userId, ...metadata },
    parts: [...attachments.map(filePart), { type: "text", text }],
  };
  PROMPTS.set(turn, message);
  return message;
}
