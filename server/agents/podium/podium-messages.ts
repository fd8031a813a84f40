import type { HistoryMessage } from "../../../generated/gateway/types.ts";
import { parsedRecord } from "../../core/util/json.ts";
import { type Fields, isRecord, textField } from "../../core/util/objects.ts";
import type { RequestAnswer } from "../runtime/turn-outcome.ts";

/* Reads the messages of an agent on Podium, and builds those to it. */

/** A message from Podium: its event type in the form `tool_call_start`, and its fields. */
export interface PodiumMessage {
  readonly type: string;
  readonly content: Fields;
}

/**
 * Reads a message of a coordinator. The event type stands in `event_type` of the content or the message, else in `messageType` or `type`,
 * with dots or underscores between its words. Returns null for anything else.
 */
export function readMessage(text: string): PodiumMessage | null {
  const message = parsedRecord(text);
  if (message === null) return null;
  const { content } = message;
  const fields = isRecord(content) ? content : typeof content === "string" ? { text: content } : message;
  const names = [fields["event_type"], message["event_type"], message["messageType"], message["type"]];
  const type = names.find((name) => typeof name === "string" && name !== "") as string | undefined;
  return type === undefined ? null : { type: type.replaceAll(/[.-]/g, "_"), content: fields };
}

/** Returns the first of the fields that is a text that is not empty; undefined if there is none. */
export function firstText(content: Fields, ...names: readonly string[]): string | undefined {
  return names.map((name) => textField(content, name)).find(Boolean);
}

/** Returns the first of the fields that is a whole number that is not negative; undefined if there is none. */
export function firstCount(content: Fields, ...names: readonly string[]): number | undefined {
  const found = names.map((name) => content[name]).find((value) => Number.isSafeInteger(value) && (value as number) >= 0);
  return found as number | undefined;
}

interface EarlierMessage {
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
  const nonEmpty = newest.toReversed().filter(({ text }) => text !== "");
  return [
    ...(instructions === "" ? [] : [{ role: "system" as const, content: instructions }]),
    ...nonEmpty.map(({ role, text }) => ({ role: role === "user" ? ("user" as const) : ("assistant" as const), content: text })),
  ];
}
