import type { HistoryMessage } from "../../../generated/gateway/types.ts";
import type { RequestAnswer } from "../runtime/turn-outcome.ts";

/* Messages to an agent on Podium. */

export interface EarlierMessage {
  readonly role: "system" | "user" | "assistant";
  readonly content: string;
}

/** @param messages the conversation before the prompt */
export function processMessage(text: string, messages: readonly EarlierMessage[]): object {
  return { type: "process_message", content: { text, messages } };
}

export function steerMessage(text: string): object {
  return { type: "steer", content: { text } };
}

export function cancelMessage(): object {
  return { type: "cancel", content: {} };
}

export function answerMessage(requestId: string, { answers, optionId, dismissed }: RequestAnswer): object {
  const given = optionId === undefined ? (answers ?? {}) : { ...answers, option_id: optionId };
  return { type: "answer_question", content: { request_id: requestId, answers: given, dismissed } };
}

export function approvalMessage(requestId: string, approved: boolean, optionId: string | undefined): object {
  const option = optionId === undefined ? {} : { option_id: optionId };
  return { type: "resolve_approval", content: { request_id: requestId, approved, ...option } };
}

/**
 * Returns the conversation before a prompt, oldest message first.
 *
 * @param instructions for the agent; empty if there are none
 * @param newest messages of the session, newest first
 */
export function earlierMessages(instructions: string, newest: readonly HistoryMessage[]): EarlierMessage[] {
  const said = newest.toReversed().filter(({ text }) => text !== "");
  return [
    ...(instructions === "" ? [] : [{ role: "system" as const, content: instructions }]),
    ...said.map(({ role, text }) => ({ role: role === "user" ? ("user" as const) : ("assistant" as const), content: text })),
  ];
}
